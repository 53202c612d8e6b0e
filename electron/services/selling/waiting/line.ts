import type { Event } from '#shared/events/event'
import { doorsMs } from '#shared/waiting/times'
import { keyspace, type WaitingListEntry } from '../../../data/keyspace'
import { keptOf, type ReplicaState } from '../../../data/replica'

/** All wishes for an event, the first in line first. */
export const waitingListAt = (state: ReplicaState, eventId: string): WaitingListEntry[] =>
  [...keptOf(state, keyspace.wish).values()]
    .filter(entry => entry.eventId === eventId)
    // Only a restore can give two wishes one turn.
    .sort((a, b) => a.turn - b.turn || (a.at + a.username < b.at + b.username ? -1 : 1))

export const isHere = ({ hereFor }: WaitingListEntry, { start }: Event): boolean => hereFor === start

/** The wishes that can get an offer now. Once the doors are open, those are the people in the foyer. */
export function lineAt(state: ReplicaState, eventId: string, nowMs: number): WaitingListEntry[] {
  const event = state.inventories.get(eventId)?.event?.value
  return waitingListAt(state, eventId).filter(
    entry => event && !entry.orderId && (nowMs < doorsMs(event) || isHere(entry, event)),
  )
}

/** Which till may sell past the event's list, and until when. */
export function bypassAt(state: ReplicaState, eventId: string, nowMs: number) {
  const bypass = keptOf(state, keyspace.bypass).get(keyspace.bypass.key(eventId))
  return bypass && Date.parse(bypass.until) > nowMs ? bypass : undefined
}
