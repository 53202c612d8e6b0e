import type { InventoryArea } from '#shared/events/contract'
import type { TicketType } from '#shared/events/event'
import { availabilityOf, type ZoneSlots, zoneSlotsOf } from '#shared/selling/availability'
import { type SlotState, slotState } from '#shared/selling/occupancy'
import { countedSeat, type SeatPlan } from '../../seat-plan/plan'

type Counts = Readonly<Partial<Record<string, number>>>

const counted = new WeakMap<object, Counts>()

/** How many slots of an area are in each state. Cached until the area changes. */
function countsOf(area: Pick<InventoryArea, 'states'>): Counts {
  const known = counted.get(area)
  if (known) return known
  const counts: Partial<Record<string, number>> = {}
  for (const state of area.states) counts[state] = (counts[state] ?? 0) + 1
  counted.set(area, counts)
  return counts
}

/** The number of slots, across all areas, that are in one of `states`. */
export function placesIn(areas: readonly Pick<InventoryArea, 'states'>[], ...states: SlotState[]): number {
  return areas.reduce(
    (sum, area) => states.reduce((more, state) => more + (countsOf(area)[state] ?? 0), sum),
    0,
  )
}

const byPlan = new WeakMap<SeatPlan, Map<string, ZoneSlots>>()

/** The slots of each seated area. Cached for each plan. */
function zonesOf(plan: SeatPlan): Map<string, ZoneSlots> {
  const seatsOf = (indexes: Int32Array) =>
    [...indexes].flatMap(index => (index < 0 ? [] : countedSeat(plan, index)))
  const zones =
    byPlan.get(plan) ??
    new Map(plan.areas.map(({ areaId, indexOfSlot }) => [areaId, zoneSlotsOf(seatsOf(indexOfSlot))]))
  byPlan.set(plan, zones)
  return zones
}

/** What is left of the places that `types` sell. See shared/selling/availability. */
export const availabilityIn = (
  { areas, plan }: { areas: readonly InventoryArea[]; plan: SeatPlan },
  types: readonly Pick<TicketType, 'sells'>[],
) =>
  availabilityOf(
    areas.map(entry => ({
      area: entry.area,
      zones: zonesOf(plan).get(entry.area.areaId),
      free: placesIn([entry], slotState.free),
      isFree: slot => entry.states[slot] === slotState.free,
    })),
    types,
  )
