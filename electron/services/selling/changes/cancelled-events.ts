import type { Order, Refund } from '#shared/domain/order'
import {
  capturedMinor,
  feesBorneMinor,
  keptLines,
  refundableMinor,
  returnedMinor,
  withoutLines,
} from '#shared/domain/order-rules'
import { Refusal } from '#shared/errors/refusals'
import type { Connection } from '../../../cluster/model'
import type { Seller } from '../seller'
import { creditOf, moneyBack, placeOf, requireStatus } from './refunds'
import type { PlanStep } from './step-plan'
import { type RefundMethod, wayBack } from './tenders'

const reason = 'The event was cancelled'

/**
 * Applies a cancelled event to one order. The event's tickets are refunded the way they were paid; tickets for other
 * events stay. The customer is not at a counter, so only gift cards are credited at once. Other money is due until
 * somebody pays it back. A reservation keeps its other events, or is released if it has none.
 * @throws Refusal `ORDER_IS` while the order waits for a card device, or if it has no ticket for the event
 */
export function cancelledEventPlan(
  connection: Connection,
  by: Seller,
  step: { operationId: string; eventId: string },
): PlanStep {
  const { operationId, eventId } = step
  return async (order, numbers) => {
    requireStatus(order, 'sold', 'reserved')
    const kept = keptLines(order)
    const lines = kept.filter(line => line.eventId === eventId)
    if (lines.length === 0) throw new Refusal('ORDER_IS', { number: order.number, status: order.status })
    const detail = { eventId, tickets: lines.length }
    if (order.status === 'reserved') {
      if (lines.length === kept.length) {
        const cancelled = { at: numbers.at, by: by.username, reason }
        const invoice = order.invoice && { invoice: { ...order.invoice, cancelled } }
        const released: Order = { ...order, status: 'released', ...invoice }
        return { order: released, action: 'reservation-cancelled', detail }
      }
      const { discountMinor, ...rest } = withoutLines(order, lines)
      const one = { operationId, eventId, lines, discountMinor, at: numbers.at, by: by.username }
      return {
        order: { ...order, ...rest, cancelled: [...(order.cancelled ?? []), one] },
        action: 'reservation-lessened',
        detail: { ...detail, totalMinor: rest.totalMinor, currency: order.currency },
      }
    }
    const paidMinor = refundableMinor(order, lines) + feesBorneMinor(order, lines)
    const dueMinor = Math.min(paidMinor, capturedMinor(order) - returnedMinor(order))
    const parts = waysBack(order, dueMinor)
    const refunds = parts.map(
      ({ to, amountMinor }, n): Refund => ({
        refundId: `${operationId}.${n + 1}`,
        operationId,
        amountMinor,
        by: by.username,
        lines: n === 0 ? lines.map(placeOf) : [],
        ...(to.method === 'gift' || amountMinor === 0
          ? moneyBack(to, numbers)
          : { method: to.method, status: 'due' as const, at: numbers.at }),
        reason,
      }),
    )
    return {
      order: { ...order, refunds: [...order.refunds, ...refunds] },
      action: 'refund',
      detail: { ...detail, amountMinor: dueMinor, currency: order.currency },
      isUnattended: true,
      others: await creditOf(connection, order, parts),
    }
  }
}

/** Splits `dueMinor` over the payments that are not yet refunded. A free ticket gives one part of zero. */
function waysBack(order: Order, dueMinor: number): { to: RefundMethod; amountMinor: number }[] {
  const returned = new Map<string, number>()
  const wayOf = (method: string, reference: string | undefined) =>
    method === 'gift' ? `gift ${reference}` : method
  for (const { method, amountMinor, reference } of order.refunds) {
    const way = wayOf(method, reference as string | undefined)
    returned.set(way, (returned.get(way) ?? 0) + amountMinor)
  }
  let leftMinor = dueMinor
  const parts: { to: RefundMethod; amountMinor: number }[] = []
  const take = (to: RefundMethod, atMostMinor: number) => {
    const amountMinor = Math.min(leftMinor, atMostMinor)
    leftMinor -= amountMinor
    if (amountMinor > 0) parts.push({ to, amountMinor })
  }
  for (const payment of order.payments) {
    const { method, status, amountMinor, reference } = payment
    if (status !== 'captured') continue
    const way = wayOf(method, reference)
    const goneMinor = Math.min(amountMinor, returned.get(way) ?? 0)
    returned.set(way, (returned.get(way) ?? 0) - goneMinor)
    take(wayBack(payment), amountMinor - goneMinor)
  }
  // An earlier refund by another method can leave a remainder that matches no payment.
  take({ method: 'cash' }, leftMinor)
  return parts.length > 0 ? parts : [{ to: { method: 'cash' }, amountMinor: 0 }]
}
