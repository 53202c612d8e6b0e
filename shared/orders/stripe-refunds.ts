import { amountOf } from '../drawers/figures'
import type { Order, Payment, Refund } from './order'
import type { StripeCharge } from './stripe-charge'

/** Money that goes back to a Stripe payment: a refund, or the whole of a charge that bought nothing. */
export interface StripeRefund extends StripeCharge {
  /** For a charge that bought nothing, the payment's id. */
  refundId: string
  amountMinor: number
  isDue: boolean
}

type OrderMoney = Pick<Order, 'payments' | 'refunds'>

/** An order's refunds to Stripe payments. A refund that failed is left out, because a new refund due replaces it. */
export function stripeRefundsOf({ payments, refunds }: OrderMoney): StripeRefund[] {
  const all = [
    ...refunds.flatMap(({ stripe, method, refundId, amountMinor, status }) =>
      stripe && method === 'card' ? { ...stripe, refundId, amountMinor, isDue: status === 'due' } : [],
    ),
    ...payments.flatMap(({ stripe, paymentId: refundId, amountMinor, status }) =>
      stripe && (status === 'refund-due' || status === 'refunded')
        ? { ...stripe, refundId, amountMinor, isDue: status === 'refund-due' }
        : [],
    ),
  ]
  return all.filter(refund => refund.amountMinor > 0 && !hasFailed({ payments, refunds }, refund))
}

/** Whether Stripe failed to pay this refund, which the order records as paid. */
export const hasFailed = (order: OrderMoney, { refundId }: { refundId: string }): boolean =>
  order.refunds.some(later => later.reopens?.refundId === refundId && replacesFailed(order, later))

type Money = Pick<Payment, 'method' | 'stripe' | 'isCreditTakenBack'>

/** Whether this payment only records the return of a card refund that failed. */
export const isFailedRefund = ({ method, isCreditTakenBack }: Money): boolean =>
  method === 'card' && isCreditTakenBack === true

/** Whether this refund became due because an earlier one failed. */
export const replacesFailed = ({ payments }: Pick<Order, 'payments'>, { operationId }: Refund): boolean =>
  payments.some(payment => isFailedRefund(payment) && payment.takenIn === operationId)

/** Whether Stripe moves this payment or refund, so that it is in no card terminal's total. */
export const isThroughStripe = (money: Money): boolean =>
  isFailedRefund(money) || (money.method === 'card' && money.stripe !== undefined)

/** What the order records as refunded to this PaymentIntent. */
export const refundedToMinor = (order: OrderMoney, intentId: string): number =>
  amountOf(stripeRefundsOf(order).filter(refund => refund.intentId === intentId && !refund.isDue))

/** Why Stripe cannot simply be asked to pay this refund, if anything stands in the way. */
export function obstacleTo({ payments }: OrderMoney, { intentId, isInterac }: StripeCharge) {
  const frozen = payments.find(({ stripe }) => stripe?.intentId === intentId)?.frozen
  return frozen?.why ?? (isInterac ? ('needs-card' as const) : undefined)
}

/** Whether this refund due can be sent through Stripe as it is. */
export const isReadyForStripe = (order: OrderMoney, { stripe }: Pick<Refund, 'stripe'>): boolean =>
  stripe !== undefined && !obstacleTo(order, stripe)

/** The refunds due that need the card at a reader. */
export const dueAtReader = (order: OrderMoney): StripeRefund[] =>
  stripeRefundsOf(order).filter(refund => refund.isDue && obstacleTo(order, refund) === 'needs-card')
