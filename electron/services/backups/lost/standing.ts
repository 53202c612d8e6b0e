import { newId } from '#shared/base/ids'
import { type Reseating, withSeatsMoved } from '#shared/moves/moved-tickets'
import type { Order, Place } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { slotState } from '#shared/selling/occupancy'
import { claimKey, claimsOf } from '../../../data/keyspace'
import { type ReplicaState, stateOf } from '../../../data/replica'
import type { OrderStates } from './records'

/**
 * Moves a lost order's standing tickets to available places if the original places are now taken. A ticket's code
 * contains its slot, so the order records the move to keep the printed ticket valid.
 * @param kept the keys of the claims held for the order
 */
export function onFreeStandingPlaces(
  { inventories }: ReplicaState,
  { before, after }: OrderStates,
  kept: readonly string[],
): Order {
  const own = new Set([...(before ? claimsOf(before).keys() : []), ...kept])
  const wanted = claimsOf(after)
  const used = new Set(after.lines.map(claimKey))
  const byEvent = new Map<string, Reseating[]>()
  for (const line of keptLines(after)) {
    const { eventId, areaId, areaName, placeLabel } = line
    const { area, claims } = inventories.get(eventId)?.areas.get(areaId) ?? {}
    if (!claims || area?.value.kind !== 'general-admission') continue
    const isFree = ({ slot }: Place) => stateOf(claims, slot) === slotState.free
    if (!wanted.has(claimKey(line)) || own.has(claimKey(line)) || isFree(line)) continue
    const to = { eventId, areaId, slot: area.value.capacity - 1 }
    while (to.slot >= 0 && (!isFree(to) || used.has(claimKey(to)))) to.slot--
    if (to.slot < 0) continue
    used.add(claimKey(to))
    byEvent.set(eventId, [
      ...(byEvent.get(eventId) ?? []),
      { from: line, to: { ...to, areaName, placeLabel } },
    ])
  }
  return [...byEvent.values()].reduce((order, changes) => withSeatsMoved(order, newId(), changes), after)
}
