import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { amountMinor, currency } from '../base/money'
import { shiftMark } from '../drawers/shift-mark'
import { instant } from '../events/event'
import { seatKind } from '../halls/seat-kind'
import { brought } from '../imports/brought'
import { orderEntry } from './entries/entry'
import { addedTaxes, channel, extra, includedTax } from './extras'
import { invoice } from './invoice'
import { elsewhere } from './old-ticket'
import { orderState } from './order-states'
import { type Place, place } from './place'
import { frozenCharge, stripeCharge } from './stripe-charge'

export { type Place, place }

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
  /** The amount that each of the order's discounts took off this ticket, in discount order. */
  offMinor: z.array(amountMinor).optional(),
  /** The listed price is 0 but other price types are not free, so the seller needs approval. */
  isComp: z.boolean().optional(),
  /** Which printing of this ticket is valid at the door. Defaults to the first. */
  issue: z.number().int().min(2).max(255).optional(),
  /** Stored once the ticket has left its first place; read it with `ticketIdOf`. Before format version 6, only a swap stores it. */
  ticketId: z.string().optional(),
  /** Absent for an ordinary seat. */
  seatKind: seatKind.exclude(['seat']).optional(),
  /** The door that leads to the place. */
  door: z.string().optional(),
  /** Why the seat's view is restricted. */
  viewNote: z.string().optional(),
  /** For a group price: how many tickets share the total. `priceMinor` is this ticket's share. */
  party: z.number().int().min(2).optional(),
  /** The total for the whole party. */
  partyMinor: amountMinor.optional(),
  /** The minimum number of tickets required for this price. */
  fromCount: z.number().int().min(2).optional(),
  /**
   * Set if the price came from an imported file, and so might not be in any price list. The value is either `asListed` or
   * a hash of `priceName`. Reports use the hash to keep the price type separate.
   */
  oldPrice: id.optional(),
  /** Set if the ticket is one date of a season ticket. `priceMinor` is its share of the package's price. */
  season: z
    .looseObject({
      packageId: id,
      name: z.string().max(80),
      /** Shared by all of one person's tickets. */
      holderId: id,
      /** The package's price type, which may not exist for this date. */
      priceType: id,
      priceName: z.string(),
      /** The zone that the package's price was for. */
      zone: z.string().optional(),
      /** The amount that exchanges have added to this date's share. Negative if they reduced it. */
      extraMinor: z.number().int().optional(),
      /** How many dates the package's price was for. */
      dates: z.number().int().min(2),
      /** The price of this ticket if bought separately. */
      singleMinor: amountMinor,
      /**
       * The part of the package saving that could not be applied because this ticket, received in an exchange, was too
       * cheap. The unused part carries over to the next exchange.
       */
      unusedMinor: amountMinor.optional(),
      /** Set if one card covers all the dates. The value is the card's valid issue number. */
      card: z.number().int().min(1).max(255).optional(),
      /** The venue reserved this ticket automatically for last season's subscriber. */
      isRenewal: z.boolean().optional(),
      /** The `holderId` of the season ticket being renewed. */
      renews: id.optional(),
      /** The subscriber's usual seat, if they sit elsewhere on this date. */
      insteadOf: z.looseObject({ areaName: z.string(), placeLabel: z.string() }).optional(),
    })
    .optional(),
  /** Set if the production has its own tax or fee. These then replace both the venue's tax and its first fee. */
  charges: z
    .looseObject({
      tax: includedTax.optional(),
      fee: z.looseObject({ name: z.string().max(80), perTicketMinor: amountMinor }).optional(),
      addedTaxes: addedTaxes.optional(),
    })
    .optional(),
  /** Set in an order if the venue adds tax or has rules for its fees. The ticket then bears no fee other than these. */
  extras: z.array(extra).optional(),
})
export type TicketLine = z.infer<typeof ticketLine>

/** A merchandise item, gift card or donation. It has no fee or discount, and is refunded at its full price. */
export const goodsLine = z.looseObject({
  kind: z.enum(['article', 'gift', 'donation', 'other']),
  /** The name of a merchandise item. Other kinds are named by each language's catalogue. */
  name: z.string().max(80).optional(),
  priceMinor: amountMinor,
  articleId: id.optional(),
  /** The tax included in a merchandise item's price. Gift cards are not taxed. */
  tax: includedTax.optional(),
  /** The taxes added to a merchandise item's price. */
  extras: z.array(extra).optional(),
  /** A gift card's code. */
  code: id.optional(),
  /** The gift card is a pre-printed plastic or paper card, so the till does not print one. */
  isPreprinted: z.boolean().optional(),
  /** The step that added the item while a reservation was being collected. If that payment is abandoned, the line is removed. */
  addedIn: id.optional(),
  /** The refund or void that returned the item. */
  returnedIn: id.optional(),
})
export type GoodsLine = z.infer<typeof goodsLine>

/**
 * The payment methods. `donation` is only for a refund that the customer donates to the venue. `before` means that the
 * venue's previous system took the money, and `agency` that another seller took it and may refund it. Only imports record
 * these two. `other` is a method from a later release.
 */
export const builtInMethod = z.enum([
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
export type BuiltInMethod = z.infer<typeof builtInMethod>

/** The permanent id of a method that the venue has defined, such as a cheque. Stored from format version 6. */
export const ownMethodId = z.templateLiteral(['own:', z.string().regex(/^[\w-]{1,40}$/)])
export type OwnMethodId = z.infer<typeof ownMethodId>

export const paymentMethod = z.union([builtInMethod, ownMethodId])
export type PaymentMethod = z.infer<typeof paymentMethod>

/** The name that one of the venue's own methods had when it was used. */
export const methodName = z.string().max(80).optional()

/** A payment of `amountMinor`. For cash, `tenderedMinor` is the amount handed over, and the difference is the change. */
export const payment = z.looseObject({
  paymentId: id,
  method: paymentMethod,
  methodName,
  /** Set if one of the venue's own methods was, when it was used, refunded by a different method. */
  refundTo: z.enum(['cash', 'transfer']).optional(),
  /**
   * `pending`: the device has not reported a final result. `refund-due`: the card was charged for an order that was then
   * released, and the charge has not been refunded yet. `refunded`: such a charge has been refunded.
   */
  status: z.enum(['pending', 'captured', 'refunded', 'refund-due', 'declined']),
  amountMinor,
  /** Excludes rounding, so that every release calculates the same change. See `handedMinor`. */
  tenderedMinor: amountMinor.optional(),
  /** For cash: the amount added to `amountMinor` by rounding to the smallest coin. Can be negative. */
  roundingMinor: z.number().int().optional(),
  reference: z.string().max(80).optional(),
  cardLastFour: z
    .string()
    .regex(/^\d{4}$/)
    .optional(),
  receipt: z.string().max(40).optional(),
  /** For a card: the terminal whose device handles the payment, and whose cashier is responsible for it. Absent online. */
  askedAt: id.optional(),
  stripe: stripeCharge.optional(),
  frozen: frozenCharge.optional(),
  /** The shift in which the money was taken. */
  shift: shiftMark.optional(),
  /** How the payment was recorded before each correction of its method, earliest first. */
  corrected: z
    .array(
      z.looseObject({
        operationId: id,
        method: paymentMethod,
        methodName,
        roundingMinor: z.number().int().optional(),
        shift: shiftMark.optional(),
      }),
    )
    .optional(),
  /** A part payment, made while the order stays reserved. */
  isDeposit: z.boolean().optional(),
  /**
   * The payment only takes a refund back: unspent credit on a gift card, or a card refund that failed; see `reopens`. It
   * is recorded as a deposit, because the venue holds the money for the customer.
   */
  isCreditTakenBack: z.boolean().optional(),
  /** For a deposit: the step that took the money. */
  takenIn: id.optional(),
  at: instant,
})
export type Payment = z.infer<typeof payment>

/**
 * A refund. `lines` lists the returned tickets, and is empty after an exchange for cheaper tickets or if another refund
 * in the same step lists them. A `due` refund has not been paid out, because the customer was not present. It therefore
 * has no receipt. A refund without a status was paid out immediately.
 */
export const refund = z.looseObject({
  refundId: id,
  operationId: id,
  method: paymentMethod,
  methodName,
  amountMinor,
  /** For cash: the amount added to `amountMinor` by rounding. Can be negative. */
  roundingMinor: z.number().int().optional(),
  lines: z.array(place),
  /** The gift card that was credited, or the reference printed by the card device. */
  reference: z.string().max(80).optional(),
  /** The Stripe payment that the refund goes to, unless it is paid by a method other than `card`. */
  stripe: stripeCharge.optional(),
  status: z.enum(['due', 'paid']).optional(),
  /** The refund of a deposit, because the reservation was released or now costs less than the deposit. */
  isDeposit: z.boolean().optional(),
  /** The previous system took the money being refunded, so the original payment method is unknown. */
  cameBefore: z.boolean().optional(),
  /** The customer cannot attend this event's new date. */
  postponedEventId: id.optional(),
  /** Set if a new gift card was issued for this refund. The till prints the card with this amount. */
  newGiftMinor: amountMinor.optional(),
  /** The method by which the refund was originally due, if it was paid another way, such as onto a gift card. */
  dueBy: paymentMethod.optional(),
  /**
   * Set if this refund replaces the refund `refundId`, which failed or put credit on a gift card. `paymentId` is the
   * payment that funded it, and `owedIn` is the step that first made the money due. The earlier refund stays unchanged.
   */
  reopens: z.looseObject({ refundId: z.string(), paymentId: z.string(), owedIn: id }).optional(),
  /** When the refund became due. Set once it has been paid. */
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
 * Tickets that were replaced by others. `differenceMinor` is the extra cost of the new tickets, and is negative if they
 * are cheaper. The difference appears as a payment or refund with the same `operationId`.
 */
export const exchange = z.looseObject({
  operationId: id,
  from: z.array(ticketLine),
  to: z.array(place),
  differenceMinor: z.number().int(),
  /** For *Another date*: the step that had returned the old tickets. Its refunds pay for the new ones. */
  lostIn: id.optional(),
  /** That step's refunds that were still due. They have left the order's `refunds`, and any remainder is a new refund. */
  withdrawn: z.array(refund).optional(),
  at: instant,
  by: nameId,
})
export type Exchange = z.infer<typeof exchange>

/** A place with the labels shown on its ticket. The event is stored separately. */
export const namedPlace = ticketLine.pick({
  areaId: true,
  slot: true,
  areaName: true,
  placeLabel: true,
  door: true,
})
export type NamedPlace = z.infer<typeof namedPlace>

/** `issue` is the issue number of the customer's printed ticket at the time. It is absent if no tickets had been issued yet. */
const movedSeat = z.looseObject({
  from: namedPlace,
  to: namedPlace,
  issue: z.number().int().min(1).optional(),
})
export type MovedSeat = z.infer<typeof movedSeat>

/** Tickets that got a new seat or seat label when their performance moved to another plan. */
const move = z.looseObject({ operationId: id, eventId: id, seats: z.array(movedSeat) })

/** Unpaid tickets and their discount, removed from an order because the event was cancelled. */
const cancelledTickets = z.looseObject({
  operationId: id,
  eventId: id,
  lines: z.array(ticketLine),
  discountMinor: amountMinor,
  at: instant,
  by: nameId,
})

/** A completed step on an order. `record` is the number of the audit record that has the details, at the step's terminal. */
const orderStep = z.looseObject({
  operationId: id,
  action: z.string().max(60),
  at: instant,
  by: nameId,
  terminalId: id,
  record: z.number().int().min(1),
  /** The step was recovered after a restore, but its audit record was lost. */
  isRecordLost: z.boolean().optional(),
  /** For a recovery: the receipts whose amounts could not be posted back to their shift. */
  unbooked: z.array(z.string()).optional(),
  /** The step took back admitted tickets. `lastAt` is the latest of their arrivals, by the doors' clocks. */
  tookAdmitted: z
    .looseObject({ approvedBy: nameId, isAlone: z.boolean().optional(), lastAt: instant })
    .optional(),
  shift: shiftMark.optional(),
})
export type OrderStep = z.infer<typeof orderStep>

/** A named amount on an order, such as a voucher discount, a counter fee or an included tax. */
const adjustment = z.looseObject({
  name: z.string().max(80),
  amountMinor,
  code: z.string().max(60).optional(),
  /** For a discount that applies to some events only. */
  eventIds: z.array(id).optional(),
  /** For a tax: its rate, in hundredths of a percent of the net price. */
  basisPoints: z.number().int().min(0).optional(),
  /** For a discount: the price to which it lowers each ticket. */
  setPriceMinor: amountMinor.optional(),
  /** For a tax: whether it is calculated once, on the total. Use `taxesIn` to get the amount. */
  isOfTotal: z.boolean().optional(),
  /** For a fee: the amount charged on each paid ticket. */
  perTicketMinor: amountMinor.optional(),
  /** For a fee: the total for the tickets that list this fee in their own `charges`. */
  isOwn: z.boolean().optional(),
})

/** An imported order's paid tickets and deposit, as they stood until a later file changed them. */
const supersededSale = z.looseObject({
  until: instant,
  /** A ticket that the file kept is stored as its position among the tickets of the next version. */
  lines: z.array(z.union([z.number().int().min(0), ticketLine])),
  depositMinor: amountMinor,
})

/** A sale, from the first attempt onwards. `number` is human-readable (`T03-000123`), and the page generates `orderId`. */
export const order = z.looseObject({
  orderId: id,
  number: z.string().max(40),
  status: orderState,
  terminalId: id,
  seller: nameId,
  sellerName: z.string(),
  /** The API call that created the order. */
  callId: id.optional(),
  /** The API call identified the buyer only by an address, so the caller is not told which customer was matched. */
  isForGuest: z.boolean().optional(),
  /** The shift in which the order was made. Each step records its own shift. */
  shift: shiftMark.optional(),
  buyer: nameId.optional(),
  /** The language of the tickets, if the customer chose one other than the venue's. */
  language: z.string().max(20).optional(),
  startedAt: instant,
  settledAt: instant.optional(),
  /** The terminal that took the money, if different from the one that created the order. */
  settledBy: id.optional(),
  /**
   * A reservation is guaranteed until this time. After that, it is kept until a till needs its places. Invoiced orders
   * never expire.
   */
  reservedUntil: instant.optional(),
  /** The name that the customer gave for collection. It does not refer to a registered customer. */
  customerName: z.string().max(80).optional(),
  customerPhone: z.string().max(40).optional(),
  /** The tickets were not printed at the time of sale, and will be collected later. */
  isForCollection: z.boolean().optional(),
  /** The number of the manual ticket that was written for this order while the system was down. */
  blank: z.number().int().optional(),
  /** The event that the manual ticket is for, since the ticket might not have been assigned a place. */
  blankOf: id.optional(),
  /** The manual ticket as sold, with its place, price and the start time shown on it. */
  blankTicket: ticketLine.optional(),
  /** A cashier's note for other cashiers. */
  note: z.string().max(500).optional(),
  /** For an order on a guest list: the name of the host. May be empty. */
  guestOf: z.string().max(80).optional(),
  /** The number of the reservation from which these tickets were split off. */
  splitFrom: z.string().max(40).optional(),
  /** The order has no tickets but is still listed under its buyer. Such orders are not listed before format version 5. */
  isListedWithoutEvent: z.boolean().optional(),
  /** When the order's customer was erased. Their name remains only on the invoice, for as long as the accounts require it. */
  erasedAt: instant.optional(),
  invoice: invoice.optional(),
  /** Decides which fees apply, also in a later exchange. Stored only with extras, and not for a sale at the counter. */
  channel: channel.optional(),
  /** The number of the certificate that exempts the buyer from added taxes. */
  taxExemption: z.string().max(60).optional(),
  currency,
  lines: z.array(ticketLine),
  /** Goods are included in `totalMinor`. `taxes` holds only the venue's tax on tickets and fees; `taxesIn` gives all taxes. */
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
  /** The new orders that were started to replace the tickets removed by step `lostIn`. For each step, only the last can exist. */
  rebooked: z.array(z.looseObject({ operationId: id, lostIn: id, orderId: id })).optional(),
  /** Where the order's money went. Stored from format version 6; read them with `entriesOf`. */
  entries: z.array(orderEntry).optional(),
  /** The ids of the steps carried out on the order. If a response is lost, they show whether the step succeeded. */
  operations: z.array(id).default([]),
  /** The same steps in order, each with its user, time and terminal, so that the history can be shown without a search. */
  steps: z.array(orderStep).optional(),
  /** For a purchase imported from TickETCD: its original date string, and its position in the buyer's list. */
  imported: z.looseObject({ date: z.string(), n: z.number() }).optional(),
  elsewhere: elsewhere.optional(),
  /** Stored from format version 6, earliest first. Read them with `importedChangesOf`. */
  superseded: z.array(supersededSale).optional(),
  brought: brought.optional(),
})
export type Order = z.infer<typeof order>

/** What the tickets cost before discounts and fees. */
export function ticketsMinor(lines: readonly Pick<TicketLine, 'priceMinor'>[]): number {
  return lines.reduce((sum, line) => sum + line.priceMinor, 0)
}

/** Identifies one step on one order. Every retry of the step uses the same `operationId`. */
export interface StepId {
  orderId: string
  operationId: string
}
