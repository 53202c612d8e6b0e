import type { Order } from '#shared/orders/order'
import { hasValidTickets, stateOf } from '#shared/orders/order-states'
import { changeMinorOf, type LastSale, lastSaleOf } from '../payment/sale'

/**
 * Updates the last sale from the current state of its order, no matter where the order was changed. Returns undefined
 * after a void, release, refund or exchange, because the counter then has nothing to show or undo.
 */
export function lastSaleNow(last: LastSale, order: Order): LastSale | undefined {
  // A card payment is in progress; update when it has a result.
  if (order.status === 'paying') return last
  const isWhole = hasValidTickets(order) || stateOf(order).owes
  if (!isWhole || order.refunds.length > 0 || order.exchanges?.length) return undefined
  return lastSaleOf({ order, changeMinor: changeMinorOf(order) }, last.checked)
}
