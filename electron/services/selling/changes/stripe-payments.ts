import { isCalledOff } from '#shared/cancelling/called-off'
import { Refusal } from '#shared/contract/refusals'
import { amountOf } from '#shared/drawers/figures'
import { owedIn } from '#shared/orders/gift-credit'
import type { Order, Payment, Refund } from '#shared/orders/order'
import { obstacleTo, refundedToMinor, stripeRefundsOf } from '#shared/orders/stripe-refunds'
import { sum } from '#shared/orders/worth'
import type { Op } from '../../../cluster/etcd/model'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import type { Seller } from '../seller'
import { asPaid } from './refunds'
import type { PlanStep, StepNumbers, StepPlan } from './step-plan'
import { paymentsOf } from './tenders'

/* What steps do with payments that were taken through Stripe. Nothing here contacts Stripe. */

/**
 * The writes that queue the refunds that a step has recorded as paid to Stripe payments. They are part of the step's
 * transaction, so a recorded refund is always sent.
 * @throws Refusal `CANNOT_REFUND_CARD` if the step would pay out money that Stripe has already returned or is holding, or
 * refund an Interac card in its absence
 */
export function queuedRefunds(before: Order, after: Order, from: { terminalId: string; at: string }): Op[] {
  const paidBefore = new Set(stripeRefundsOf(before).flatMap(one => (one.isDue ? [] : one.refundId)))
  const paid = stripeRefundsOf(after).filter(one => !one.isDue && !paidBefore.has(one.refundId))
  const { orderId, number, currency } = after
  for (const { paymentId, stripe, frozen } of after.payments) {
    if (!stripe || !frozen) continue
    const spent = (after.entries ?? [])
      .slice(before.entries?.length)
      .filter(({ from, to }) => to === 'refunded' || (from === 'due' && to === 'credit'))
    const spentMinor = sum(spent.map(({ funding }) => funding[paymentId] ?? 0))
    const toCardMinor = amountOf(paid.filter(({ intentId }) => intentId === stripe.intentId))
    const leftMinor = Math.max(0, frozen.returnedMinor - refundedToMinor(before, stripe.intentId))
    if (spentMinor > toCardMinor || toCardMinor > leftMinor)
      throw new Refusal('CANNOT_REFUND_CARD', { why: frozen.why, leftMinor, currency })
  }
  return paid.flatMap(refund => {
    const why = obstacleTo(after, refund)
    if (why === 'needs-card') throw new Refusal('CANNOT_REFUND_CARD', { why, leftMinor: 0, currency })
    // A frozen payment's refund only records what Stripe has already returned.
    if (why) return []
    const { refundId, intentId, amountMinor } = refund
    const queued = { orderId, number, currency, refundId, intentId, amountMinor, ...from }
    return put(keyspace.queuedRefund.key(orderId, refundId), keyspace.queuedRefund.encode(queued))
  })
}

/** Records these refunds due as paid. @throws Refusal `ORDER_IS` if there are none */
function paying(by: Seller, order: Order, refundIds: readonly string[], numbers: StepNumbers): StepPlan {
  const due = stripeRefundsOf(order).filter(({ isDue, refundId }) => isDue && refundIds.includes(refundId))
  if (due.length === 0) throw new Refusal('ORDER_IS', { number: order.number, status: order.status })
  // A step numbers its payments and its refunds separately, so an id alone may match one of each.
  const isMeant = (id: string) => due.some(({ refundId }) => refundId === id)
  return {
    order: {
      ...order,
      payments: order.payments.map(one =>
        one.status === 'refund-due' && isMeant(one.paymentId) ? { ...one, status: 'refunded' } : one,
      ),
      refunds: order.refunds.map(one =>
        one.status === 'due' && isMeant(one.refundId) ? asPaid(one, by, numbers) : one,
      ),
    },
    action: 'paid-back',
    detail: { amountMinor: amountOf(due), currency: order.currency },
  }
}

/** Records a refund due that Stripe has already made, such as an Interac refund at a reader. */
export const refundedByStripePlan =
  (by: Seller, { refundId }: { refundId: string }): PlanStep =>
  (order, numbers) => ({ ...paying(by, order, [refundId], numbers), isRefundMade: true })

/** Pays what is due to Stripe payments for a cancelled or postponed performance. @param lostIn the steps that made it due */
export const refundThroughStripePlan =
  (by: Seller, lostIn: (order: Order) => readonly string[]): PlanStep =>
  (order, numbers) => {
    const steps = lostIn(order)
    const isMeant = (refund: Refund) =>
      refund.stripe &&
      !obstacleTo(order, refund.stripe) &&
      isCalledOff(order, refund) &&
      steps.includes(owedIn(refund))
    const refundIds = order.refunds.filter(isMeant).map(({ refundId }) => refundId)
    return { ...paying(by, order, refundIds, numbers), isUnattended: true }
  }

/**
 * Makes a refund due again after Stripe has failed to pay it. The money's return is recorded as a payment, so that the
 * day of the refund keeps its figures.
 * @throws Refusal `ORDER_IS` unless the order records the refund as paid
 */
export const refundFailedPlan =
  (by: Seller, { refundId }: { refundId: string }): PlanStep =>
  (order, { operationId, at, receipt }) => {
    const failed = stripeRefundsOf(order).find(one => one.refundId === refundId && !one.isDue)
    const payout = order.entries?.find(({ refund, to }) => refund === refundId && to === 'refunded')
    if (!failed || !payout) throw new Refusal('ORDER_IS', { number: order.number, status: order.status })
    const { amountMinor, intentId, isInterac } = failed
    const first = order.refunds.find(refund => refund.refundId === refundId)
    const [paymentId = refundId] = Object.keys(payout.funding)
    const returned = paymentsOf([{ method: 'card', amountMinor }], operationId, {
      status: 'captured',
      receipt: receipt(),
      at,
    }).map(payment => ({ ...payment, isDeposit: true, isCreditTakenBack: true, takenIn: operationId }))
    const due: Refund = {
      refundId: `${operationId}.due`,
      operationId,
      method: 'card',
      stripe: { intentId, isInterac },
      amountMinor,
      lines: [],
      status: 'due',
      isDeposit: true,
      reopens: { refundId, paymentId, owedIn: first ? owedIn(first) : operationId },
      postponedEventId: first?.postponedEventId,
      at,
      by: by.username,
    }
    return {
      order: { ...order, payments: [...order.payments, ...returned], refunds: [...order.refunds, due] },
      action: 'refund-failed',
      detail: { amountMinor, currency: order.currency },
      isUnattended: true,
    }
  }

export type StripeFacts = Pick<Payment, 'paymentId' | 'stripe' | 'reference' | 'frozen'>

/** Records what Stripe has reported about a payment. No money moves. */
export const notePaymentPlan =
  (facts: StripeFacts): PlanStep =>
  order => ({
    order: {
      ...order,
      payments: order.payments.map(one => (one.paymentId === facts.paymentId ? { ...one, ...facts } : one)),
    },
    action: 'payment-noted',
    detail: { paymentId: facts.paymentId, frozen: facts.frozen?.why },
    isUnattended: true,
  })
