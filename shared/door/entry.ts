import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { instant } from '../events/event'

/** What a door can say. Programs read these words. */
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

/** Somebody went through a door. */
export const passage = z.looseObject({
  scanId: id,
  way,
  /** By the venue's clock, and later than every passage of the ticket that the door knew. */
  at: instant,
  terminalId: id,
  door: z.string().optional(),
  /** Who was signed in, or had opened the door. */
  by: nameId.optional(),
  /** `scan`, `name`, `sale`, `program`, or `import` for a scan of the venue's earlier system. */
  how: z.string(),
  /** The result that the usher overruled, or the question that was answered. */
  despite: z.string().optional(),
  /** The order of a ticket for another performance. */
  number: z.string().optional(),
  /** The door decided by its own list. */
  isAlone: z.boolean().optional(),
  /** What was wrong with the ticket when such a passage reached the cluster. */
  found: z.string().optional(),
  /** Nobody went through: the usher says that the passage with this `scanId` was a mistake. */
  takesBack: id.optional(),
})
export type Passage = z.infer<typeof passage>

/** The order of somebody who was let in without a ticket for this performance. */
export const noOrder = '-'

/** Both lists in the order of time, each scan once. */
export const withPassages = (known: readonly Passage[], more: readonly Passage[]): Passage[] =>
  [...known, ...more.filter(one => !known.some(({ scanId }) => scanId === one.scanId))].sort(
    (one, other) => Date.parse(one.at) - Date.parse(other.at),
  )

/** The stored passages without those that were taken back. The rules below take only these. */
export const passagesThatCount = (stored: readonly Passage[]): Passage[] =>
  stored.filter(one => !one.takesBack && !stored.some(({ takesBack }) => takesBack === one.scanId))

/** The passage by which a ticket counts as having come. A door without the network also lets out whom nobody let in. */
export const arrivalIn = (passages: readonly Passage[]): Passage | undefined =>
  passages.find(one => one.way === 'in')

/** The passage by which the ticket's holder is inside. A replaced paper that got in keeps nobody out. */
export function insideSince(passages: readonly Passage[]): Passage | undefined {
  return passages
    .slice(passages.findLastIndex(one => one.way === 'out') + 1)
    .find(({ despite, found }) => (despite ?? found) !== 'replaced')
}

/** How many people are inside on one ticket. Whoever says that she left at another door is the same person. */
export const headsIn = (passages: readonly Passage[]): number =>
  passages.reduce((heads, { way, despite }, at) => {
    if (way === 'out') return Math.max(0, heads - 1)
    return despite === 'ask' && insideSince(passages.slice(0, at)) ? heads : heads + 1
  }, 0)

/** Whether anybody is inside on a ticket, valid or not. */
export const isInsideOn = (passages: readonly Passage[], cameUnscanned: boolean): boolean =>
  passages.length === 0 ? cameUnscanned : headsIn(passages) > 0

/** A passage that a manager should know of. `why` is what a door that knew everything would have said. */
export interface Exception {
  passage: Passage
  why: string
  /** For a second entry: the one before it. */
  before: Passage | undefined
}

export const exceptionsIn = (passages: readonly Passage[]): Exception[] =>
  passages.flatMap((passage, at) => {
    const before = passages[at - 1]?.way === 'in' ? passages[at - 1] : undefined
    const why = passage.found ?? (before ? 'already-in' : passage.despite)
    return passage.way === 'in' && why && why !== 'ask' ? [{ passage: passage, why, before }] : []
  })
