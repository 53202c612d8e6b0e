import type { Event } from '#shared/events/event'
import { slugOf } from '#shared/events/event-details'
import type { KeyValue, Op } from '../../../cluster/etcd/model'
import { absent, put, unchanged } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import type { ShopEvent, ShopOffer } from '../file/shop'
import type { Unit } from './batches'
import type { VenueImportTerms } from './terms'

const halfDayMs = 12 * 3_600_000

/** An event stays a draft until its orders are imported, so that no till can sell the places that those orders need. */
export function draftUnit(from: ShopEvent, terms: VenueImportTerms): Unit {
  const { eventId, oldId, name, description, location, type, date, offers } = from
  const event: Event = {
    eventId,
    name,
    slug: slugOf(name),
    description,
    location,
    type,
    start: new Date(date.atMs).toISOString(),
    // The start time is unknown, so the event stays on sale all day.
    ...(!date.hasTime && { salesUntil: new Date(date.atMs + halfDayMs).toISOString() }),
    venueId: terms.venueId,
    status: 'draft',
    currency: terms.currency,
    imported: { id: oldId, date: date.text },
  }
  const key = keyspace.event.key(eventId)
  const parts = [...offers.values()].flatMap((offer, rank) => offerOps(eventId, offer, rank, terms))
  return { guards: [absent(key)], ops: [put(key, keyspace.event.encode(event)), ...parts] }
}

/** Each ticket type gets its own standing area and a single price. */
function offerOps(
  eventId: string,
  offer: ShopOffer,
  rank: number,
  { priceType, priceName }: VenueImportTerms,
): Op[] {
  const { type, name, total_quantity: capacity, price: priceMinor } = offer
  const area = keyspace.area.encode({ kind: 'general-admission', eventId, areaId: type, name, capacity })
  const ticketType = keyspace.ticketType.encode({
    eventId,
    type,
    name,
    rank,
    sells: { by: 'area', areaId: type },
    prices: [{ priceType, name: priceName, priceMinor }],
    state: 'on-sale',
  })
  return [
    put(keyspace.area.key(eventId, type), area),
    put(keyspace.ticketType.key(eventId, type), ticketType),
  ]
}

export const withStatus = (kv: KeyValue, status: Event['status']): Unit => ({
  guards: [unchanged(kv.key, kv.modRevision)],
  ops: [put(kv.key, keyspace.event.encode({ ...keyspace.event.edit(kv), status }))],
})
