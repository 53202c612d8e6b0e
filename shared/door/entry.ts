import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { instant } from '../events/event'

/** The possible results of a scan. Integrations depend on these values. */
export const doorResult = z.enum([
  'admitted',
  'out',
  'already-in',
  'refunded',
  'replaced',
  'unpaid',
  'cancelled',
  'postponed',
  'other-performance',
  'other-day',
  'other-door',
  'forged',
  'unreadable',
  'receipt',
  'ask',
  'not-in',
  'already-out',
  'no-reentry',
])
export type DoorResult = z.infer<typeof doorResult>

export const way = z.enum(['in', 'out'])
export type PassageDirection = z.infer<typeof way>

/** One entry or exit through a door. */
export const passage = z.looseObject({
  scanId: id,
  way,
  /** The time by the venue's clock. It is always later than any other passage that the door knows of for this ticket. */
  at: instant,
  terminalId: id,
  door: z.string().optional(),
  /** The user who was signed in or had opened the door. */
  by: nameId.optional(),
  /** `scan`, `name`, `sale`, `program`, or `import` for a scan from the venue's previous system. */
  how: z.string(),
  /** The result that the usher overrode, or the question that was answered. */
  despite: z.string().optional(),
  /** The order number, if the ticket is for another performance. */
  number: z.string().optional(),
  /** The door decided offline, using its local list. */
  isAlone: z.boolean().optional(),
  /** The problem found with the ticket when an offline passage reached the cluster. */
  found: z.string().optional(),
  /** Set if this is an undo rather than a real passage. Holds the `scanId` of the passage that was recorded by mistake. */
  takesBack: id.optional(),
})
export type Passage = z.infer<typeof passage>

/** The placeholder order for someone admitted without a ticket for this performance. */
export const noOrder = '-'

/** Merges both lists in chronological order, without duplicate scans. */
export const withPassages = (known: readonly Passage[], more: readonly Passage[]): Passage[] =>
  [...known, ...more.filter(one => !known.some(({ scanId }) => scanId === one.scanId))].sort(
    (one, other) => Date.parse(one.at) - Date.parse(other.at),
  )

/** The stored passages, excluding those that were undone. The functions below expect this filtered list. */
export const passagesThatCount = (stored: readonly Passage[]): Passage[] =>
  stored.filter(one => !one.takesBack && !stored.some(({ takesBack }) => takesBack === one.scanId))

/** The passage that marks a ticket as arrived. An offline door can also record an exit with no matching entry. */
export const arrivalIn = (passages: readonly Passage[]): Passage | undefined =>
  passages.find(one => one.way === 'in')

/**
 * The entry that admitted the ticket holder, if they are still inside. An entry on a replaced ticket does not block the
 * valid ticket.
 */
export function insideSince(passages: readonly Passage[]): Passage | undefined {
  return passages
    .slice(passages.findLastIndex(one => one.way === 'out') + 1)
    .find(({ despite, found }) => (despite ?? found) !== 'replaced')
}

/** How many people are inside on one ticket. Someone who claims to have left by another door is not counted twice. */
export const headsIn = (passages: readonly Passage[]): number =>
  passages.reduce((heads, { way, despite }, at) => {
    if (way === 'out') return Math.max(0, heads - 1)
    return despite === 'ask' && insideSince(passages.slice(0, at)) ? heads : heads + 1
  }, 0)

/** Whether anybody is inside on this ticket, even if the ticket is invalid. */
export const isInsideOn = (passages: readonly Passage[], cameUnscanned: boolean): boolean =>
  passages.length === 0 ? cameUnscanned : headsIn(passages) > 0

/** A passage to report to a manager. `why` is the result that a fully synced door would have given. */
export interface Exception {
  passage: Passage
  why: string
  /** For a duplicate entry: the previous one. */
  before: Passage | undefined
}

export const exceptionsIn = (passages: readonly Passage[]): Exception[] =>
  passages.flatMap((passage, at) => {
    const before = passages[at - 1]?.way === 'in' ? passages[at - 1] : undefined
    const why = passage.found ?? (before ? 'already-in' : passage.despite)
    return passage.way === 'in' && why && why !== 'ask' ? [{ passage: passage, why, before }] : []
  })
