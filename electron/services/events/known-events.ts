import { type Event, isListed, type TicketType } from '#shared/events/event'
import type { ReplicaState } from '../../data/replica'

/** An event with its ticket types, from the replica. */
export interface KnownEvent {
  event: Event
  types: TicketType[]
}

export const knownEvents = (state: ReplicaState): KnownEvent[] =>
  [...state.inventories.values()].flatMap(({ event, ticketTypes }) =>
    event ? [{ event: event.value, types: [...ticketTypes.values()].map(({ value }) => value) }] : [],
  )

/** Whether an event is neither over nor cancelled. A draft can be open. */
export const isOpen = (event: Event, nowMs: number): boolean =>
  event.status !== 'cancelled' && event.status !== 'archived' && isListed(event, nowMs)

export const openEvents = (state: ReplicaState, nowMs: number): KnownEvent[] =>
  knownEvents(state).filter(({ event }) => isOpen(event, nowMs))
