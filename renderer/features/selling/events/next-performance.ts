import type { EventSummary } from '#shared/events/contract'
import { useEvents } from '../../../stores/events'
import { useHouse } from '../../../stores/house'
import { hasBegun, nextInstead } from './begun'

/** The event to offer when the event on the screen has begun. */
export function nextPerformance(nowMs: number): EventSummary | undefined {
  const state = useHouse.getState()
  if (state.status !== 'shown' || !hasBegun(state.house.event, nowMs)) return undefined
  const { ids, byId } = useEvents.getState()
  return nextInstead(
    ids.flatMap(id => byId.get(id) ?? []),
    state.house.event,
    nowMs,
  )
}
