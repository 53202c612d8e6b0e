import type { Order } from '#shared/orders/order'
import { keyspace } from '../../../data/keyspace'
import type { Facts } from './facts'
import { type NamedNote, noteOf } from './notes'

export const stripeNotes: NamedNote[] = [
  noteOf(keyspace.queuedRefund, ({ key, value: { orderId, refundId, intentId, amountMinor } }, { facts }) => {
    facts.queuedRefunds.push({ key, orderKey: keyspace.order.key(orderId), refundId, intentId, amountMinor })
  }),
]

/** Collects what an order has taken from each PaymentIntent, and what it has refunded or owes to it. */
export function noteIntents(key: string, { payments, refunds }: Order, { intents }: Facts): void {
  function intentOf({ intentId }: { intentId: string }) {
    const intent = intents.get(intentId) ?? { payments: [], refunds: [] }
    intents.set(intentId, intent)
    return intent
  }
  const failed = new Set(refunds.map(({ reopens }) => reopens?.refundId))
  const refundOf = (refundId: string, amountMinor: number, isPaid: boolean) => ({
    key,
    refundId,
    amountMinor,
    isPaid,
    hasFailed: failed.has(refundId),
  })
  for (const { stripe, status, paymentId, amountMinor } of payments) {
    if (!stripe || status === 'declined') continue
    intentOf(stripe).payments.push({ key, amountMinor })
    if (status === 'refund-due' || status === 'refunded')
      intentOf(stripe).refunds.push(refundOf(paymentId, amountMinor, status === 'refunded'))
  }
  for (const { stripe, method, status, refundId, amountMinor } of refunds)
    if (stripe && method === 'card')
      intentOf(stripe).refunds.push(refundOf(refundId, amountMinor, status !== 'due'))
}
