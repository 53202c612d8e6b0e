import { setImmediate as nextTurn } from 'node:timers/promises'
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

/** About a millisecond of work. */
const itemsPerTurn = 100

/** Visits the items in order. It yields to the event loop often, so that the reports' queries advance on another core. */
export async function visitAll<Item>(items: readonly Item[], visit: (item: Item) => void): Promise<void> {
  for (let from = 0; from < items.length; from += itemsPerTurn) {
    for (const item of items.slice(from, from + itemsPerTurn)) visit(item)
    await nextTurn()
  }
}
