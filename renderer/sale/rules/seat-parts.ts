import type { SeatedPart } from '#shared/selling/best-available'
import { canBeTaken, slotState } from '#shared/selling/occupancy'
import { freeOfRivals } from '#shared/selling/rivals'
import { sectionOf } from '../../seat-plan/section'
import type { PlannedInventory } from '../../stores/inventory'
import type { PlaceId } from './places'

/**
 * An event's seated areas, as input for the best-seats rule.
 * @param ownPlaces places treated as available, because this customer holds them
 * @param unwanted places treated as taken, whatever their state
 */
export function seatedParts(
  { event, areas, stages, plan }: PlannedInventory,
  ownPlaces: readonly PlaceId[],
  unwanted: readonly PlaceId[] = [],
): SeatedPart[] {
  const statesOf = new Map(areas.map(({ area, states }) => [area.areaId, states]))
  return plan.areas.map(area => {
    const { areaId } = area
    const section = sectionOf(plan, area)
    const states = statesOf.get(areaId) ?? ''
    const slotsOf = (places: readonly PlaceId[]) =>
      new Set(places.filter(p => p.eventId === event.eventId && p.areaId === areaId).map(({ slot }) => slot))
    const mine = slotsOf(ownPlaces)
    const others = slotsOf(unwanted)
    const hasNoClaim = (slot: number) => canBeTaken(states[slot]) || states[slot] === slotState.ended
    return {
      areaId,
      section,
      stage: stages.find(({ stageId }) => stageId === section.stageId),
      isFree: freeOfRivals(section, slot => !others.has(slot) && (mine.has(slot) || hasNoClaim(slot))),
    }
  })
}
