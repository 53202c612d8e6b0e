import type { CardDesk, OwedToCard } from '#shared/cards/contract'
import { isAction } from '#shared/contract/actions'
import { payoutEntry } from '#shared/orders/flows'
import type { Order, Payment } from '#shared/orders/order'
import { cardOf } from './day'
import { type CardJournalEntry, isDone, isOwed } from './journal'

/** An amount to refund to a card. */
export interface CardRefundTask {
  taskId: string
  amountMinor: number
}

export const backOfPayment = ({ paymentId, amountMinor }: Payment): CardRefundTask => ({
  taskId: `${paymentId}.back`,
  amountMinor,
})

/**
 * The card refunds recorded by the step `operationId`. Refunds with a reference are omitted: the cashier copied the
 * reference from a terminal receipt, so the card has already been refunded. Stripe payments have their own queue.
 */
export function moneyBackOf(order: Order, operationId: string): CardRefundTask[] {
  const paysBack = order.steps?.filter(({ action }) => isAction(action, 'paid-back')) ?? []
  const own = paysBack.find(step => step.operationId === operationId)
  const refunds = order.refunds.filter(
    refund =>
      refund.method === 'card' &&
      refund.status !== 'due' &&
      refund.reference === undefined &&
      !refund.stripe &&
      // A refund that was due is paid by a later step, and has that step's timestamp.
      (refund.dueSince ? refund.at === own?.at : refund.operationId === operationId),
  )
  // Without entries, the step that refunded a payment is known only for the order's first refund.
  const payments = order.payments.filter(({ paymentId }) =>
    order.entries ? payoutEntry(order, paymentId)?.step === operationId : own && paysBack.length === 1,
  )
  return [
    ...refunds.map(({ refundId, amountMinor }) => ({ taskId: `${refundId}.refund`, amountMinor })),
    ...payments
      .filter(({ method, status, stripe }) => method === 'card' && status === 'refunded' && !stripe)
      .map(backOfPayment),
  ].filter(({ amountMinor }) => amountMinor > 0)
}

export const paysBack = ({ steps = [] }: Order, operationId: string): boolean =>
  steps.some(step => step.operationId === operationId && isAction(step.action, 'paid-back'))

/** How long the terminal's last refund is still shown to newly opened pages. */
const recentMs = 5 * 60_000

/** The outstanding card refunds, and the one just completed. */
export function moneyBackIn(
  entries: readonly CardJournalEntry[],
  nowMs: number,
): Pick<CardDesk, 'owed' | 'given'> {
  const last = entries.at(-1)
  const isGiven = last?.task.does === 'give-back' && isDone(last) && last.at > nowMs - recentMs
  const owed = entries
    .filter(isOwed)
    .map(entry => ({ ...owedOf(entry), cardLastFour: cardOf(entries, entry) }))
  return { owed, ...(isGiven && { given: owedOf(last) }) }
}

function owedOf({ taskId, task, order, outcome, sentAfter }: CardJournalEntry): OwedToCard {
  const { amountMinor, currency } = task
  return {
    taskId,
    amountMinor,
    currency,
    number: order?.number ?? '',
    ...(task.intentId && { isInterac: true }),
    outcome: sentAfter ? { is: 'unknown' } : outcome,
  }
}
