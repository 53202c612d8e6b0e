import { type TicketType, whyNotOnSale } from '#shared/events/event'
import { lowestFullMinor } from '#shared/events/outsider-prices'
import { canBeTaken, slotState } from '#shared/selling/occupancy'
import { freeStanding, slotsByZone } from './not-offered'
import { shownState } from './shown-slots'
import type { EventInventory, ReplicaState } from './state'
import { venueOf } from './views'

const seatsIn = ({ areas }: EventInventory, zones: readonly string[]) =>
  [...areas.values()].flatMap(kept =>
    zones.map(zone => ({ kept, slots: (kept.section && slotsByZone(kept.section).get(zone)) ?? [] })),
  )

/** A ticket type's available places. A wheelchair place that replaces seats is counted only if no seat is available. */
export function placesLeftOf(inventory: EventInventory, { sells }: TicketType): number {
  if (sells.by === 'area') return freeStanding(inventory.areas.get(sells.areaId))
  const states = seatsIn(inventory, sells.zones).flatMap(({ kept, slots }) =>
    slots.map(slot => shownState(kept, slot)).filter(canBeTaken),
  )
  return states.filter(state => state === slotState.free).length || states.length
}

/** Stops at the first available place, so that listing the whole programme stays cheap. */
export const hasFreePlace = (inventory: EventInventory, type: TicketType): boolean =>
  type.sells.by === 'area'
    ? placesLeftOf(inventory, type) > 0
    : seatsIn(inventory, type.sells.zones).some(({ kept, slots }) =>
        slots.some(slot => canBeTaken(shownState(kept, slot))),
      )

/**
 * An event's "from" price, excluding the fee. Only ticket types with an available place count. If none of these is on
 * sale, those that go on sale later are used.
 */
export function priceFromMinor(state: ReplicaState, eventId: string, nowMs: number): number | undefined {
  const inventory = state.inventories.get(eventId)
  const event = inventory?.event?.value
  if (!inventory || !event) return undefined
  const timeZone = venueOf(state)?.timeZone
  const types = [...inventory.ticketTypes.values()].map(({ value }) => value)
  const lowest = (why?: 'not-yet') =>
    lowestFullMinor(
      types.filter(
        type => whyNotOnSale(event, type, nowMs, timeZone) === why && hasFreePlace(inventory, type),
      ),
    )
  return lowest() ?? lowest('not-yet')
}
