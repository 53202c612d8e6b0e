import { groupsOf } from '#shared/base/groups'
import type { Event, TicketType } from '#shared/events/event'
import type { Place } from '#shared/orders/order'
import { noZone } from '#shared/reports/run-reports'
import type { StoredVenue } from './stored'

export type StoredProgramme = StoredVenue['programme']

/** A price zone of an event's seats, or a standing area. */
interface PricedZone {
  zone: string
  topMinor: number
}

const topOf = (types: readonly TicketType[]) =>
  Math.max(
    0,
    ...types.flatMap(type => type.prices).map(price => Math.ceil(price.priceMinor / (price.party ?? 1))),
  )

function byEvent<Item extends { eventId: string }>(items: readonly Item[]): (eventId: string) => Item[] {
  const groups = groupsOf(items, item => item.eventId)
  return eventId => groups.get(eventId) ?? []
}

/** @returns a function that goes through an event's inventory seat by seat */
export function placesOf({ areas, sections, ticketTypes, unusable }: StoredProgramme) {
  const [areasOf, typesOf, unusableOf] = [byEvent(areas), byEvent(ticketTypes), byEvent(unusable)]
  return ({ eventId }: Event) => {
    const types = typesOf(eventId).toSorted(
      (one, other) => one.rank - other.rank || (one.name < other.name ? -1 : 1),
    )
    const zones = new Map<string, PricedZone>()
    const seatIn = (zone: string) => {
      const selling = types.filter(({ sells }) => sells.by === 'zones' && sells.zones.includes(zone))
      const seat = { zone: selling[0]?.name ?? noZone, topMinor: topOf(selling) }
      zones.set(zone, seat)
      return seat
    }
    /** A standing area, or the seats of a seated area by slot. */
    const places = new Map<string, PricedZone | PricedZone[]>()
    /** The number of places in each zone, less the technical holds. */
    const offered = new Map<PricedZone, number>()
    const offer = (place: PricedZone, capacity: number) =>
      offered.set(place, (offered.get(place) ?? 0) + capacity)
    for (const area of areasOf(eventId)) {
      if (area.kind === 'general-admission') {
        const topMinor = topOf(
          types.filter(({ sells }) => sells.by === 'area' && sells.areaId === area.areaId),
        )
        const place = { zone: area.name, topMinor }
        places.set(area.areaId, place)
        offer(place, area.capacity - (area.withdrawn?.length ?? 0))
        continue
      }
      const section = sections.find(
        section => section.venueId === area.venueId && section.sectionId === area.sectionId,
      )
      const seats: PricedZone[] = []
      places.set(area.areaId, seats)
      for (const row of section?.rows ?? [])
        for (const { slot, zone, insteadOf } of row.seats) {
          const seat = zones.get(zone) ?? seatIn(zone)
          seats[slot] = seat
          offer(seat, insteadOf ? 0 : 1)
        }
    }
    const at = ({ areaId, slot }: Place) => {
      const found = places.get(areaId)
      return Array.isArray(found) ? found[slot] : found
    }
    for (const place of unusableOf(eventId).flatMap(place => at(place) ?? [])) offer(place, -1)
    return { offered, zoneOf: (place: Place) => at(place)?.zone ?? noZone }
  }
}
