import type { MovedCustomers, TicketOwner } from '#shared/moves/contract'
import { movesOf, namedPlaceOf, seatOnPaper } from '#shared/moves/moved-tickets'
import type { Order } from '#shared/orders/order'
import { keptLines, nameOn } from '#shared/orders/order-rules'
import { hasValidTickets } from '#shared/orders/order-states'
import type { Customers } from '../customers'
import { type MoveReadDependencies, type PerformanceToMove, readOwners } from './reading'

export type BuyerLookup = Pick<Customers, 'named'>

/** Returns a function that looks up the owner of each of these orders. */
export async function ownersOf(
  buyers: BuyerLookup,
  orders: readonly Order[],
): Promise<(order: Order) => TicketOwner> {
  const known = await buyers.named(orders.flatMap(({ buyer }) => buyer ?? []))
  return order => {
    const { orderId, number, status } = order
    const buyer = known.get(order.buyer ?? '')
    const name = buyer?.name ?? nameOn(order)
    return { orderId, number, status, name, phone: order.customerPhone ?? buyer?.phone }
  }
}

/** All customers whose tickets for the performance were changed by a move, sorted by order number. */
export async function movedGuests(
  options: MoveReadDependencies & { buyers: BuyerLookup },
  performance: PerformanceToMove,
): Promise<MovedCustomers[]> {
  const { event, claims } = performance
  if (!event.move?.hasGuests) return []
  const read = await readOwners(options, performance, claims.values())
  const orders = read.map(({ order }) => order).filter(order => order.moves)
  const ownerOf = await ownersOf(options.buyers, orders)
  return orders
    .sort((a, b) => (a.number < b.number ? -1 : 1))
    .flatMap(order => {
      const tickets = movedTickets(order, event.eventId)
      const last = order.moves?.findLast(({ eventId }) => eventId === event.eventId)
      // The id includes the number of tickets left to print, so that it changes when a ticket is printed separately.
      const printId = `${last?.operationId}.${tickets.filter(({ isOwed }) => isOwed).length}`
      return tickets.length > 0 ? [{ owner: ownerOf(order), printId, tickets }] : []
    })
}

/** Omits tickets that were moved back to the seat printed on them. */
function movedTickets(order: Order, eventId: string): MovedCustomers['tickets'] {
  return keptLines(order).flatMap(line => {
    const moves = line.eventId === eventId ? movesOf(order, line) : []
    const onPaper = seatOnPaper(order, line)
    const last = moves.at(-1)
    if (!last || (!onPaper && last.issue === (line.issue ?? 1))) return []
    const from = onPaper ?? (hasValidTickets(order) ? last : (moves[0] ?? last)).from
    return [
      {
        from,
        to: namedPlaceOf(line),
        isOwed: onPaper !== undefined,
        ...(line.seatKind === 'restricted-view' && { isViewRestricted: true }),
      },
    ]
  })
}
