import { amountOf } from '../drawers/figures'
import type { Order } from './order'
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
  const hasFailed = ({ refundId }: StripeRefund) => refunds.some(one => one.reopens?.refundId === refundId)
  return all.filter(refund => refund.amountMinor > 0 && !hasFailed(refund))
}

/** What the order records as refunded to this PaymentIntent. */
export const refundedToMinor = (order: OrderMoney, intentId: string): number =>
  amountOf(stripeRefundsOf(order).filter(refund => refund.intentId === intentId && !refund.isDue))

/** Why Stripe cannot simply be asked to pay this refund, if anything stands in the way. */
export function obstacleTo({ payments }: OrderMoney, { intentId, isInterac }: StripeCharge) {
  const frozen = payments.find(({ stripe }) => stripe?.intentId === intentId)?.frozen
  return frozen?.why ?? (isInterac ? ('needs-card' as const) : undefined)
}
