import { isDeepStrictEqual } from 'node:util'
import type Stripe from 'stripe'
import { id } from '#shared/base/ids'
import { Refusal } from '#shared/contract/refusals'
import type { Order, Payment } from '#shared/orders/order'
import type { FrozenCharge } from '#shared/orders/stripe-charge'
import { stripeRefundsOf } from '#shared/orders/stripe-refunds'
import { sum } from '#shared/orders/worth'
import type { QueuedRefund } from '#shared/payments/payments'
import { fromStripeAmount } from '#shared/stripe/stripe'
import type { Op } from '../../cluster/etcd/model'
import { keyspace } from '../../data/keyspace'
import { locksIn } from '../../data/replica'
import { orderKey } from '../orders'
import { listAll, unlessMissing, venueMarkOf } from '../stripe'
import { raiseOnce, raising, withdrawing } from './alerts'
import { finishOnlinePayment, type Intent, paymentFor, readIntent } from './online-payment'
import { automatic, findOrder, idFor, isRecovering, type PaymentParts } from './parts'
import { hasFailed, makeDueAgain, recordRefund, sendRefund, unqueuedRefunds } from './refunds'

/*
 * Every PaymentIntent's metadata names its `venue` and `order`. One made on Stripe's page also names its `request`, and
 * one made for a reader names its `payment`.
 */

/**
 * Makes Stripe and the venue's orders agree about one PaymentIntent. It is idempotent and reads everything afresh, so
 * events, links and the refund queue only have to say which PaymentIntent to look at.
 * @throws Refusal `STRIPE_FAILED`, or `EDITED_MEANWHILE` if the order is not ready yet
 */
export const reconcile = (parts: PaymentParts, intentId: string): Promise<void> =>
  parts.inTurn(intentId, async () => void (await compare(parts, await readIntent(parts, intentId), false)))

/** Sends a queued refund, unless Stripe has it already, its approval has lapsed, or the payment is frozen. */
export const completeRefund = (parts: PaymentParts, queued: QueuedRefund): Promise<void> =>
  parts.inTurn(queued.intentId, async () => {
    const { orderId, refundId, intentId } = queued
    requireReady(parts, orderId)
    const intent = await readIntent(parts, intentId).catch(unlessMissing)
    const found = intent && (await compare(parts, intent, true))
    const isSent = found?.refunds.some(
      ({ metadata }) => metadata?.order === orderId && metadata.refund === refundId,
    )
    const order = await findOrder(parts, orderId)
    const isOwed = order && stripeRefundsOf(order).some(one => one.refundId === refundId && !one.isDue)
    if (isSent && isOwed) return
    const obstacle = !isOwed || !found ? 'resource_missing' : found.frozen?.why
    if (obstacle || queued.waitsFor === 'approval')
      await makeDueAgain(parts, queued, obstacle ?? 'approval_required')
    else if (await parts.connection.get(keyspace.queuedRefund.key(orderId, refundId)))
      await sendRefund(parts, queued)
  })

/** Nothing is captured or refunded while a restore may have left the order out of date. */
export function requireReady({ replica }: PaymentParts, orderId: string): void {
  if (isRecovering(replica) || locksIn(replica.state).has(orderKey(orderId)))
    throw new Refusal('EDITED_MEANWHILE', { what: orderId })
}

async function compare(parts: PaymentParts, given: Intent, isRefunding: boolean) {
  const { venue, request, order: orderId = '' } = given.metadata
  if (!id.safeParse(orderId).success) return undefined
  requireReady(parts, orderId)
  const known = await findOrder(parts, orderId)
  if (!known && venue !== venueMarkOf(parts.replica.state)) return undefined
  const { intent, order } = request
    ? await finishOnlinePayment(parts, given, known)
    : { intent: given, order: await linkReaderPayment(parts, given, known) }
  const payment = paymentFor(order, intent.id)
  const isRecorded = payment !== undefined && payment.status !== 'declined'
  const alert = { intentId: intent.id, orderId, number: order?.number ?? '', ...fromStripeAmount(intent) }
  if (intent.status === 'canceled' && isRecorded) await raiseOnce(parts, { ...alert, kind: 'not-received' })
  const charge = intent.latest_charge
  if (intent.status !== 'succeeded' || !charge) return undefined
  if (!order || !isRecorded) {
    if (charge.refunded)
      await parts.connection.txn({ compare: [], success: [withdrawing(intent.id, 'no-order')] })
    else await raiseOnce(parts, { ...alert, kind: 'no-order' })
    return undefined
  }
  const hasRefunds = isRefunding || charge.amount_refunded > 0 || stripeRefundsOf(order).length > 0
  // A refund that is recorded on another order, and has failed, shows in none of these.
  const mayHaveRefunds = hasRefunds || payment.frozen !== undefined || order.rebooked !== undefined
  const isShort = intent.amount_received < intent.amount
  return mayHaveRefunds || charge.disputed || isShort
    ? compareRefunds(parts, intent, order, payment)
    : undefined
}

/** A reader's payment is recorded by its own till. If a supervisor confirmed it instead, it lacks its PaymentIntent. */
async function linkReaderPayment(parts: PaymentParts, intent: Intent, order: Order | undefined) {
  const payment = order?.payments.find(({ paymentId }) => paymentId === intent.metadata.payment)
  if (!order || !payment || intent.status !== 'succeeded' || paymentFor(order, intent.id)) return order
  if (payment.status === 'pending') throw new Refusal('EDITED_MEANWHILE', { what: order.number })
  const isSame = payment.method === 'card' && payment.amountMinor === fromStripeAmount(intent).amountMinor
  if (payment.stripe || payment.status === 'declined' || !isSame) return order
  const isInterac = intent.latest_charge?.payment_method_details?.type === 'interac_present' || undefined
  const facts = {
    paymentId: payment.paymentId,
    reference: intent.id,
    stripe: { intentId: intent.id, isInterac },
  }
  return note(parts, order, facts, [])
}

/** A state that Stripe adds later counts as open. A `prevented` dispute was either blocked or settled with a refund. */
function outcomeOf({ status, payment_method_details: details }: Stripe.Dispute): 'won' | 'lost' | 'open' {
  if (status === 'prevented') return details?.card?.case_type === 'block' ? 'won' : 'lost'
  if (status === 'won' || status === 'warning_closed') return 'won'
  return status === 'lost' ? 'lost' : 'open'
}

/** Records the refunds that the tills sent, and freezes the payment if money has left in any other way. */
async function compareRefunds(parts: PaymentParts, intent: Intent, order: Order, payment: Payment) {
  const of = { payment_intent: intent.id, limit: 100 }
  // The queue is read first, so that a refund which leaves it meanwhile is in Stripe's list.
  const unqueued = payment.frozen ? await unqueuedRefunds(parts, order, intent.id) : []
  const refunds = await listAll(parts.stripe.call, api => api.refunds.list(of))
  const disputes = intent.latest_charge?.disputed
    ? await listAll(parts.stripe.call, api => api.disputes.list(of))
    : []
  const own: Stripe.Refund[] = []
  // If someone captures only a part in the dashboard, the rest goes back to the card without a refund.
  const uncaptured = { amount: intent.amount - intent.amount_received, currency: intent.currency }
  const outside = uncaptured.amount > 0 ? [uncaptured] : []
  for (const refund of refunds) {
    const recordedOn = await recordRefund(parts, intent.id, refund)
    if (hasFailed(refund)) continue
    if (!recordedOn) outside.push(refund)
    else if (recordedOn.orderId === order.orderId) own.push(refund)
  }
  const minor = (all: readonly { amount: number; currency: string }[]) =>
    sum(all.map(one => fromStripeAmount(one).amountMinor))
  const open = disputes.find(dispute => outcomeOf(dispute) === 'open')
  const lost = disputes.filter(dispute => outcomeOf(dispute) === 'lost')
  // A refund that was never sent records money that went back in another way, and that can fail too.
  let uncoveredMinor = -minor([...outside, ...lost])
  for (const refund of unqueued.filter(
    one => !refunds.some(({ metadata }) => metadata?.refund === one.refundId),
  )) {
    uncoveredMinor += refund.amountMinor
    if (uncoveredMinor > 0) await makeDueAgain(parts, { ...refund, orderId: order.orderId }, undefined)
  }
  const why = open || lost.length > 0 ? 'disputed' : outside.length > 0 ? 'refunded' : undefined
  const dueBy = open?.evidence_details.due_by
  const frozen: FrozenCharge | undefined = why && {
    why,
    returnedMinor: minor([...own, ...outside, ...lost]),
    ...(dueBy && { respondBy: new Date(dueBy * 1_000).toISOString() }),
  }
  if (!isDeepStrictEqual(frozen, payment.frozen)) {
    const { orderId, number, currency } = order
    const amountMinor = minor(why === 'disputed' ? (open ? [open] : lost) : outside)
    const alert = {
      intentId: intent.id,
      orderId,
      number,
      currency,
      amountMinor,
      respondBy: frozen?.respondBy,
    }
    const ended =
      payment.frozen && payment.frozen.why !== why ? [withdrawing(intent.id, payment.frozen.why)] : []
    const raised = why ? [raising(parts, { ...alert, kind: why })] : []
    await note(parts, order, { paymentId: payment.paymentId, frozen }, [...ended, ...raised])
  }
  return { refunds, frozen }
}

type Facts = Pick<Payment, 'paymentId' | 'stripe' | 'reference' | 'frozen'>

async function note(
  parts: PaymentParts,
  { orderId, operations }: Order,
  facts: Facts,
  also: Op[],
): Promise<Order> {
  const operationId = idFor(orderId, operations.length, JSON.stringify(facts))
  return (await parts.steps()).notePayment(automatic(parts), { orderId, operationId, facts, also })
}
