import { leftForTicketsMinor } from '#shared/codes/goods'
import { Refusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import { feesBorneMinor, keptLines, refundableMinor, withoutLines } from '#shared/orders/order-rules'
import type { Connection } from '../../../cluster/model'
import type { Seller } from '../seller'
import { withDepositsBack } from './deposits'
import { placeOf, requireStatus } from './refunds'
import type { PlanStep } from './step-plan'
import { dueBack } from './ways-back'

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
        const after = await withDepositsBack(connection, by, released, numbers)
        return { ...after, action: 'reservation-cancelled', detail, isUnattended: true }
      }
      const { discountMinor, ...rest } = withoutLines(order, lines)
      const one = { operationId, eventId, lines, discountMinor, at: numbers.at, by: by.username }
      const lessened = { ...order, ...rest, cancelled: [...(order.cancelled ?? []), one] }
      return {
        ...(await withDepositsBack(connection, by, lessened, numbers)),
        isUnattended: true,
        action: 'reservation-lessened',
        detail: { ...detail, totalMinor: rest.totalMinor, currency: order.currency },
      }
    }
    const paidMinor = refundableMinor(order, lines) + feesBorneMinor(order, lines)
    const dueMinor = Math.min(paidMinor, leftForTicketsMinor(order))
    const due = await dueBack(connection, by, order, dueMinor, numbers)
    const refunds = due.refunds.map((own, n) => ({
      ...own,
      lines: n === 0 ? lines.map(placeOf) : [],
      reason,
    }))
    return {
      order: { ...order, refunds: [...order.refunds, ...refunds] },
      action: 'refund',
      detail: { ...detail, amountMinor: dueMinor, currency: order.currency },
      isUnattended: true,
      others: due.others,
    }
  }
}
