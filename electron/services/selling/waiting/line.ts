import type { Event } from '#shared/events/event'
import { doorsMs } from '#shared/waiting/times'
import { keyspace, type WaitingListEntry } from '../../../data/keyspace'
import { keptOf, type ReplicaState } from '../../../data/replica'

/** All waiting-list entries for an event, in queue order. */
export const waitingListAt = (state: ReplicaState, eventId: string): WaitingListEntry[] =>
  [...keptOf(state, keyspace.wish).values()]
    .filter(entry => entry.eventId === eventId)
    // Two entries can only share a position after a restore.
    .sort((a, b) => a.turn - b.turn || (a.at + a.username < b.at + b.username ? -1 : 1))

export const isHere = ({ hereFor }: WaitingListEntry, { start }: Event): boolean => hereFor === start

/** The entries that can receive an offer now. Once the doors are open, only people in the foyer qualify. */
export function lineAt(state: ReplicaState, eventId: string, nowMs: number): WaitingListEntry[] {
  const event = state.inventories.get(eventId)?.event?.value
  return waitingListAt(state, eventId).filter(
    entry => event && !entry.orderId && (nowMs < doorsMs(event) || isHere(entry, event)),
  )
}

/** Which till is allowed to bypass the event's waiting list, and until when. */
export function bypassAt(state: ReplicaState, eventId: string, nowMs: number) {
  const bypass = keptOf(state, keyspace.bypass).get(keyspace.bypass.key(eventId))
  return bypass && Date.parse(bypass.until) > nowMs ? bypass : undefined
}
