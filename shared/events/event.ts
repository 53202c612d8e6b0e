import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { dayLater } from '../base/local-time'
import { amountMinor, currency } from '../base/money'
import { brought } from '../imports/brought'

export const instant = z.iso.datetime()

export const eventStatus = z.enum(['draft', 'on-sale', 'closed', 'cancelled', 'archived', 'other'])
export type EventStatus = z.infer<typeof eventStatus>

/** The manager's reason for cancelling or postponing a performance, included in the email to customers. */
export const reasonForGuests = z.string().trim().min(1).max(300)

/**
 * The progress of an event's cancellation. `terminalId` refunds its orders until `done`; if that terminal goes offline,
 * another takes over. Each refund carries `operationId`.
 */
const cancellation = z.looseObject({
  operationId: id,
  terminalId: id,
  by: nameId,
  at: instant,
  done: z.boolean(),
  reason: reasonForGuests.optional(),
})

/** Identifies one version of a hall's layout. */
export const planVersionId = z.looseObject({ hallId: id, layoutId: id, version: z.number().int().min(1) })
export type PlanVersionId = z.infer<typeof planVersionId>

/**
 * An event's last move to another plan. `terminalId` reseats one party at a time until `done`; if that terminal goes
 * offline, another takes over.
 */
const move = z.looseObject({
  operationId: id,
  terminalId: id,
  by: nameId,
  done: z.boolean(),
  /** The areas where tickets may still have the old plan's labels. */
  relabelling: z.array(id),
  /** Whether this move or an earlier one changed anybody's ticket. */
  hasGuests: z.boolean(),
})
export type EventMove = z.infer<typeof move>

/** Something that tickets are sold for. Instants are in UTC, and are printed on tickets in the venue's time zone. */
export const event = z.looseObject({
  eventId: id,
  name: z.string().min(1).max(160),
  slug: z.string().max(160),
  description: z.string().max(4_000),
  presenter: z.string().max(160).optional(),
  location: z.string().min(1).max(120),
  type: z.string().min(1).max(60),
  start: instant,
  /** The end of an event that people can attend at any time, such as an exhibition. It is sold and listed until then. */
  end: instant.optional(),
  doors: instant.optional(),
  venueId: id,
  status: eventStatus,
  currency,
  salesFrom: instant.optional(),
  salesUntil: instant.optional(),
  /** The online shop's own opening and closing times (from format version 6). See `asSoldOnline`. */
  onlineFrom: instant.optional(),
  onlineUntil: instant.optional(),
  cancellation: cancellation.optional(),
  /** The start time before the last change, and how often it has changed since the event was a draft. */
  rescheduled: z.looseObject({ from: instant, times: z.number().int().min(1) }).optional(),
  /** The last postponement. `by` is the user who approved refunds for everyone who bought for an earlier date. */
  postponement: z
    .looseObject({ by: nameId, from: instant, to: instant, reason: reasonForGuests.optional() })
    .optional(),
  /** The version of the hall's plan that is used to sell the event. */
  plan: planVersionId.optional(),
  move: move.optional(),
  /** The performances of one production share this id. */
  productionId: id.optional(),
  /** Only tills up to 0.11.0 read this. Later ones always let customers cancel their own reservations. */
  visitorsCancel: z.boolean().optional(),
  /** Never stored. The fee included in the prices shown to customers. */
  feeMinor: amountMinor.optional(),
  brought: brought.optional(),
  /** For an event imported from TickETCD: its original id and date string. */
  imported: z.looseObject({ id: z.string(), date: z.string() }).optional(),
})
export type Event = z.infer<typeof event>

/** A part of an event's hall. The area owns its slots: every ticket sold there claims one. */
export const area = z.discriminatedUnion('kind', [
  z.looseObject({
    kind: z.literal('seated'),
    eventId: id,
    areaId: id,
    name: z.string().min(1).max(80),
    venueId: id,
    sectionId: id,
    sectionVersion: z.number().int().min(1),
    /** Every slot number in the section is less than this. */
    capacity: z.number().int().min(0).max(1_000_000),
    /** The number of seats, if it differs from `capacity` because some slots belong to other versions of the plan. */
    places: z.number().int().min(0).optional(),
  }),
  z.looseObject({
    kind: z.literal('general-admission'),
    eventId: id,
    areaId: id,
    name: z.string().min(1).max(80),
    capacity: z.number().int().min(0).max(1_000_000),
    /**
     * Slots below `capacity` that are blocked in order to shrink the area. This is needed when a higher slot is claimed
     * and must be kept.
     */
    withdrawn: z.array(z.number().int().min(0)).optional(),
  }),
])
export type Area = z.infer<typeof area>

/** One of a ticket type's prices, such as adult, child or comp. `name` is shown to the cashier and printed on the ticket. */
export const price = z.looseObject({
  priceType: id,
  name: z.string().min(1).max(40),
  priceMinor: amountMinor,
  /** `priceMinor` is the total for a party of this size, such as a family. Sold to complete parties only. */
  party: z.number().int().min(2).max(20).optional(),
  /** To qualify for this price, an order needs at least this many tickets of this price type for the event. */
  fromCount: z.number().int().min(2).max(2_000).optional(),
})
export type Price = z.infer<typeof price>

/** A price without its amount, as stored in the venue's list of price types. */
export const priceKind = price.omit({ priceMinor: true })
export type PriceKind = Pick<Price, 'priceType' | 'name' | 'party' | 'fromCount'>

/** Tills on release 0.6.0 support at most eight prices per ticket type, and only single-ticket prices. */
export const needsNewerTills = (prices: readonly Pick<Price, 'party' | 'fromCount'>[]): boolean =>
  prices.length > 8 || prices.some(({ party, fromCount }) => party || fromCount)

/** The maximum number of prices per ticket type. */
export const pricesAtMost = 60

/**
 * Something on sale for an event: a whole general-admission area, or the seats in the listed zones. `rank` sets the
 * display order. Every hold checks this record's revision, so a hold based on stale data fails.
 */
export const ticketType = z.looseObject({
  eventId: id,
  type: id,
  name: z.string().min(1).max(80),
  note: z.string().max(160).optional(),
  rank: z.number().int().min(0).max(10_000),
  sells: z.discriminatedUnion('by', [
    z.looseObject({ by: z.literal('area'), areaId: id }),
    z.looseObject({ by: z.literal('zones'), zones: z.array(id).min(1) }),
  ]),
  prices: z.array(price).min(1).max(pricesAtMost),
  limits: z.looseObject({ perOrder: z.number().int().min(1).optional() }).default({}),
  /** For a pass that is valid only on certain days of its event: the start of each such day, in the venue's time zone. */
  validOn: z.array(instant).optional(),
  state: z.enum(['on-sale', 'closed']),
  salesFrom: instant.optional(),
  salesUntil: instant.optional(),
})
export type TicketType = z.infer<typeof ticketType>

/** The maximum number of ticket types per event. An edit writes them all in one request, which is limited to 1.5 MiB. */
export const ticketTypesAtMost = 500

/** By default an event stops selling half an hour after its start. */
const salesAfterStartMs = 30 * 60_000

type EventSaleTimes = Pick<Event, 'start' | 'end' | 'salesUntil'>

/** When an event stops selling, in epoch milliseconds. */
export const salesEndMs = ({ start, end, salesUntil = end }: EventSaleTimes): number =>
  salesUntil ? Date.parse(salesUntil) : Date.parse(start) + salesAfterStartMs

/** An event's status for lists: closed once sales have ended. */
export const statusAt = (event: EventSaleTimes & Pick<Event, 'status'>, nowMs: number): EventStatus =>
  event.status === 'on-sale' && nowMs > salesEndMs(event) ? 'closed' : event.status

/** Whether an event's sales would close before they open. */
export const isNeverSold = (event: EventSaleTimes & Pick<Event, 'salesFrom'>): boolean =>
  event.salesFrom !== undefined && Date.parse(event.salesFrom) >= salesEndMs(event)

/** Whether an event's own online times leave no time in which to buy. Online sales never outlast the counter's. */
export function isNeverSoldOnline(event: Event): boolean {
  const { onlineFrom, onlineUntil, salesFrom } = event
  const endMs = Math.min(salesEndMs(event), onlineUntil ? Date.parse(onlineUntil) : Infinity)
  return Boolean(onlineFrom ?? onlineUntil) && Date.parse(onlineFrom ?? salesFrom ?? '') >= endMs
}

/**
 * Why `type` cannot be sold for `event` at `nowMs` (epoch milliseconds), or undefined if it can be sold.
 * @param timeZone the venue's time zone, in which a pass's day may last 23 or 25 hours
 */
export function whyNotOnSale(
  event: Event,
  type: TicketType,
  nowMs: number,
  timeZone = 'UTC',
): 'cancelled' | 'closed' | 'not-yet' | 'ended' | undefined {
  if (event.status === 'cancelled') return 'cancelled'
  if (event.status !== 'on-sale' || type.state === 'closed') return 'closed'
  const from = [event.salesFrom, type.salesFrom].filter(at => at !== undefined)
  if (from.some(at => Date.parse(at) > nowMs)) return 'not-yet'
  if (salesEndMs(event) <= nowMs || (type.salesUntil && Date.parse(type.salesUntil) <= nowMs)) return 'ended'
  const isOver = (day: string) => dayLater(Date.parse(day), timeZone) <= nowMs
  return type.validOn?.length && type.validOn.every(isOver) ? 'ended' : undefined
}

/** How long an event stays listed after its start or end, for latecomers and enquiries at the counter. */
const listedAfterStartMs = 12 * 3_600_000

/** Whether an event still belongs in the list at `nowMs` (epoch milliseconds). */
export function isListed(event: EventSaleTimes, nowMs: number): boolean {
  return Math.max(Date.parse(event.end ?? event.start) + listedAfterStartMs, salesEndMs(event)) >= nowMs
}
