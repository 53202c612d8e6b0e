import { z } from 'zod'
import { instant } from '../events/event'
import { callOutcome } from '../waiting/entry'

const deed = z.looseObject({ at: instant, byName: z.string() })

/** A reservation, or a paid order whose tickets were left at the box office. */
export const pickUp = z.looseObject({
  orderId: z.string(),
  number: z.string(),
  name: z.string().optional(),
  phone: z.string().optional(),
  /** For somebody on a guest list; may be empty. */
  guestOf: z.string().optional(),
  note: z.string().optional(),
  /** Those for the performance that was asked about. */
  places: z.array(z.looseObject({ areaName: z.string(), placeLabel: z.string() })),
  /** How many more tickets the order has. */
  otherTickets: z.number(),
  /** What else the guest has bought. A gift card has no name. */
  goods: z.array(z.looseObject({ name: z.string().optional(), count: z.number() })).optional(),
  currency: z.string(),
  dueMinor: z.number(),
  /**
   * `unpaid` does not expire: it has an invoice, a deposit or an open card payment. `outdated`: the tickets have changed
   * since the envelope was printed. `in`: the door has let the party in. `delivered`: it got its tickets in another way.
   */
  state: z.enum(['reserved', 'unpaid', 'unprinted', 'outdated', 'printed', 'collected', 'in', 'delivered']),
  reservedUntil: instant.optional(),
  /** How many of them a door has let in. */
  came: z.number().optional(),
  /** A reservation of house seats: a release puts them back on hold. */
  isOfHold: z.boolean().optional(),
  called: deed.optional(),
  /** The wish on a waiting list for which this reservation is the offer. */
  wish: z.object({ eventId: z.string(), username: z.string() }).optional(),
  /** The guest with this offer stands in the foyer. */
  isHere: z.boolean().optional(),
  /** What the waiting list has noted of a call about this offer. */
  answer: callOutcome.optional(),
  collected: deed.optional(),
})
export type Collection = z.infer<typeof pickUp>

type CollectionStatus = Pick<Collection, 'state'>

export const isToPay = ({ state }: CollectionStatus): boolean => state === 'reserved' || state === 'unpaid'
export const isToPrint = ({ state }: CollectionStatus): boolean =>
  state === 'unprinted' || state === 'outdated'
export const isToHandOut = (row: CollectionStatus): boolean => isToPrint(row) || row.state === 'printed'
export const isAwaited = (row: CollectionStatus): boolean => isToPay(row) || isToHandOut(row)

export const isOverdue = ({ state, reservedUntil = '' }: Collection, nowMs: number): boolean =>
  state === 'reserved' && Date.parse(reservedUntil) <= nowMs

const quarterMs = 15 * 60_000
const dayMs = 86_400_000

/** A reservation's next end: a day later, but at most the start. From the start on, a quarter of an hour later. */
export function extendedMs(untilMs: number, startMs: number, nowMs: number): number {
  const fromMs = Math.max(untilMs, nowMs)
  return fromMs < startMs ? Math.min(startMs, fromMs + dayMs) : fromMs + quarterMs
}
