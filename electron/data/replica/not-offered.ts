import { isSoldBy } from '#shared/events/sold-by'
import type { Section } from '#shared/halls/venue'
import { slotState } from '#shared/selling/occupancy'
import { shownState } from './shown-slots'
import type { AreaState, EventInventory } from './state'

/** The number of available places in an area that are not sold by any ticket type. */
export function notOffered({ ticketTypes }: EventInventory, kept: AreaState): number {
  const area = kept.area?.value
  if (!area) return 0
  const isOffered = (zone?: string) => {
    for (const { value } of ticketTypes.values()) if (isSoldBy(value, { area, zone })) return true
    return false
  }
  if (area.kind === 'general-admission') return isOffered() ? 0 : freeStanding(kept)
  let count = 0
  for (const [zone, slots] of kept.section ? slotsByZone(kept.section) : [])
    if (!isOffered(zone)) count += slots.filter(slot => shownState(kept, slot) === slotState.free).length
  return count
}

/** The number of available places in a standing area. */
export function freeStanding(kept: AreaState | undefined): number {
  if (!kept?.area) return 0
  const { sold, reserved, held, blocked } = kept.claims.counts
  return Math.max(0, kept.area.value.capacity - sold - reserved - held - blocked)
}

const zoneIndex = new WeakMap<Section, Map<string, number[]>>()

export function slotsByZone(section: Section) {
  let index = zoneIndex.get(section)
  if (!index) {
    index = new Map()
    for (const { zone, slot } of section.rows.flatMap(row => row.seats)) {
      if (!index.has(zone)) index.set(zone, [])
      index.get(zone)?.push(slot)
    }
    zoneIndex.set(section, index)
  }
  return index
}
