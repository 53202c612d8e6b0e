import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { amountMinor, currency } from '../base/money'
import { shiftMark } from '../drawers/shift-mark'
import { instant } from '../events/event'
import { seatKind } from '../halls/seat-kind'
import { brought } from '../imports/brought'
import { invoice } from './invoice'
import { elsewhere } from './old-ticket'
import { orderState } from './order-states'
import { type Place, place } from './place'

export { type Place, place }

const includedTax = z.looseObject({ name: z.string().max(80), basisPoints: z.number().int().min(0) })

/**
 * A ticket in a basket or an order, with everything needed to print it, so that a later edit of the event never changes
 * a sold ticket. `placeLabel` is `Row F, seat 9` or, in general admission, the area's name.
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
  /** Set if `priceMinor` overrides the listed price. An override of 0 is a comp. */
  repriced: z
    .looseObject({ listedMinor: amountMinor, reason: z.string().max(300), approvedBy: nameId })
    .optional(),
  /** What each discount of its order took off this ticket, in the order of the discounts. */
  offMinor: z.array(amountMinor).optional(),
  /** The listed price is 0 while other price types pay, so the seller needs an approval. */
  isComp: z.boolean().optional(),
  /** Which printing of this ticket is valid at the door. Absent: the first. */
  issue: z.number().int().min(2).max(255).optional(),
  /** What the doors know it by. Only a swap stores it, because the order then forgets the earlier place. */
  ticketId: z.string().optional(),
  /** Absent for an ordinary seat. */
  seatKind: seatKind.exclude(['seat']).optional(),
  /** The door that leads to the place. */
  door: z.string().optional(),
  /** Why the seat's view is restricted. */
  viewNote: z.string().optional(),
  /** For a party's price: how many tickets share its sum. `priceMinor` is this ticket's share. */
  party: z.number().int().min(2).optional(),
  /** The sum for the whole party. */
  partyMinor: amountMinor.optional(),
  /** The price was sold only from this number of tickets on. */
  fromCount: z.number().int().min(2).optional(),
  /** A file gave it its price, which may be in no price list. Reports keep its price type apart by this hash of `priceName`, unless it is `asListed`. */
  oldPrice: id.optional(),
  /** It is one date of a season ticket. `priceMinor` is its share of the package's price. */
  season: z
    .looseObject({
      packageId: id,
      name: z.string().max(80),
      /** The same on all tickets of one person. */
      holderId: id,
      /** The package's own, which this date may lack. */
      priceType: id,
      priceName: z.string(),
      /** The zone that the package's price was for. */
      zone: z.string().optional(),
      /** What exchanges have added to this date's share; negative if they took off. */
      extraMinor: z.number().int().optional(),
      /** How many dates the package's price was for. */
      dates: z.number().int().min(2),
      /** What this ticket costs alone. */
      singleMinor: amountMinor,
      /** The part of its saving that this ticket, taken in an exchange, was too cheap for. The next exchange has it again. */
      unusedMinor: amountMinor.optional(),
      /** One card stands for all its tickets. This is the card's valid printing. */
      card: z.number().int().min(1).max(255).optional(),
      /** The venue has reserved it unasked, for last season's subscriber. */
      isRenewal: z.boolean().optional(),
      /** The `holderId` of the season ticket that it renews. */
      renews: id.optional(),
      /** The subscriber's own seat, where this date has another one. */
      insteadOf: z.looseObject({ areaName: z.string(), placeLabel: z.string() }).optional(),
    })
    .optional(),
  /** Its production has a tax or a fee of its own. The ticket then bears these, and neither of the venue's. */
  charges: z
    .looseObject({
      tax: includedTax.optional(),
      fee: z.looseObject({ name: z.string().max(80), perTicketMinor: amountMinor }).optional(),
    })
    .optional(),
})
export type TicketLine = z.infer<typeof ticketLine>

/**
 * One piece of what is sold beside tickets: an article, such as a programme, a gift card, or a donation. It bears no fee
 * and no discount, and comes back at its full price.
 */
export const goodsLine = z.looseObject({
  kind: z.enum(['article', 'gift', 'donation', 'other']),
  /** An article's name. The other kinds have none: each language has its words. */
  name: z.string().max(80).optional(),
  priceMinor: amountMinor,
  articleId: id.optional(),
  /** The tax included in an article's price. A gift card bears none. */
  tax: includedTax.optional(),
  /** A gift card's code. */
  code: id.optional(),
  /** The gift card exists already, as plastic or paper, so the till prints none. */
  isPreprinted: z.boolean().optional(),
  /** The step that added it while a reservation was collected. If that payment is given up, the line goes. */
  addedIn: id.optional(),
  /** The refund or the void that took it back. */
  returnedIn: id.optional(),
})
export type GoodsLine = z.infer<typeof goodsLine>

/**
 * The ways to pay. `donation` is only for a refund that the guest leaves to the venue. Only an import books `before`,
 * which the venue's earlier system took, and `agency`, which another seller took and may refund. `other` is one from a
 * later release.
 */
export const paymentMethod = z.enum([
  'cash',
  'card',
  'voucher',
  'gift',
  'invoice',
  'transfer',
  'donation',
  'before',
  'agency',
  'other',
])
export type PaymentMethod = z.infer<typeof paymentMethod>

/**
 * `amountMinor` is what the payment settles; for cash `tenderedMinor` was handed over and the difference given back.
 */
export const payment = z.looseObject({
  paymentId: id,
  method: paymentMethod,
  /**
   * `pending`: the device has not given its final answer. `refund-due`: charged for an order that was then released,
   * and not paid back yet. `refunded`: such a charge was paid back.
   */
  status: z.enum(['pending', 'captured', 'refunded', 'refund-due', 'declined']),
  amountMinor,
  /** Without the rounding, so that the change is the same in every release: see `handedMinor`. */
  tenderedMinor: amountMinor.optional(),
  /** For cash: what rounding to the smallest coin added to `amountMinor`; may be negative. */
  roundingMinor: z.number().int().optional(),
  reference: z.string().max(80).optional(),
  cardLastFour: z
    .string()
    .regex(/^\d{4}$/)
    .optional(),
  receipt: z.string().max(40).optional(),
  /** For a card: the terminal whose device is asked, and whose cashier is responsible for the payment. */
  askedAt: id.optional(),
  /** The shift in which the money was taken. */
  shift: shiftMark.optional(),
  /** What it was booked as before each step that corrected its method, the earliest first. */
  corrected: z
    .array(
      z.looseObject({
        operationId: id,
        method: paymentMethod,
        roundingMinor: z.number().int().optional(),
        shift: shiftMark.optional(),
      }),
    )
    .optional(),
  /** A part of the total, paid while the order stays reserved. */
  isDeposit: z.boolean().optional(),
  /** For a deposit: the step that took the money. */
  takenIn: id.optional(),
  at: instant,
})
export type Payment = z.infer<typeof payment>

/**
 * Money that goes back. `lines` are the returned tickets; it is empty after an exchange for cheaper tickets, or if
 * another refund of the same step lists them. A `due` refund has not been paid out, since the customer was not there,
 * and so has no receipt. A refund without a status was paid out at once.
 */
export const refund = z.looseObject({
  refundId: id,
  operationId: id,
  method: paymentMethod,
  amountMinor,
  /** For cash: what rounding added to `amountMinor`; may be negative. */
  roundingMinor: z.number().int().optional(),
  lines: z.array(place),
  /** The gift card that was credited, or what the card device printed. */
  reference: z.string().max(80).optional(),
  status: z.enum(['due', 'paid']).optional(),
  /** A deposit goes back, because its reservation was let go or became cheaper than the deposit. */
  isDeposit: z.boolean().optional(),
  /** It gives back what the earlier system took, so nobody here knows how that came. */
  cameBefore: z.boolean().optional(),
  /** The guest cannot come on this event's new date. */
  postponedEventId: id.optional(),
  /** The gift card was made for this money. The till prints it with this sum. */
  newGiftMinor: amountMinor.optional(),
  /** The method by which the money was due, if it then left in another way, such as onto a gift card. */
  dueBy: paymentMethod.optional(),
  /** Set when a due refund is paid: the time at which it became due. */
  dueSince: instant.optional(),
  /** The shift in which the money was paid out. */
  shift: shiftMark.optional(),
  receipt: z.string().max(40).optional(),
  at: instant,
  by: nameId,
  reason: z.string().max(300).optional(),
})

export type Refund = z.infer<typeof refund>

/**
 * Tickets that were replaced by others. `differenceMinor` is the extra cost of the new ones, negative if they are
 * cheaper; it appears among the payments or the refunds, under the same `operationId`.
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

/** A place of an event that is named elsewhere, with the words that its ticket has for it. */
export const namedPlace = ticketLine.pick({
  areaId: true,
  slot: true,
  areaName: true,
  placeLabel: true,
  door: true,
})
export type NamedPlace = z.infer<typeof namedPlace>

/** `issue` is that of the paper that the guest had then. It is absent if the order had no tickets yet. */
const movedSeat = z.looseObject({
  from: namedPlace,
  to: namedPlace,
  issue: z.number().int().min(1).optional(),
})
export type MovedSeat = z.infer<typeof movedSeat>

/** Tickets that got another seat, or other words for their seat, when their performance moved to another plan. */
const move = z.looseObject({ operationId: id, eventId: id, seats: z.array(movedSeat) })

/** Unpaid tickets that were removed from an order because their event was cancelled, with their discount. */
const cancelledTickets = z.looseObject({
  operationId: id,
  eventId: id,
  lines: z.array(ticketLine),
  discountMinor: amountMinor,
  at: instant,
  by: nameId,
})

/**
 * A step that was carried out on an order: its audit action, time, user and terminal. `record` is the number of that
 * terminal's audit record, which has the details.
 */
const orderStep = z.looseObject({
  operationId: id,
  action: z.string().max(60),
  at: instant,
  by: nameId,
  terminalId: id,
  record: z.number().int().min(1),
  /** The step was recovered after a restore, without that record. */
  isRecordLost: z.boolean().optional(),
  /** For a recovery: the receipts whose money could not be booked into its shift again. */
  unbooked: z.array(z.string()).optional(),
  shift: shiftMark.optional(),
})
export type OrderStep = z.infer<typeof orderStep>

/** A named amount on an order: a discount with its voucher, a counter fee, an included tax. */
const adjustment = z.looseObject({
  name: z.string().max(80),
  amountMinor,
  code: z.string().max(60).optional(),
  /** For a discount that applies to some events only. */
  eventIds: z.array(id).optional(),
  /** For a tax: its rate, in hundredths of a percent of the net price. */
  basisPoints: z.number().int().min(0).optional(),
  /** For a discount: it lowers each ticket to this price. */
  setPriceMinor: amountMinor.optional(),
  /** For a tax: it is calculated once, on the total. Read its amount with `taxesIn`. */
  isOfTotal: z.boolean().optional(),
  /** For a fee: the amount on each ticket that is not free. */
  perTicketMinor: amountMinor.optional(),
  /** For a fee: it sums up the tickets whose own `charges` name it. */
  isOwn: z.boolean().optional(),
})

/** A sale, from its first try on. `number` is for people (`T03-000123`); the page generates `orderId`. */
export const order = z.looseObject({
  orderId: id,
  number: z.string().max(40),
  status: orderState,
  terminalId: id,
  seller: nameId,
  sellerName: z.string(),
  /** The API's call that made it. */
  callId: id.optional(),
  /** That call named the buyer only by an address, so the program is not told who the venue took them for. */
  isForGuest: z.boolean().optional(),
  /** The shift in which the order was made. Each step names its own. */
  shift: shiftMark.optional(),
  buyer: nameId.optional(),
  /** The language of its tickets, where the guest wanted another one than the venue's. */
  language: z.string().max(20).optional(),
  startedAt: instant,
  settledAt: instant.optional(),
  /** The terminal that took the money, where it is not the one that made the order. */
  settledBy: id.optional(),
  /**
   * A reservation is guaranteed until then, and afterwards kept until a till needs its places. An invoiced order does
   * not expire.
   */
  reservedUntil: instant.optional(),
  /** The name that the cashier was given for collection; not a registered customer. */
  customerName: z.string().max(80).optional(),
  customerPhone: z.string().max(40).optional(),
  /** Its tickets were not printed with the sale: somebody will collect them. */
  isForCollection: z.boolean().optional(),
  /** The number of the blank ticket that was written out for it while the system was down. */
  blank: z.number().int().optional(),
  /** The event of that blank, which may have got no place. */
  blankOf: id.optional(),
  /** What that blank was sold as: its place, its price, and the start on its paper. */
  blankTicket: ticketLine.optional(),
  /** What a cashier has noted for the other cashiers. */
  note: z.string().max(500).optional(),
  /** Set on the orders of a guest list: whose guests they are. It may be empty. */
  guestOf: z.string().max(80).optional(),
  /** The number of the reservation from which these tickets were split off. */
  splitFrom: z.string().max(40).optional(),
  /** It has no tickets, and is listed under its buyer all the same. Below level 5 such an order is not listed. */
  isListedWithoutEvent: z.boolean().optional(),
  /** Its customer was erased. Only the invoice may still name them, for as long as bookkeeping needs it. */
  erasedAt: instant.optional(),
  invoice: invoice.optional(),
  currency,
  lines: z.array(ticketLine),
  /** They are part of `totalMinor`. `taxes` has only the venue's tax on tickets and fees: `taxesIn` gives all. */
  goods: z.array(goodsLine).optional(),
  discounts: z.array(adjustment).default([]),
  fees: z.array(adjustment).default([]),
  taxes: z.array(adjustment).default([]),
  totalMinor: amountMinor,
  payments: z.array(payment),
  refunds: z.array(refund).default([]),
  exchanges: z.array(exchange).optional(),
  cancelled: z.array(cancelledTickets).optional(),
  moves: z.array(move).optional(),
  /** Orders that were begun to replace the tickets which the step `lostIn` took. For each step, only the last can exist. */
  rebooked: z.array(z.looseObject({ operationId: id, lostIn: id, orderId: id })).optional(),
  /** Ids of the steps carried out on the order. They show whether a step whose answer was lost was done. */
  operations: z.array(id).default([]),
  /** The same steps in order, with user, time and terminal, so that showing the history needs no search. */
  steps: z.array(orderStep).optional(),
  /** For a purchase from TickETCD: its date as it was spelled there, and its place in its buyer's list. */
  imported: z.looseObject({ date: z.string(), n: z.number() }).optional(),
  elsewhere: elsewhere.optional(),
  brought: brought.optional(),
})
export type Order = z.infer<typeof order>

/** What the tickets cost before discounts and fees. */
export function ticketsMinor(lines: readonly Pick<TicketLine, 'priceMinor'>[]): number {
  return lines.reduce((sum, line) => sum + line.priceMinor, 0)
}

/** Names one step on one order. Every try of the step has the same `operationId`. */
export interface StepId {
  orderId: string
  operationId: string
}
