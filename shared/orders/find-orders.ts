import { z } from 'zod'
import { id } from '../base/ids'
import { price } from '../events/event'
import { order } from './order'
import { orderState } from './order-states'
import { place } from './place'

/** A buyer, as a till names them. */
export const buyerName = z.looseObject({
  username: z.string(),
  name: z.string(),
  email: z.string().optional(),
  phone: z.string().optional(),
  language: z.string().optional(),
  accessNeeds: z.string().optional(),
  /** A member of the staff, who has no customer's page. */
  isStaff: z.boolean().optional(),
  /** Only in what a search finds. Whoever knows the password sees what is sold to this customer. */
  hasPassword: z.boolean().optional(),
  /** Only in what a search finds: an address that was registered, and still waits for its code. */
  unconfirmed: z.object({ email: z.string() }).optional(),
})
export type BuyerName = z.infer<typeof buyerName>

/** Which part of an order matched the search. */
const matched = z.enum(['code', 'number', 'receipt', 'invoice', 'seat', 'buyer', 'recent'])

/** A summary of an order's tickets for one event. `places` are the first few; `tickets` counts all that it keeps. */
const eventInShort = z.looseObject({
  eventId: z.string(),
  eventName: z.string(),
  eventStart: z.string(),
  areaName: z.string(),
  /** Set if its places are in several areas. */
  otherAreas: z.array(z.string()).optional(),
  places: z.array(z.string()),
  tickets: z.number(),
  /** So many of those are dates of season tickets. */
  ofSeasons: z.number().optional(),
})

/** An order in a list. */
export const orderRow = z.looseObject({
  orderId: z.string(),
  number: z.string(),
  status: orderState,
  isInvoiced: z.boolean(),
  matched,
  madeAt: z.string(),
  terminalId: z.string(),
  sellerName: z.string(),
  buyer: buyerName.optional(),
  /** The name on the order, if that is not a registered customer's. */
  customerName: z.string().optional(),
  customerPhone: z.string().optional(),
  /** It had a customer, who was erased. */
  isErased: z.boolean().optional(),
  /** How many articles and gift cards it was made with, and how many of them it still has. */
  goods: z.number().optional(),
  donatedMinor: z.number().optional(),
  /** The part of `returnedMinor` that the guest has left to the venue. */
  leftAsDonationMinor: z.number().optional(),
  seasons: z.array(z.looseObject({ name: z.string(), count: z.number() })).optional(),
  keptGoods: z.number().optional(),
  keptTickets: z.number(),
  events: z.array(eventInShort),
  totalMinor: z.number(),
  /** The money already refunded, and the money still to be refunded. */
  returnedMinor: z.number(),
  /** Of a reservation: its total without its deposits. */
  toPayMinor: z.number().optional(),
  dueBackMinor: z.number(),
  currency: z.string(),
})
export type OrderRow = z.infer<typeof orderRow>

/** A seat that matches the search but belongs to no order, with its state. */
const seatNotSold = z.looseObject({
  eventId: z.string(),
  eventName: z.string(),
  eventStart: z.string(),
  placeLabel: z.string(),
  state: z.enum(['free', 'held', 'blocked']),
  /** It is in this agency's quota. */
  agency: z.string().optional(),
})
export type SeatNotSold = z.infer<typeof seatNotSold>

/**
 * An order search: by order, receipt or invoice number (`T03-000123`, `t3-123`, or `123` for any terminal), a buyer's
 * name, email or username, a seat (`Row F 9`, optionally followed by words of the event), a ticket's code or an order's
 * id; or the latest orders. `after` is the previous page's `next`.
 */
export const findOrders = z.strictObject({
  of: z.discriminatedUnion('by', [
    z.strictObject({ by: z.literal('text'), text: z.string().trim().min(1).max(400) }),
    z.strictObject({ by: z.literal('buyer'), username: z.string().min(1).max(120) }),
    z.strictObject({ by: z.literal('event'), eventId: id }),
    z.strictObject({ by: z.literal('recent'), at: z.enum(['this-terminal', 'all']) }),
  ]),
  after: z.string().max(4_000).optional(),
})
export type FindOrders = z.infer<typeof findOrders>

/** At most twenty orders; `next` fetches the following ones. `notSold`: matching seats that belong to no order. */
export const foundOrders = z.looseObject({
  rows: z.array(orderRow),
  notSold: z.array(seatNotSold),
  /** Matching orders that a restore has lost, and that wait for a decision or were given up. */
  missing: z.array(orderRow.pick({ orderId: true, number: true, matched: true })).optional(),
  /** So many people or purchases match that some were left out. */
  isIncomplete: z.boolean().optional(),
  next: z.string().optional(),
})
export type FoundOrders = z.infer<typeof foundOrders>

const performance = z.looseObject({ eventId: id, name: z.string(), start: z.string() })

/**
 * An order with the extra data that its page needs. `people` maps usernames to names. `said` maps each step's
 * `operationId` to the detail of its audit record.
 */
export const orderView = z.looseObject({
  order,
  buyer: buyerName.optional(),
  people: z.record(z.string(), z.string()),
  said: z.record(z.string(), z.record(z.string(), z.unknown())),
  /** The tickets that have come in at a door, and when each first did. */
  used: z
    .array(z.looseObject({ placeLabel: z.string(), at: z.string(), place: place.optional() }))
    .optional(),
  /** The payments that money goes back to. For another date, they are those of the date that was called off. */
  firstPayments: order.shape.payments.optional(),
  /** The prices that its ticket types have now. */
  priceLists: z.array(z.looseObject({ eventId: id, ticketType: id, prices: z.array(price) })).optional(),
  /** Each step that took tickets because their performance was cancelled or postponed. */
  losses: z
    .array(
      performance.extend({
        lostIn: id,
        isCancelled: z.boolean(),
        mayRebook: z.boolean(),
        rebookedIn: z
          .looseObject({ orderId: id, number: z.string(), isGivenBack: z.boolean().optional() })
          .optional(),
      }),
    )
    .optional(),
  /** The tickets for an old date that the guest may give up, by their positions among the order's lines. A clash has 0, a reservation none. */
  postponed: z.array(performance.extend({ lines: z.array(z.number()) })).optional(),
  /** The performances of its tickets that are over. */
  over: z.array(performance).optional(),
  /** How long after the sale this venue lets it be voided, and a payment be corrected. */
  limits: z.looseObject({ voidWithinMs: z.number(), correctWithinMs: z.number() }),
})
export type OrderView = z.infer<typeof orderView>

export const whichOrder = z.strictObject({ orderId: id })
