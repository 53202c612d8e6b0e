import { z } from 'zod'
import { id } from '../base/ids'
import { nameParts } from '../customers/name'
import { price } from '../events/event'
import { order, payment } from './order'
import { orderFilter } from './order-filter'
import { orderState } from './order-states'
import { place } from './place'

/** A buyer, as displayed at a till. */
export const buyerName = z.looseObject({
  username: z.string(),
  name: z.string(),
  nameParts: nameParts.optional(),
  email: z.string().optional(),
  phone: z.string().optional(),
  language: z.string().optional(),
  accessNeeds: z.string().optional(),
  taxExemption: z.string().optional(),
  /** A staff member, who has no customer page. */
  isStaff: z.boolean().optional(),
  /** Only set in search results. Anyone with the password can see this customer's purchases. */
  hasPassword: z.boolean().optional(),
  /** Only set in search results: a registered address that has not been confirmed with its code yet. */
  unconfirmed: z.object({ email: z.string() }).optional(),
})
export type BuyerName = z.infer<typeof buyerName>

/** Which part of an order matched the search. */
const matched = z.enum(['code', 'number', 'receipt', 'invoice', 'seat', 'buyer', 'recent'])

/** An order's tickets for one event. `places` lists the first few, and `tickets` is the number that the order still has. */
const eventInShort = z.looseObject({
  eventId: z.string(),
  eventName: z.string(),
  eventStart: z.string(),
  areaName: z.string(),
  /** Set if the tickets are in several areas. */
  otherAreas: z.array(z.string()).optional(),
  places: z.array(z.string()),
  tickets: z.number(),
  /** How many of those tickets belong to season tickets. */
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
  /** The order was made in the online shop. */
  isOnline: z.boolean().optional(),
  buyer: buyerName.optional(),
  /** The name on the order, if it does not belong to a registered customer. */
  customerName: z.string().optional(),
  customerPhone: z.string().optional(),
  /** The order's customer has been erased. */
  isErased: z.boolean().optional(),
  /** The number of merchandise items and gift cards originally sold. `keptGoods` is how many the order still has. */
  goods: z.number().optional(),
  /** How many of `goods` are gift cards. */
  giftCards: z.number().optional(),
  donatedMinor: z.number().optional(),
  /** The part of `returnedMinor` that the customer donated to the venue. */
  leftAsDonationMinor: z.number().optional(),
  seasons: z.array(z.looseObject({ name: z.string(), count: z.number() })).optional(),
  keptGoods: z.number().optional(),
  keptTickets: z.number(),
  events: z.array(eventInShort),
  totalMinor: z.number(),
  /** The money already refunded, and the money still to be refunded. */
  returnedMinor: z.number(),
  /** For a reservation: the total less deposits. */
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
  /** The agency whose allocation includes the seat. */
  agency: z.string().optional(),
})
export type SeatNotSold = z.infer<typeof seatNotSold>

/**
 * Searches orders by order, receipt or invoice number (`T03-000123`, `t3-123`, or `123` for any terminal), by a buyer's
 * name, email or username, by seat (`Row F 9`, optionally followed by words from the event name), or by ticket code or
 * order id. Can also list the latest orders, or those that pass a filter. `after` is the previous page's `next`.
 */
export const findOrders = z.strictObject({
  of: z.discriminatedUnion('by', [
    z.strictObject({
      by: z.literal('text'),
      text: z.string().trim().min(1).max(400),
      filter: orderFilter.optional(),
    }),
    z.strictObject({ by: z.literal('filter'), filter: orderFilter }),
    z.strictObject({ by: z.literal('buyer'), username: z.string().min(1).max(120) }),
    z.strictObject({ by: z.literal('event'), eventId: id }),
    z.strictObject({ by: z.literal('recent'), at: z.enum(['this-terminal', 'all']) }),
  ]),
  after: z.string().max(4_000).optional(),
})
export type FindOrders = z.infer<typeof findOrders>

/** At most twenty orders. Use `next` to fetch more. `notSold` lists matching seats that belong to no order. */
export const foundOrders = z.looseObject({
  rows: z.array(orderRow),
  notSold: z.array(seatNotSold),
  /** Matching orders that were lost in a restore and are either abandoned or awaiting a decision. */
  missing: z.array(orderRow.pick({ orderId: true, number: true, matched: true })).optional(),
  /** There were too many matching people or purchases, so some were left out. */
  isIncomplete: z.boolean().optional(),
  /** The number of matching orders on all pages. It is known only for a filter without search text. */
  total: z.number().optional(),
  next: z.string().optional(),
})
export type FoundOrders = z.infer<typeof foundOrders>

export const performance = z.looseObject({ eventId: id, name: z.string(), start: z.string() })

/** `people` maps usernames to names. `said` maps each step's `operationId` to the detail of its audit record. */
export const orderView = z.looseObject({
  order,
  buyer: buyerName.optional(),
  people: z.record(z.string(), z.string()),
  /** The till that runs each unattended terminal. */
  hosts: z.record(z.string(), z.string()).optional(),
  said: z.record(z.string(), z.record(z.string(), z.unknown())),
  /** The tickets that have been admitted at a door, each with its first admission time. */
  used: z
    .array(z.looseObject({ placeLabel: z.string(), at: z.string(), place: place.optional() }))
    .optional(),
  /** The payments that refunds go to. For an order rebooked to another date, these are the payments for the cancelled date. */
  firstPayments: order.shape.payments.optional(),
  /** Unspent gift card credit from the order's refunds, by the method that it can be returned to. */
  returnableCredit: z.array(payment.pick({ method: true, amountMinor: true })).optional(),
  /** Unspent credit that a cancellation or postponement put back on the gift cards that paid for the order. */
  automaticCreditMinor: z.number().optional(),
  /** The current prices of the order's ticket types. */
  priceLists: z.array(z.looseObject({ eventId: id, ticketType: id, prices: z.array(price) })).optional(),
  /** Each step that removed tickets because their performance was cancelled or postponed. */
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
  /**
   * The tickets for a postponed date that the customer is entitled to return, as indexes into the order's lines. For a
   * double sale the only index is 0, and for a reservation the list is empty.
   */
  postponed: z.array(performance.extend({ lines: z.array(z.number()) })).optional(),
  /** The order's performances that have already ended. */
  over: z.array(performance).optional(),
  /** How long after the sale the venue allows a void or a payment correction. */
  limits: z.looseObject({ voidWithinMs: z.number(), correctWithinMs: z.number() }),
})
export type OrderView = z.infer<typeof orderView>

export const whichOrder = z.strictObject({ orderId: id })
