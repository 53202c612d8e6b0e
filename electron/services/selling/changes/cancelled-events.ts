import { calledOffMinor, isDoubleSaleAt } from '#shared/cancelling/called-off'
import { mayGiveUp } from '#shared/cancelling/postponed'
import { Refusal } from '#shared/contract/refusals'
import type { Event } from '#shared/events/event'
import type { Order, Place, Refund, TicketLine } from '#shared/orders/order'
import { keptLines, withoutLines } from '#shared/orders/order-rules'
import type { Connection } from '../../../cluster/etcd/model'
import { asFirstPaid } from '../../orders'
import type { Seller } from '../seller'
import { withDepositsBack } from './deposits'
import { placeOf, requireKept, withReturned } from './refunds'
import type { PlanStep, StepNumbers, StepPlan } from './step-plan'
import { dueBack } from './ways-back'

const reason = 'The event was cancelled'

/**
 * Applies an event's cancellation to one order. The event's tickets are refunded to their original payment methods;
 * tickets for other events are kept. The customer is not at a counter, so only gift cards are credited immediately, and
 * the rest is recorded as a refund due. A reservation keeps its other events, or is released if it has none.
 * @throws Refusal `ORDER_IS` while the order is waiting for a card device, or if it has no ticket for the event
 */
export function cancelledEventPlan(
  connection: Connection,
  by: Seller,
  step: { operationId: string; eventId: string },
): PlanStep {
  const { operationId, eventId } = step
  return async (order, numbers) => {
    if (isDoubleSaleAt(order, eventId))
      return takenBack(connection, by, order, numbers, { eventId, lines: [], why: { reason } })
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
    return takenBack(connection, by, order, numbers, { eventId, lines, why: { reason } })
  }
}

/**
 * Like `cancelledEventPlan`, but for selected tickets to a postponed event that their holders cannot attend.
 * @throws Refusal `APPROVAL_NEEDED` for tickets that the postponement does not cover, which need an ordinary refund
 */
export function giveUpPlan(
  connection: Connection,
  by: Seller,
  { event, places }: { event: Event; places: readonly Place[] },
): PlanStep {
  const { eventId } = event
  return (order, numbers) => {
    const lines = isDoubleSaleAt(order, eventId) ? [] : requireKept(order, places)
    const covered = mayGiveUp(order, event, Date.parse(numbers.at))
    if (covered.length === 0 || !lines.every(line => covered.includes(line)))
      throw new Refusal('APPROVAL_NEEDED', {})
    const why = {
      reason: lines.length > 0 ? 'The event was postponed' : 'The blank had no place',
      postponedEventId: eventId,
    }
    return takenBack(connection, by, order, numbers, { eventId, lines, why })
  }
}

/** A double sale has no `lines`, so its merchandise item is refunded instead. */
async function takenBack(
  connection: Connection,
  by: Seller,
  before: Order,
  numbers: StepNumbers,
  {
    eventId,
    lines,
    why,
  }: {
    eventId: string
    lines: TicketLine[]
    why: Pick<Refund, 'reason' | 'postponedEventId'>
  },
): Promise<StepPlan> {
  const isDoubleSale = isDoubleSaleAt(before, eventId)
  const order = isDoubleSale ? withReturned(before, before.goods ?? [], numbers.operationId) : before
  const amountMinor = isDoubleSale ? order.totalMinor : calledOffMinor(order, lines)
  const due = await dueBack(connection, by, await asFirstPaid(connection, order), amountMinor, numbers, lines)
  const refunds = due.refunds.map((refund, n) => ({
    ...refund,
    lines: n === 0 ? lines.map(placeOf) : [],
    ...why,
  }))
  return {
    order: { ...order, refunds: [...order.refunds, ...refunds] },
    action: 'refund',
    detail: { eventId, tickets: lines.length, amountMinor, currency: order.currency },
    isUnattended: why.postponedEventId === undefined,
    others: due.others,
  }
}
