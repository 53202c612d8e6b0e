import { type Event, salesEndMs } from '../events/event'
import { withTicketIds } from '../orders/entries'
import type { Order, TicketLine } from '../orders/order'
import { keptLines } from '../orders/order-rules'
import { ticketIdOf } from '../orders/ticket-id'
import { isDoubleSaleAt, unplaced } from './called-off'

/* Which tickets can be returned because their performance was postponed. */

/** The paid or reserved tickets, including the one that is still owed to the customer after a double sale. */
const ticketsOwed = (order: Order): TicketLine[] => [
  ...keptLines(order),
  ...unplaced(order).filter(line => isDoubleSaleAt(order, line.eventId)),
]

/**
 * The tickets that were bought for a postponed performance's earlier date.
 * @param order the stored order, with the start times as they were at the sale
 */
export function forOldDate(order: Order, { eventId, start, postponement }: Event): TicketLine[] {
  if (!postponement) return []
  // A change of seats gives a ticket the current start time, so look at the lines that it replaced, too.
  const { lines, exchanges = [] } = withTicketIds(order)
  const isOld = (line: TicketLine) =>
    line.eventId === eventId && ![start, postponement.to].includes(line.eventStart)
  const replaced = new Set(exchanges.flatMap(({ from }) => from.filter(isOld).map(ticketIdOf)))
  const reseated = new Set(order.lines.filter((line, n) => replaced.has(ticketIdOf(lines[n] ?? line))))
  return ticketsOwed(order).filter(line => isOld(line) || (line.eventId === eventId && reseated.has(line)))
}

/**
 * The tickets for the old date that a cashier can refund without a PIN. This is allowed until the doors open on the new
 * date. A double sale can be refunded until sales close.
 */
export function mayGiveUp(order: Order, event: Event, nowMs: number): TicketLine[] {
  const isOpen = !event.cancellation && nowMs < Date.parse(event.doors ?? event.start)
  const isCardAsCash = order.payments.some(
    payment => payment.method === 'cash' && payment.corrected?.[0]?.method === 'card',
  )
  if (order.status !== 'sold' || isCardAsCash) return []
  if (isDoubleSaleAt(order, event.eventId))
    return !event.cancellation && nowMs < salesEndMs(event) ? unplaced(order) : []
  return isOpen ? forOldDate(order, event) : []
}
