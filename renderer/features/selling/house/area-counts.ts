import type { HouseArea } from '#shared/events/contract'
import type { SlotState } from '#shared/selling/occupancy'

type Counts = Readonly<Partial<Record<string, number>>>

const counted = new WeakMap<object, Counts>()

/** How many slots of an area are in each state. Cached until the area changes. */
function countsOf(area: Pick<HouseArea, 'states'>): Counts {
  const known = counted.get(area)
  if (known) return known
  const counts: Partial<Record<string, number>> = {}
  for (const state of area.states) counts[state] = (counts[state] ?? 0) + 1
  counted.set(area, counts)
  return counts
}

/** How many slots of all areas are in one of `states`. */
export function placesIn(areas: readonly Pick<HouseArea, 'states'>[], ...states: SlotState[]): number {
  return areas.reduce(
    (sum, area) => states.reduce((more, state) => more + (countsOf(area)[state] ?? 0), sum),
    0,
  )
}
