import { z } from 'zod'
import { instant } from './event'
import { id, nameId } from './ids'
import { invoice } from './invoice'
import { amountMinor, currency } from './money'
import { orderState } from './order-states'
import { seatKind } from './venue'

/** One place of an event: the key of a claim without its prefix. */
export const place = z.looseObject({ eventId: id, areaId: id, slot: z.number().int().min(0).max(999_999) })
export type Place = z.infer<typeof place>

/**
 * A ticket in a basket or an order, with everything its paper needs, so that a later edit of the event never changes
 * what was sold. `placeLabel` is `Row F, seat 9` or, in general admission, the area's name.
 */
export const ticketLine = place.extend({
  areaName: z.string(),
  placeLabel: z.string(),
  eventName: z.string(),
  eventStart: instant,
  ticketType: id,
  ticketName: z.string(),
  priceType: id,
  priceName: z.string(),
  priceMinor: amountMinor,
  /** It costs `priceMinor` instead of what it is listed at: a comp, where that is nothing. */
  repriced: z
    .looseObject({ listedMinor: amountMinor, reason: z.string().max(300), approvedBy: nameId })
    .optional(),
  /** What each discount of its order took off this ticket, in the order of the discounts. */
  offMinor: z.array(amountMinor).optional(),
  /** It is free where others pay, by the house's own list: whoever sells it needs a yes. */
  isComp: z.boolean().optional(),
  /** Which paper of this ticket is good at the door: the first one unless it was printed again. */
  issue: z.number().int().min(2).max(255).optional(),
  /** What its place is, where it is not a seat like any other. */
  seatKind: seatKind.exclude(['seat']).optional(),
})
export type TicketLine = z.infer<typeof ticketLine>

/** The ways to pay, as screens, papers and exports call them. */
export const methodWords = {
  cash: 'Cash',
  card: 'Card',
  voucher: 'Voucher',
  gift: 'Gift card',
  invoice: 'Invoice',
  transfer: 'Transfer',
  /** A way of a later release. */
  other: 'Other',
}
export type PaymentMethod = keyof typeof methodWords
export const paymentMethod = z.enum(Object.keys(methodWords) as PaymentMethod[])

/** `amountMinor` is what the payment settles; for cash `tenderedMinor` was handed over and the difference given back. */
export const payment = z.looseObject({
  paymentId: id,
  method: paymentMethod,
  /**
   * `pending` until the device has its final word; `refund-due` was charged for an order that was let go, and nobody
   * has given it back yet; `refunded` was, and somebody has.
   */
  status: z.enum(['pending', 'captured', 'refunded', 'refund-due', 'declined']),
  amountMinor,
  /** Without the rounding, so that the change is the same in every release: see `handedMinor`. */
  tenderedMinor: amountMinor.optional(),
  /** Of cash: what the drawer got more than `amountMinor`, for want of smaller coins; below zero less. */
  roundingMinor: z.number().int().optional(),
  reference: z.string().max(80).optional(),
  cardLastFour: z
    .string()
    .regex(/^\d{4}$/)
    .optional(),
  receipt: z.string().max(40).optional(),
  /** Of a card: the terminal whose device is asked, and whose cashier answers for it. */
  askedAt: id.optional(),
  at: instant,
})
export type Payment = z.infer<typeof payment>

/**
 * Money that goes back. `lines` are the tickets that came back with it; none when the tickets that are left only cost
 * less, after an exchange, or where they stand with another part of the same step. `due` has not been handed out yet,
 * since nobody was there to take it, and so has no receipt; without a status it was given back at once.
 */
export const refund = z.looseObject({
  refundId: id,
  operationId: id,
  method: paymentMethod,
  amountMinor,
  /** Of cash: what the drawer gave more than `amountMinor`; below zero less. */
  roundingMinor: z.number().int().optional(),
  lines: z.array(place),
  /** The gift card that was credited, or what the card device printed. */
  reference: z.string().max(80).optional(),
  status: z.enum(['due', 'paid']).optional(),
  /** Since when it was due, once it is paid. */
  dueSince: instant.optional(),
  receipt: z.string().max(40).optional(),
  at: instant,
  by: nameId,
  reason: z.string().max(300).optional(),
})

export type Refund = z.infer<typeof refund>

/**
 * Tickets that others took the place of. `differenceMinor` is what the new ones cost more, or less below zero; it stands
 * among the payments or the refunds, under the same `operationId`.
 */
export const exchange = z.looseObject({
  operationId: id,
  from: z.array(ticketLine),
  to: z.array(place),
  differenceMinor: z.number().int(),
  at: instant,
  by: nameId,
})
export type Exchange = z.infer<typeof exchange>

/** Tickets of a cancelled event that were taken out of an order before they were paid, with what was off their prices. */
const cancelledTickets = z.looseObject({
  operationId: id,
  eventId: id,
  lines: z.array(ticketLine),
  discountMinor: amountMinor,
  at: instant,
  by: nameId,
})

/**
 * A step that was carried out on an order: what the audit trail calls it, when, by whom and at which terminal. `record`
 * is the number of its audit record there, which says the rest.
 */
const orderStep = z.looseObject({
  operationId: id,
  action: z.string().max(60),
  at: instant,
  by: nameId,
  terminalId: id,
  record: z.number().int().min(1),
})
export type OrderStep = z.infer<typeof orderStep>

/** A sum taken off or put on by name: a discount with its voucher, a counter fee, an included tax. */
const adjustment = z.looseObject({
  name: z.string().max(80),
  amountMinor,
  code: z.string().max(60).optional(),
  /** Of a discount that is for the tickets of some events only. */
  eventIds: z.array(id).optional(),
  /** Of a tax: its rate, in hundredths of a percent of the price without it. */
  basisPoints: z.number().int().min(0).optional(),
  /** Of a discount: it takes off what each ticket costs above this price. */
  setPriceMinor: amountMinor.optional(),
  /** Of a tax: it is worked out once, for the total. Read its amount with `taxesIn`. */
  isOfTotal: z.boolean().optional(),
  /** Of a fee: what each ticket that costs anything bears of it. */
  perTicketMinor: amountMinor.optional(),
})

/** A sale, from its first try on. `number` is what people say (`T03-000123`); `orderId` is what the page drew. */
export const order = z.looseObject({
  orderId: id,
  number: z.string().max(40),
  status: orderState,
  terminalId: id,
  seller: nameId,
  sellerName: z.string(),
  shiftId: id.optional(),
  buyer: nameId.optional(),
  startedAt: instant,
  settledAt: instant.optional(),
  /** The terminal that took the money, where it is not the one that made the order. */
  settledBy: id.optional(),
  /** Until when a reservation is kept for certain: after that, until a till needs its places. One on an invoice has no end. */
  reservedUntil: instant.optional(),
  /** Who fetches it, as the cashier was told: not a customer of the house. */
  customerName: z.string().max(80).optional(),
  customerPhone: z.string().max(40).optional(),
  invoice: invoice.optional(),
  currency,
  lines: z.array(ticketLine),
  discounts: z.array(adjustment).default([]),
  fees: z.array(adjustment).default([]),
  taxes: z.array(adjustment).default([]),
  totalMinor: amountMinor,
  payments: z.array(payment),
  refunds: z.array(refund).default([]),
  exchanges: z.array(exchange).optional(),
  cancelled: z.array(cancelledTickets).optional(),
  /** Ids of the steps that were carried out on it: what tells a step whose answer was lost. */
  operations: z.array(id).default([]),
  /** The same steps with who, when and where, in their order: what is told of an order without a search. */
  steps: z.array(orderStep).optional(),
})
export type Order = z.infer<typeof order>

/** What the tickets cost before discounts and fees. */
export function ticketsMinor(lines: readonly Pick<TicketLine, 'priceMinor'>[]): number {
  return lines.reduce((sum, line) => sum + line.priceMinor, 0)
}
