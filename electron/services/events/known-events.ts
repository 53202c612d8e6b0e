import { type Event, isListed, type TicketType } from '#shared/events/event'
import type { ReplicaState } from '../../replica'

/** An event with its ticket types, as the replica has them. */
export interface KnownEvent {
  event: Event
  types: TicketType[]
}

export const knownEvents = (state: ReplicaState): KnownEvent[] =>
  [...state.houses.values()].flatMap(({ event, ticketTypes }) =>
    event ? [{ event: event.value, types: [...ticketTypes.values()].map(({ value }) => value) }] : [],
  )

/** The events that are neither over nor cancelled, drafts included. */
export const openEvents = (state: ReplicaState, nowMs: number): KnownEvent[] =>
  knownEvents(state).filter(
    ({ event }) => event.status !== 'cancelled' && event.status !== 'archived' && isListed(event, nowMs),
  )
