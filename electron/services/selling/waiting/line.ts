import type { Event } from '#shared/events/event'
import { doorsMs } from '#shared/waiting/times'
import { keyspace, type StoredWish } from '../../../keyspace'
import { keptOf, type ReplicaState } from '../../../replica'

/** All wishes for an event, the first in line first. */
export const wishesAt = (state: ReplicaState, eventId: string): StoredWish[] =>
  [...keptOf(state, keyspace.wish).values()]
    .filter(wish => wish.eventId === eventId)
    // Only a restore can give two wishes one turn.
    .sort((a, b) => a.turn - b.turn || (a.at + a.username < b.at + b.username ? -1 : 1))

export const isHere = ({ hereFor }: StoredWish, { start }: Event): boolean => hereFor === start

/** The wishes that can get an offer now. Once the doors are open, those are the people in the foyer. */
export function lineAt(state: ReplicaState, eventId: string, nowMs: number): StoredWish[] {
  const event = state.inventories.get(eventId)?.event?.value
  return wishesAt(state, eventId).filter(
    wish => event && !wish.orderId && (nowMs < doorsMs(event) || isHere(wish, event)),
  )
}

/** Which till may sell past the event's list, and until when. */
export function bypassAt(state: ReplicaState, eventId: string, nowMs: number) {
  const bypass = keptOf(state, keyspace.bypass).get(keyspace.bypass.key(eventId))
  return bypass && Date.parse(bypass.until) > nowMs ? bypass : undefined
}
