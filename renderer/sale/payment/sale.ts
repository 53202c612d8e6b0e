import { z } from 'zod'
import { id } from '#shared/base/ids'
import { amountMinor, currency } from '#shared/base/money'
import { hasPrintedGift } from '#shared/codes/goods'
import { instant } from '#shared/events/event'
import { depositedMinor } from '#shared/orders/deposits'
import type { Payment, Refund } from '#shared/orders/order'
import { type Order, paymentMethod } from '#shared/orders/order'
import { beganUnpaid } from '#shared/orders/order-rules'
import { sum } from '#shared/orders/worth'
import { handedMinor, movedMinor, roundingIn } from '#shared/selling/cash'
import type { SaleReceipt } from '#shared/selling/contract'
import { timeZoneNow } from '../../stores/terminal'
import { performanceName } from '../../ui/dates'
import { billOfOrder, labelOf } from '../rules/bill'
import { placeId } from '../rules/places'
import type { DevicePayment, DeviceResolution } from './device-payment'

/** How a customer pays for places, or keeps them without paying yet. */
export const way = z.enum(['cash', 'card', 'split', 'gift', 'own', 'reserve', 'invoice'])

/** A payment attempt, with the data needed to report its outcome even after a reload. `basketId` is absent if nothing was held. */
export const attempt = z.object({
  orderId: id,
  basketId: id.optional(),
  way: way.default('cash'),
  totalMinor: amountMinor,
  /** The cash that was handed over. */
  tenderedMinor: amountMinor,
  currency,
  ticketCount: z.number(),
  /** A short description of what was sold. */
  label: z.string(),
  places: z.array(placeId),
  /** Epoch milliseconds. */
  sentAt: z.number(),
})
export type PaymentAttempt = z.infer<typeof attempt>

/**
 * The till's payment state.
 * - `paying`, `checking`: the outcome is not known yet.
 * - `not-sold`: the sale definitely failed. This state lasts until the cashier has returned the money.
 * - `device`: the order is waiting for the card device's result.
 * - `settling`: the device's result is being written to the order.
 */
export type CurrentSale =
  | { step: 'open' }
  | { step: 'paying'; attempt: PaymentAttempt }
  | { step: 'checking'; attempt: PaymentAttempt }
  | { step: 'not-sold'; attempt: PaymentAttempt }
  /** An exchange is being paid, sent or checked. The till is locked until it ends. */
  | { step: 'exchanging' }
  | { step: 'device'; payment: DevicePayment; is: DeviceStatus }
  | { step: 'settling'; payment: DevicePayment; word: DeviceResolution }

/** `unanswered`: the result is unknown, so the cashier must read it off the device and enter it. */
export type DeviceStatus = 'asking' | 'declined' | 'unanswered'

export type SaleEvent =
  | { on: 'pay'; attempt: PaymentAttempt }
  | { on: 'sold' }
  | { on: 'refused' }
  | { on: 'answer-lost' }
  | { on: 'surely-not-sold' }
  | { on: 'money-returned' }
  | { on: 'at-device'; payment: DevicePayment; is: DeviceStatus }
  | { on: 'device-said'; is: DeviceStatus }
  | { on: 'word'; word: DeviceResolution }
  | { on: 'word-not-taken'; is: DeviceStatus }
  | { on: 'settled' }
  | { on: 'next-card'; payment: DevicePayment; is: DeviceStatus }
  | { on: 'asked-later' }

export const openSale: CurrentSale = { step: 'open' }

/** Returns the next state, or the same object if the event does not apply (for example, a second click on Pay). */
export function advance(sale: CurrentSale, event: SaleEvent): CurrentSale {
  switch (event.on) {
    case 'pay':
      return sale.step === 'open' ? { step: 'paying', attempt: event.attempt } : sale
    case 'sold':
      return sale.step === 'paying' || sale.step === 'checking' ? openSale : sale
    case 'refused':
      return sale.step === 'paying' ? openSale : sale
    case 'answer-lost':
      return sale.step === 'paying' ? { step: 'checking', attempt: sale.attempt } : sale
    case 'surely-not-sold':
      return sale.step === 'paying' || sale.step === 'checking'
        ? { step: 'not-sold', attempt: sale.attempt }
        : sale
    case 'money-returned':
      return sale.step === 'not-sold' ? openSale : sale
    case 'at-device':
      return sale.step === 'settling' || sale.step === 'not-sold'
        ? sale
        : { step: 'device', payment: event.payment, is: event.is }
    case 'device-said':
      return sale.step === 'device' ? { ...sale, is: event.is } : sale
    case 'word':
      return sale.step === 'device' ? { step: 'settling', payment: sale.payment, word: event.word } : sale
    case 'word-not-taken':
      return sale.step === 'settling' ? { step: 'device', payment: sale.payment, is: event.is } : sale
    case 'settled':
      return sale.step === 'settling' ? openSale : sale
    case 'next-card':
      return sale.step === 'settling' ? { step: 'device', payment: event.payment, is: event.is } : sale
    case 'asked-later':
      return sale.step === 'device' ? openSale : sale
  }
}

/** A refund amount and its method. */
export const moneyBack = z.object({ method: paymentMethod, amountMinor })
export type PendingRefund = z.infer<typeof moneyBack>

/** The refunds for these parts. All cash is combined into one amount, while each card or voucher is listed separately. */
export function handedBack(parts: readonly (Payment | Refund)[]): PendingRefund[] {
  const back: PendingRefund[] = []
  for (const part of parts) {
    const cash = part.method === 'cash' && back.find(({ method }) => method === 'cash')
    if (cash) cash.amountMinor += movedMinor(part)
    else if (part.amountMinor > 0) back.push({ method: part.method, amountMinor: movedMinor(part) })
  }
  return back
}

/** The on-screen summary of the last sale, taken from its order in the cluster. */
export const lastSale = z.object({
  orderId: id,
  number: z.string(),
  currency,
  totalMinor: amountMinor,
  tenderedMinor: amountMinor,
  changeMinor: amountMinor,
  /** The amount paid in cash, and the cash handed over for it. */
  cash: z.object({ dueMinor: amountMinor, givenMinor: amountMinor }).optional(),
  /** The payment methods used, excluding deposits. */
  methods: z.array(paymentMethod).default([]),
  /** The response was lost, and a later check confirmed that the sale succeeded. */
  checked: z.boolean(),
  /** The time of the sale. Set only if the sale was made before the terminal restarted. */
  earlierAt: z.string().optional(),
  as: z.enum(['cash', 'paid', 'reserved', 'invoice']).default('cash'),
  /** A reservation's expiry, or an invoice's due date. */
  until: instant.optional(),
  invoice: z.string().optional(),
  /** The amount paid in advance, which is not included in `totalMinor`. */
  depositMinor: amountMinor.optional(),
  /** The payment was for a reservation or an invoice. */
  isPickUp: z.boolean().optional(),
  isForCollection: z.boolean().optional(),
  /** The sale has no tickets or gift card to print. */
  hasOnlyReceipt: z.boolean().optional(),
  /** A short description of the tickets, and the money that an undo would return. */
  about: z.string().default(''),
  back: z.array(moneyBack).default([]),
})
export type LastSale = z.infer<typeof lastSale>

/** Invoices, deposits and collections are reversed on the order's page, because an undo would revert more than the last step. */
export const canBeUndone = ({ as, depositMinor, isPickUp }: LastSale): boolean =>
  as !== 'invoice' && !depositMinor && !isPickUp

/** The cash that a customer handed over for a sale, without earlier deposits. */
export const cashPaymentsOf = ({ payments }: Pick<Order, 'payments'>): Payment[] =>
  payments.filter(
    payment =>
      payment.method === 'cash' &&
      payment.status === 'captured' &&
      !payment.isDeposit &&
      payment.amountMinor > 0,
  )

/** Summarizes a receipt for the screen. */
export function lastSaleOf({ order, changeMinor }: SaleReceipt, checked: boolean): LastSale {
  const { orderId, number, currency } = order
  // Count only captured payments, which excludes a card payment requested for an exchange.
  const payments = order.payments.filter(({ status }) => status === 'captured')
  const depositMinor = depositedMinor(order)
  // Deposits were paid earlier, so the amounts cover only the balance.
  const rest = payments.filter(({ isDeposit }) => !isDeposit)
  const totalMinor = order.totalMinor - depositMinor + roundingIn({ ...order, payments: rest })
  const tenderedMinor = rest.reduce((sum, paid) => sum + handedMinor(paid), 0)
  const cash = cashPaymentsOf(order)
  const known = {
    orderId,
    number,
    currency,
    totalMinor,
    methods: [...new Set(rest.map(({ method }) => method))],
    ...(cash.length > 0 && {
      cash: { dueMinor: sum(cash.map(movedMinor)), givenMinor: sum(cash.map(handedMinor)) },
    }),
    tenderedMinor,
    changeMinor,
    checked,
    ...(depositMinor > 0 && { depositMinor }),
    ...(order.lines.length === 0 && !hasPrintedGift(order) && { hasOnlyReceipt: true }),
    ...(order.isForCollection && { isForCollection: true }),
    about: aboutOf(order),
    back: handedBack(payments.map(paid => ({ ...paid, method: paid.refundTo ?? paid.method }))),
  }
  if (order.status === 'reserved')
    return order.invoice
      ? { ...known, as: 'invoice', until: order.invoice.dueAt, invoice: order.invoice.number }
      : { ...known, as: 'reserved', until: order.reservedUntil }
  return {
    ...known,
    ...(beganUnpaid(order) && { isPickUp: true }),
    as: rest.every(({ method }) => method === 'cash') ? 'cash' : 'paid',
  }
}

/** `Row E, seats 12–13 · The Salt Road, Fri 20 Nov 19:30` */
function aboutOf(order: Order): string {
  const bill = billOfOrder(order)
  const [event, ...others] = bill.groups
  return [labelOf(bill), others.length === 0 && event && performanceName(event, timeZoneNow())]
    .filter(Boolean)
    .join(' · ')
}

/** The change due from the cash paid for the sale or, if the order is unpaid, for its latest deposit. */
export function changeMinorOf(order: Order): number {
  const latest = order.status === 'reserved' && order.payments.findLast(payment => payment.takenIn)?.takenIn
  return order.payments
    .filter(payment => (latest ? payment.takenIn === latest : !payment.isDeposit))
    .reduce(
      (sum, { method, status, amountMinor: paidMinor, tenderedMinor = paidMinor }) =>
        method === 'cash' && status !== 'declined' ? sum + tenderedMinor - paidMinor : sum,
      0,
    )
}
