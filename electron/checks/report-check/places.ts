import type { Event, TicketType } from '#shared/events/event'
import type { Place } from '#shared/orders/order'
import { noZone } from '#shared/reports/run-reports'
import type { storedAt } from './stored'

export type StoredProgramme = Awaited<ReturnType<typeof storedAt>>['programme']

/** Places in one zone: a seat or a standing area. Technical holds have a negative `capacity`. */
interface ZoneCapacity {
  zone: string
  topMinor: number
  capacity: number
}

const topOf = (types: readonly TicketType[]) =>
  Math.max(
    0,
    ...types.flatMap(type => type.prices).map(price => Math.ceil(price.priceMinor / (price.party ?? 1))),
  )

/** Iterates over an event's inventory seat by seat. */
export function placesOf({ eventId }: Event, { areas, sections, ticketTypes, unusable }: StoredProgramme) {
  const types = ticketTypes
    .filter(type => type.eventId === eventId)
    .sort((one, other) => one.rank - other.rank || (one.name < other.name ? -1 : 1))
  const places = new Map<string, ZoneCapacity>()
  for (const area of areas.filter(area => area.eventId === eventId)) {
    if (area.kind === 'general-admission') {
      const topMinor = topOf(types.filter(({ sells }) => sells.by === 'area' && sells.areaId === area.areaId))
      const capacity = area.capacity - (area.withdrawn?.length ?? 0)
      places.set(area.areaId, { zone: area.name, topMinor, capacity })
      continue
    }
    const section = sections.find(
      section => section.venueId === area.venueId && section.sectionId === area.sectionId,
    )
    for (const { slot, zone, insteadOf } of section?.rows.flatMap(row => row.seats) ?? []) {
      const selling = types.filter(({ sells }) => sells.by === 'zones' && sells.zones.includes(zone))
      const seat = { zone: selling[0]?.name ?? noZone, topMinor: topOf(selling), capacity: insteadOf ? 0 : 1 }
      places.set(`${area.areaId}:${slot}`, seat)
    }
  }
  const at = ({ areaId, slot }: Place) => places.get(areaId) ?? places.get(`${areaId}:${slot}`)
  const gone = unusable.filter(place => place.eventId === eventId).flatMap(place => at(place) ?? [])
  return {
    offered: [...places.values(), ...gone.map(place => ({ ...place, capacity: -1 }))],
    zoneOf: (place: Place) => at(place)?.zone ?? noZone,
  }
}
