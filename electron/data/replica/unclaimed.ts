import type { Place } from '#shared/orders/order'
import { slotState } from '#shared/selling/occupancy'
import { claimKey, type LentBlock } from '../keyspace'
import { areaOf, forgetAreaWhenEmpty } from './inventories'
import { setSlot, stateOf } from './packed-claims'
import type { ReplicaState, Versioned } from './state'

/** Shows a place as available when `key` holds no claim, unless the place was taken from a block. */
export function showUnclaimed(state: ReplicaState, key: string, place: Place): void {
  const { eventId, areaId, slot } = place
  const block = state.lent.get(key)?.value
  if (block) state.returning.set(key, place)
  else state.returning.delete(key)
  setSlot(areaOf(state, eventId, areaId).claims, slot, block ? slotState.blocked : slotState.free, block)
  forgetAreaWhenEmpty(state, eventId, areaId)
}

/** Records or removes the block that a place was taken from. The block may arrive before or after the place's claim. */
export function noteLent(state: ReplicaState, place: Place, block: Versioned<LentBlock> | undefined): void {
  const key = claimKey(place)
  if (block) state.lent.set(key, block)
  else state.lent.delete(key)
  const { claims } = areaOf(state, place.eventId, place.areaId)
  if (state.returning.has(key) || stateOf(claims, place.slot) === slotState.free)
    showUnclaimed(state, key, place)
}
