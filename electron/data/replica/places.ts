import type { Area, TicketType } from '#shared/events/event'
import { isSoldBy } from '#shared/events/sold-by'
import { seatLabel } from '#shared/halls/place-label'
import type { Seat, Section } from '#shared/halls/venue'
import type { Place } from '#shared/orders/order'
import type { EndedPlace } from '#shared/selling/rivals'
import { planOf } from './seating'
import { rivalSlots } from './shown-slots'
import type { EventInventory, ReplicaState } from './state'

/** An existing slot. Only a seat has a `zone` and a `kind`. */
export interface PlaceFound extends Partial<Pick<Seat, 'zone' | 'kind' | 'door' | 'viewNote'>> {
  area: Area
  slot: number
  placeLabel: string
}

/** Looks up `slot` of `areaId` in this terminal's inventory. Returns undefined if there is no such place. */
export function placeAt(
  state: ReplicaState,
  inventory: EventInventory,
  { areaId, slot }: { areaId: string; slot: number },
): PlaceFound | undefined {
  const kept = inventory.areas.get(areaId)
  const area = kept?.area?.value
  if (!area || slot >= area.capacity) return undefined
  if (area.kind === 'general-admission') {
    const plan = inventory.event && planOf(state, inventory.event.value)
    const door = plan?.standing.find(area => area.areaId === areaId)?.door
    return { area, slot, placeLabel: area.name, door }
  }
  const found = kept?.section && seatsOf(kept.section).get(slot)
  if (!found) return undefined
  const { label, zone, kind, door, viewNote } = found.seat
  return { area, slot, placeLabel: seatLabel(found.row, label), zone, kind, door, viewNote }
}

/** The ticket types that sell a place, by rank. */
export function typesSelling(state: ReplicaState, place: Place): TicketType[] {
  const inventory = state.inventories.get(place.eventId)
  const found = inventory && placeAt(state, inventory, place)
  if (!found) return []
  const types = [...inventory.ticketTypes.values()].map(({ value }) => value)
  return types.filter(type => isSoldBy(type, found)).sort((a, b) => a.rank - b.rank)
}

/**
 * A place that must be unclaimed. It is either a requested place or a rival of one; for a rival, `ends` identifies the
 * requested place.
 */
export type RequiredPlace = Pick<Place, 'eventId' | 'areaId' | 'slot'> & {
  placeLabel: string
  ends?: EndedPlace
}

/** Rivals are other places that occupy the same space. A transaction that claims a place must check that they are unclaimed. */
export function rivalsOf(state: ReplicaState, place: Omit<RequiredPlace, 'ends'>): RequiredPlace[] {
  const { eventId, areaId, slot, placeLabel } = place
  const inventory = state.inventories.get(eventId)
  const kept = inventory?.areas.get(areaId)
  if (!inventory || !kept) return []
  return rivalSlots(kept, slot).map(rival => ({
    eventId,
    areaId,
    slot: rival,
    placeLabel: placeAt(state, inventory, { areaId, slot: rival })?.placeLabel ?? '',
    ends: { slot, placeLabel },
  }))
}

const seatIndex = new WeakMap<Section, Map<number, { row: string; seat: Seat }>>()

function seatsOf(section: Section) {
  let index = seatIndex.get(section)
  if (!index) {
    index = new Map()
    for (const { label: row, seats } of section.rows)
      for (const seat of seats) index.set(seat.slot, { row, seat })
    seatIndex.set(section, index)
  }
  return index
}
