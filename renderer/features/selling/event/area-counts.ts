import type { InventoryArea } from '#shared/events/contract'
import type { TicketType } from '#shared/events/event'
import { type SlotState, slotState } from '#shared/selling/occupancy'
import type { SeatPlan } from '../../../seat-plan/plan'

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

/** Returns a function that counts the available places covered by any of these ticket types. */
export function leftCounter(plan: SeatPlan, types: readonly TicketType[]) {
  const zones = types.flatMap(({ sells }) => (sells.by === 'zones' ? sells.zones : []))
  const wholeAreas = types.flatMap(({ sells }) => (sells.by === 'area' ? sells.areaId : []))
  const isUnsold = plan.zones.map(zone => !zones.includes(zone))
  const unsoldAmong = (seats: Int32Array) =>
    isUnsold.includes(true)
      ? [...seats].flatMap((seat, slot) => (isUnsold[plan.zone[seat] ?? -1] ? slot : []))
      : []
  const unsold = new Map(plan.areas.map(({ areaId, indexOfSlot }) => [areaId, unsoldAmong(indexOfSlot)]))
  const leftIn = (entry: InventoryArea) => {
    const slots = wholeAreas.includes(entry.area.areaId) ? [] : unsold.get(entry.area.areaId)
    if (!slots) return 0
    return (
      placesIn([entry], slotState.free) - slots.filter(slot => entry.states[slot] === slotState.free).length
    )
  }
  return (areas: readonly InventoryArea[]): number => areas.reduce((sum, area) => sum + leftIn(area), 0)
}
