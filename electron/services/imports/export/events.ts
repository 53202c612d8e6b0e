import { groupsOf } from '#shared/base/groups'
import { localAt } from '#shared/base/local-time'
import { amountText } from '#shared/base/money'
import type { Area, Event, TicketType } from '#shared/events/event'
import { placeCount } from '#shared/events/place-count'
import { keptLines } from '#shared/orders/order-rules'
import { dateIn } from '../file/dates'
import { eventIdOf } from '../file/ids'
import { listKeys } from '../file/shapes'
import type { ExportSnapshot } from './stored'

/** An event in TickETCD's format. `tickets` is keyed by the venue's id for each type. */
export interface OldEvent {
  id: string
  value: Pick<Event, 'name' | 'description' | 'location' | 'type'> & {
    date: string
    current_quantity: number
  }
  tickets: Map<
    string,
    { name: string; value: { total_quantity: number; current_quantity: number; price: number } }
  >
}

/** `2024-03-14 13:45`, as written by TickETCD's new event form. */
export const oldDate = (instant: string, timeZone: string): string =>
  localAt(Date.parse(instant), timeZone).replace('T', ' ')

/** The events that are or were on sale, keyed by the venue's event id. */
export function oldEventsOf(stored: ExportSnapshot): Map<string, OldEvent> {
  const typesOf = groupsOf(stored.ticketTypes, type => type.eventId)
  const areasOf = groupsOf(stored.areas, area => area.eventId)
  const soldOf = groupsOf(stored.orders.flatMap(keptLines), line => `${line.eventId} ${line.ticketType}`)
  const oldEvent = (event: Event): OldEvent => {
    const { eventId, name, description, location, type, imported, currency } = event
    const types = (typesOf.get(eventId) ?? []).sort((a, b) => a.rank - b.rank)
    const tickets: OldEvent['tickets'] = new Map()
    let left = 0
    for (const own of types) {
      const total = placesOf(own, areasOf.get(eventId) ?? [], stored)
      const current = total - (soldOf.get(`${eventId} ${own.type}`)?.length ?? 0)
      const price = Number(amountText(own.prices[0]?.priceMinor ?? 0, currency))
      const isUnique = types.every(other => other === own || other.name !== own.name)
      const value = { total_quantity: total, current_quantity: current, price }
      tickets.set(own.type, { name: isUnique ? own.name : own.type, value })
      left += current
    }
    const value = { name, description, location, type, date: dateOf(event, stored), current_quantity: left }
    // A copy of an imported event inherits its `imported` fields, so check that the id matches.
    return { id: imported && eventIdOf(imported.id) === eventId ? imported.id : eventId, value, tickets }
  }
  const shown = stored.events.filter(({ status }) => status !== 'draft' && status !== 'cancelled')
  return new Map(shown.map(event => [event.eventId, oldEvent(event)]))
}

/** A date keeps its original format until the event is moved. */
function dateOf({ start, imported }: Event, { timeZone, importZones }: ExportSnapshot): string {
  const readings = (date: string) =>
    importZones.flatMap(zone => [
      dateIn(date, zone),
      dateIn(date, zone, 'day-first'),
      dateIn(date, zone, 'month-first'),
    ])
  const isKept = imported && readings(imported.date).some(read => read?.atMs === Date.parse(start))
  return isKept ? imported.date : oldDate(start, timeZone)
}

function placesOf({ sells }: TicketType, areas: readonly Area[], { sections }: ExportSnapshot): number {
  const inArea = (area: Area) => {
    if (sells.by === 'area') return area.areaId === sells.areaId ? placeCount(area) : 0
    if (area.kind !== 'seated') return 0
    const section = sections.find(one => one.venueId === area.venueId && one.sectionId === area.sectionId)
    const seats = section?.rows.flatMap(row => row.seats) ?? []
    return seats.filter(seat => sells.zones.includes(seat.zone) && !seat.insteadOf).length
  }
  return areas.reduce((sum, area) => sum + inArea(area), 0)
}

/** TickETCD's static lists and its inverted index, in which every listed type and location has a key. */
export function* indexOf(
  events: readonly OldEvent[],
  { lists }: ExportSnapshot,
): Generator<[string, string[]]> {
  const names = new Map(lists)
  const listed = (key: string, used: string[]) => [...new Set([...(names.get(key) ?? []), ...used])]
  const words = events.flatMap(({ id, value: { name, description, location } }) =>
    [...new Set(`${name} ${description} ${location}`.toLowerCase().match(/[\p{L}\p{M}\p{N}_]+/gu))].map(
      word => ({ word, id }),
    ),
  )
  for (const [word, found] of groupsOf(words, ({ word }) => word))
    yield [`search:text:${word}`, found.map(({ id }) => id)]
  for (const [field, key] of [
    ['type', listKeys.eventTypes],
    ['location', listKeys.locations],
  ] as const) {
    const groups = groupsOf(events, ({ value }) => value[field])
    const all = listed(key, [...groups.keys()])
    yield [key, all]
    for (const name of all) yield [`search:${field}:${name}`, groups.get(name)?.map(({ id }) => id) ?? []]
  }
  const used = events.flatMap(({ tickets }) => [...tickets.values()].map(({ name }) => name))
  yield [listKeys.ticketTypes, listed(listKeys.ticketTypes, used)]
}
