import type { Order } from '#shared/domain/order'
import { hasValidTickets, stateOf } from '#shared/domain/order-states'
import { changeMinorOf, type LastSale, lastSaleOf } from '../payment/sale'

/**
 * The sale before as its order stands now, wherever it was changed since; undefined when it is void, let go, or has given
 * tickets back: there is nothing left to be told or undone of it here.
 */
export function lastSaleNow(last: LastSale, order: Order): LastSale | undefined {
  // A card is being asked for it: what comes of that is told then.
  if (order.status === 'paying') return last
  const isWhole = hasValidTickets(order) || stateOf(order).owes
  if (!isWhole || order.refunds.length > 0 || order.exchanges?.length) return undefined
  return lastSaleOf({ order, changeMinor: changeMinorOf(order) }, last.checked)
}
