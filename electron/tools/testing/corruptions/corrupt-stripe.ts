import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { type Business, edited } from './business'
import { adultMinor, type NamedCorruption, orderIdOf } from './corruption'

const at = '2026-10-01T10:00:00.000Z'
const stripe = { intentId: 'pi_1' }
const byStripe = { 'payments.0.method': 'card', 'payments.0.stripe': stripe }

/** A charge of the seat's price that bought nothing. */
const stray = (status: string) => ({
  'payments.1': { paymentId: 'stray', method: 'card', amountMinor: adultMinor, status, stripe, at },
})

function queued(b: Business, amountMinor: number) {
  const orderId = orderIdOf(b.last)
  const key = keyspace.queuedRefund.key(orderId, 'stray')
  const refund = { ...stripe, orderId, refundId: 'stray', amountMinor, at }
  const value = keyspace.queuedRefund.encode({ ...refund, number: '', currency: 'EUR', terminalId: 'T01' })
  return { op: put(key, value), found: [`queued-refund ${key} ${b.last}`] }
}

/** Stripe payments and refunds that contradict each other. */
export const corruptStripe: NamedCorruption[] = [
  [
    'a Stripe payment that pays for two orders',
    b => ({
      plant: [edited(b, b.stood, byStripe), edited(b, b.last, byStripe)],
      found: [`stripe-payment ${[b.stood, b.last].sort().join(' ')}`],
    }),
  ],
  [
    'a refund to a Stripe payment of a smaller amount',
    b => {
      const refund = { refundId: 'r', operationId: 'o', method: 'card', status: 'due', lines: [], by: 'mira' }
      const refunds = [{ ...refund, stripe, amountMinor: adultMinor + 1, at }]
      return {
        plant: [edited(b, b.last, byStripe), edited(b, b.seated, { refunds })],
        found: [`stripe-refunds ${b.seated} ${b.last}`, `order-paid ${b.seated}`],
      }
    },
  ],
  ...(
    [
      ['that its order lacks', undefined, adultMinor],
      ['that is still due', 'refund-due', adultMinor],
      ['of a different amount', 'refunded', adultMinor - 1],
    ] as const
  ).map(
    ([what, status, amountMinor]): NamedCorruption => [
      `a queued refund ${what}`,
      b => {
        const { op, found } = queued(b, amountMinor)
        return { plant: [op, edited(b, b.last, status ? stray(status) : byStripe)], found }
      },
    ],
  ),
]
