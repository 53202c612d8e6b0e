import { idsIn, memberOf, type RosterMember, votersIn } from './roster'
import { isRunning, type Sight } from './word'

/** If the computer was off for less than these times, a failover is unlikely to have happened. */
export const trustedForMs = { afterCrash: 60_000, afterCleanEnd: 7 * 86_400_000 }

/** When a computer's node last ran, and whether it was shut down cleanly. */
export interface LastRun {
  at: number
  isClean: boolean
}

/**
 * Whether a node still has every entry that it ever acknowledged. Otherwise it could vote for a leader that is missing
 * sales.
 * @param index the end of its log, or undefined if there is no log for this member
 */
export function isWhole(
  { reached }: Sight,
  { memberId, votes }: RosterMember,
  index: number | undefined,
): boolean {
  const noted = reached[memberId] ?? 0
  return index === undefined ? !votes && noted === 0 : index >= noted
}

/** The computers that have a node but are not responding. A failover may have happened on one of them. */
export const silentMembers = ({ roll: roster, words }: Sight): string[] =>
  idsIn(roster).filter(id => memberOf(roster, id) && !words.has(id))

/** Whether this computer's intact node is allowed to start without the user's confirmation. */
export function startsUnasked(sight: Sight, last: LastRun | undefined, now: number): boolean {
  const voters = votersIn(sight.roll)
  if (!voters.includes(sight.me) || silentMembers(sight).length === 0) return true
  if (voters.some(id => id !== sight.me && isRunning(sight, id))) return true
  if (!last || last.at > now) return false
  return now - last.at < (last.isClean ? trustedForMs.afterCleanEnd : trustedForMs.afterCrash)
}
