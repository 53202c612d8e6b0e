import type { TicketLine } from '#shared/orders/order'
import type { ReplicaState } from './state'

/** Gives the tickets of an order or basket their events' current name and start. For display, never for storing. */
export function withEventsNow<Owner extends { lines: readonly TicketLine[] }>(
  { houses }: Pick<ReplicaState, 'houses'>,
  owner: Owner,
): Owner {
  const lines = owner.lines.map(line => {
    const event = houses.get(line.eventId)?.event?.value
    return event ? { ...line, eventName: event.name, eventStart: event.start } : line
  })
  return { ...owner, lines }
}
