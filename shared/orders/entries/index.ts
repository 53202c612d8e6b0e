import type { Order } from '../order'
import { returnedLines } from '../order-rules'
import { countsAsRevenue } from '../order-states'
import { OrderBook } from './book'
import { withEntries } from './convert'
import type { OrderEntry } from './entry'

export { withEntries, withTicketIds } from './convert'

/** The order's stored entries, or the converted ones if it has none. */
export const entriesOf = (order: Order): OrderEntry[] => withEntries(order).entries ?? []

/**
 * Appends the entries for the order's latest step, or for its sale if it has no steps. Does nothing if they are already
 * there, or if the order does not store entries.
 */
export function withStepBooked(order: Order): Order {
  const { entries, lines } = order
  if (!entries) return order
  const { operationId: step, at = order.settledAt ?? order.startedAt } = order.steps?.at(-1) ?? {}
  const when = { step, at }
  const book = new OrderBook(order)
  for (const payment of order.payments) book.receive(when, payment)
  if (countsAsRevenue(order) && !entries.some(({ to }) => to === 'ticket' || to === 'item'))
    book.sell(when, lines, order.totalMinor, order.discounts)
  if (step && !entries.some(entry => entry.step === step)) {
    const exchange = order.exchanges?.find(({ operationId }) => operationId === step)
    if (exchange) book.exchange(when, exchange, lines.slice(lines.length - exchange.to.length))
    else book.takeBack(when, returnedLines(order)(step))
  }
  for (const { refundId, dueSince, status } of order.refunds)
    if (dueSince && status !== 'due') book.payOut(when, refundId)
  for (const { paymentId, status } of order.payments) if (status === 'refunded') book.payOut(when, paymentId)
  return book.entries.length > entries.length ? { ...order, entries: book.entries } : order
}
