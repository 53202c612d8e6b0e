import type { Order, TicketLine } from '#shared/orders/order'
import type { ReplicaState } from './state'

/** Gives the tickets of an order or basket their events' current name and start. For display, never for storing. */
export function withEventsNow<
  Owner extends { lines: readonly TicketLine[] } & Pick<Order, 'cancelled' | 'exchanges'>,
>({ houses }: Pick<ReplicaState, 'houses'>, owner: Owner): Owner {
  const now = (line: TicketLine) => {
    const event = houses.get(line.eventId)?.event?.value
    const hasChanged = event && (event.name !== line.eventName || event.start !== line.eventStart)
    return hasChanged ? { ...line, eventName: event.name, eventStart: event.start } : line
  }
  const { lines, cancelled, exchanges } = owner
  return {
    ...owner,
    lines: lines.map(now),
    ...(cancelled && { cancelled: cancelled.map(own => ({ ...own, lines: own.lines.map(now) })) }),
    ...(exchanges && { exchanges: exchanges.map(own => ({ ...own, from: own.from.map(now) })) }),
  }
}
