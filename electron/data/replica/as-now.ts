import type { Order, TicketLine } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import type { ReplicaState } from './state'

type WithTickets = { lines: readonly TicketLine[] } & Partial<
  Pick<Order, 'status' | 'refunds' | 'cancelled' | 'exchanges'>
>

/**
 * Updates the tickets of an order or basket with their events' current names and start times. A refunded ticket keeps the
 * start time that it was sold for. Use the result for display only, and never store it.
 */
export function withEventsNow<Owner extends WithTickets>(
  { inventories }: Pick<ReplicaState, 'inventories'>,
  owner: Owner,
): Owner {
  const { lines, status, refunds = [], cancelled, exchanges } = owner
  const now = (line: TicketLine, isGivenBack: boolean) => {
    const { name = line.eventName, start = line.eventStart } =
      inventories.get(line.eventId)?.event?.value ?? {}
    const eventStart = isGivenBack ? line.eventStart : start
    const hasChanged = name !== line.eventName || eventStart !== line.eventStart
    return hasChanged ? { ...line, eventName: name, eventStart } : line
  }
  // An ended reservation was not refunded, so its customer sees the performance's current details.
  const kept = new Set(status === 'void' ? [] : keptLines({ status: 'sold', lines: [...lines], refunds }))
  return {
    ...owner,
    lines: lines.map(line => now(line, !kept.has(line))),
    ...(cancelled && {
      cancelled: cancelled.map(cancellation => ({
        ...cancellation,
        lines: cancellation.lines.map(line => now(line, false)),
      })),
    }),
    ...(exchanges && {
      exchanges: exchanges.map(exchange => ({
        ...exchange,
        from: exchange.from.map(line => now(line, true)),
      })),
    }),
  }
}
