import { idsIn, type RosterMember, memberOf, votersIn } from './roster'
import { isRunning, type Sight } from './word'

/** A take-over while the computer was off is unlikely within these times. */
export const trustedForMs = { afterCrash: 60_000, afterCleanEnd: 7 * 86_400_000 }

/** When a computer's node last ran, and whether it was then ended in order. */
export interface LastRun {
  at: number
  isClean: boolean
}

/**
 * Whether a node has everything that it ever confirmed. One that has not would vote for a leader that lacks sales.
 * @param index where its log ends; undefined without a log of this member
 */
export function isWhole({ reached }: Sight, { memberId, votes }: RosterMember, index: number | undefined): boolean {
  const noted = reached[memberId] ?? 0
  return index === undefined ? !votes && noted === 0 : index >= noted
}

/** The computers with a node that do not answer. Somebody may have taken over at one of them. */
export const silentMembers = ({ roll: roster, words }: Sight): string[] =>
  idsIn(roster).filter(id => memberOf(roster, id) && !words.has(id))

/** Whether this computer's whole node starts without a person's word. */
export function startsUnasked(sight: Sight, last: LastRun | undefined, now: number): boolean {
  const voters = votersIn(sight.roll)
  if (!voters.includes(sight.me) || silentMembers(sight).length === 0) return true
  if (voters.some(id => id !== sight.me && isRunning(sight, id))) return true
  if (!last || last.at > now) return false
  return now - last.at < (last.isClean ? trustedForMs.afterCleanEnd : trustedForMs.afterCrash)
}
