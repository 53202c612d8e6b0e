import type { TicketType } from '#shared/events/event'
import { placeCount, withdrawnOf } from '#shared/events/place-count'
import type { Section } from '#shared/halls/venue'
import { availabilityOf, type CountedArea, type ZoneSlots, zoneSlotsOf } from '#shared/selling/availability'
import { slotState } from '#shared/selling/occupancy'
import { lostToRivals, shownState } from './shown-slots'
import type { EventInventory } from './state'

const bySection = new WeakMap<Section, ZoneSlots>()

/** The result is cached for each section. */
export function slotsByZone(section: Section): ZoneSlots {
  const zones = bySection.get(section) ?? zoneSlotsOf(section.rows.flatMap(row => row.seats))
  bySection.set(section, zones)
  return zones
}

/**
 * What is left of an event. See shared/selling/availability.
 * @param options.type counts only the places of this ticket type
 * @param options.withBaskets counts the places in baskets as unclaimed
 */
export function availabilityIn(
  inventory: EventInventory | undefined,
  { type, withBaskets = false }: { type?: TicketType | undefined; withBaskets?: boolean } = {},
) {
  const areas = [...(inventory?.areas.values() ?? [])].flatMap((kept): CountedArea | [] => {
    const area = kept.area?.value
    if (!area) return []
    const { sold, reserved, held, blocked } = kept.claims.counts
    const claimed = sold + reserved + (withBaskets ? 0 : held) + blocked - withdrawnOf(area)
    return {
      area,
      zones: kept.section && slotsByZone(kept.section),
      free: Math.max(0, placeCount(area) - claimed - lostToRivals(kept)),
      isFree(slot) {
        const state = shownState(kept, slot)
        return state === slotState.free || (withBaskets && state === slotState.held)
      },
    }
  })
  return availabilityOf(
    areas,
    type ? [type] : [...(inventory?.ticketTypes.values() ?? [])].map(({ value }) => value),
  )
}
