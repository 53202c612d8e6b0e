import type Stripe from 'stripe'
import { isRefusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import { stripeRefundsOf } from '#shared/orders/stripe-refunds'
import type { QueuedRefund } from '#shared/payments/payments'
import { toStripeAmount } from '#shared/stripe/stripe'
import { allUnder } from '../../cluster/etcd/all-under'
import { put, remove, unchanged } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import { surelyPassedMs } from '../../terminal/trusted-date'
import { isRejected, venueMarkOf } from '../stripe'
import { raising } from './alerts'
import { automatic, findOrder, idFor, type PaymentParts } from './parts'

const { queuedRefund } = keyspace
type OwnRefund = Pick<QueuedRefund, 'orderId' | 'refundId' | 'intentId' | 'amountMinor'>

export const hasFailed = ({ status }: Stripe.Refund): boolean => status === 'failed' || status === 'canceled'

/**
 * Brings an order and the queue up to date with one of Stripe's refunds.
 * @returns the order that records the refund, or undefined if none does
 */
export async function recordRefund(
  parts: PaymentParts,
  intentId: string,
  refund: Stripe.Refund,
): Promise<Order | undefined> {
  const order = await findOrder(parts, refund.metadata?.order)
  const own =
    order &&
    stripeRefundsOf(order).find(one => one.refundId === refund.metadata?.refund && one.intentId === intentId)
  if (!own) return undefined
  const { orderId } = order
  const { refundId } = own
  if (hasFailed(refund)) {
    if (!own.isDue) await makeDueAgain(parts, { ...own, orderId }, refund.failure_reason)
    return order
  }
  // An Interac refund whose till stopped, or a refund whose step was lost in a restore.
  if (own.isDue)
    await (await parts.steps())
      .refundedByStripe(automatic(parts), { orderId, operationId: idFor(refund.id), refundId })
      .catch(unlessDoneAlready)
  const waitsFor = refund.pending_reason === 'insufficient_funds' ? 'funds' : 'stripe'
  await updateQueue(parts, { orderId, refundId }, refund.status === 'succeeded' ? undefined : { waitsFor })
  return order
}

/** Changes a refund's entry in the queue if it is still there. Without a `change`, the entry is removed. */
async function updateQueue(
  { connection }: PaymentParts,
  { orderId, refundId }: Pick<QueuedRefund, 'orderId' | 'refundId'>,
  change: { waitsFor: QueuedRefund['waitsFor']; at?: string } | undefined,
): Promise<void> {
  const kv = await connection.get(queuedRefund.key(orderId, refundId))
  if (!kv) return
  const write = change
    ? put(kv.key, queuedRefund.encode({ ...queuedRefund.edit(kv), ...change }))
    : remove(kv.key)
  await connection.txn({ compare: [unchanged(kv.key, kv.modRevision)], success: [write] })
}

/** Stripe carries a refund out by itself if it is approved within 14 days. */
const approvalLapsesMs = 15 * 86_400_000

/** Whether a till has to act on a queued refund. Stripe's events report what becomes of the others. */
export const needsAction = (parts: PaymentParts, { waitsFor, at }: QueuedRefund): boolean =>
  waitsFor === 'approval' ? surelyPassedMs(parts) > Date.parse(at) + approvalLapsesMs : !waitsFor

/**
 * Sends a refund that Stripe does not have yet. Its idempotency key never changes, so two tills that send it at once make
 * one refund. After status 500, Stripe repeats that error for up to a day, and the refund stays queued until then.
 */
export async function sendRefund(parts: PaymentParts, queued: QueuedRefund): Promise<void> {
  const { orderId, refundId, intentId, amountMinor, currency } = queued
  const wanted = {
    payment_intent: intentId,
    amount: toStripeAmount(amountMinor, currency).amount,
    metadata: { venue: venueMarkOf(parts.replica.state), order: orderId, refund: refundId },
  }
  try {
    const idempotencyKey = idFor(orderId, refundId)
    await recordRefund(
      parts,
      intentId,
      await parts.stripe.call(api => api.refunds.create(wanted, { idempotencyKey })),
    )
  } catch (error) {
    if (!isRejected(error)) throw error
    const { code, message } = error.data
    if (code !== 'approval_required') await makeDueAgain(parts, queued, code ?? message)
    else await updateQueue(parts, queued, { waitsFor: 'approval', at: instantOf(parts.clock) })
  }
}

/** The refunds to a PaymentIntent that the order records as paid, and that no till is going to send. */
export async function unqueuedRefunds({ connection }: PaymentParts, order: Order, intentId: string) {
  const queued = await allUnder(connection, queuedRefund.prefix(order.orderId))
  const isQueued = (refundId: string) => queued.some(kv => queuedRefund.read(kv).refundId === refundId)
  return stripeRefundsOf(order).filter(
    one => one.intentId === intentId && !one.isDue && !isQueued(one.refundId),
  )
}

/** Takes a refund off the queue, makes it due again and tells a manager, in one transaction. */
export async function makeDueAgain(
  parts: PaymentParts,
  refund: OwnRefund,
  reason: string | undefined,
): Promise<void> {
  const { orderId, refundId, intentId, amountMinor } = refund
  const dequeue = remove(queuedRefund.key(orderId, refundId))
  const order = await findOrder(parts, orderId)
  if (order) {
    const { number, currency } = order
    const alert = raising(parts, {
      kind: 'refund-failed',
      intentId,
      orderId,
      number,
      amountMinor,
      currency,
      reason,
    })
    const step = {
      orderId,
      operationId: idFor(orderId, refundId, 'failed'),
      refundId,
      also: [dequeue, alert],
    }
    await (await parts.steps()).refundFailed(automatic(parts), step).catch(unlessDoneAlready)
  }
  // A restore can bring back the queue's entry for a refund that has already been made due again.
  await parts.connection.txn({ compare: [], success: [dequeue] })
}

function unlessDoneAlready(error: unknown): void {
  if (!isRefusal(error, 'ORDER_IS')) throw error
}
