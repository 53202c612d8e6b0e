import type { Order } from '#shared/orders/order'
import { type TicketEntry, ticketEntries, wasPaid } from './entries'
import { withoutGoods } from './goods'

/** An order with its ticket entries, which most figures need and which are therefore calculated only once. */
export interface CheckedOrder {
  order: Order
  /** Empty unless the order was paid. */
  entries: readonly TicketEntry[]
}

export const withTicketEntries = (order: Order): CheckedOrder => ({
  order,
  entries: wasPaid(order) ? ticketEntries(withoutGoods(order)) : [],
})
