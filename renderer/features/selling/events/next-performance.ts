import type { EventSummary } from '#shared/events/contract'
import { useEvents } from '../../../stores/events'
import { useInventory } from '../../../stores/inventory'
import { hasBegun, nextInstead } from './begun'

/** The event to offer when the event on the screen has begun. */
export function nextPerformance(nowMs: number): EventSummary | undefined {
  const state = useInventory.getState()
  if (state.status !== 'shown' || !hasBegun(state.inventory.event, nowMs)) return undefined
  const { ids, byId } = useEvents.getState()
  return nextInstead(
    ids.flatMap(id => byId.get(id) ?? []),
    state.inventory.event,
    nowMs,
  )
}
