import type { Faker } from '@faker-js/faker'
import type { Area, Event, Price, TicketType } from '#shared/events/event'
import { seatLabel } from '#shared/halls/place-label'
import type { BulkEntry } from '../../../cluster/etcd/bulk'
import { keyspace } from '../../../data/keyspace'
import type { Random } from '../../../services/demo/venue/random'
import type { PopulateSettings } from './settings'
import type { PopulatedVenue } from './venues'

/** A ticket type and its places, in the order in which they are sold. */
export interface PopulatedOffer {
  ticketType: TicketType
  areaId: string
  areaName: string
  capacity: number
  sold: number
  /** The place at position `index` in the order of sale. */
  place(index: number): { slot: number; placeLabel: string }
}

/** An event whose tickets are being sold. */
export interface EventOnSale {
  event: Event
  areas: Area[]
  offers: PopulatedOffer[]
  /** The event's weight when buyers choose among events. */
  popularity: number
}

export const priceTypes = [
  { priceType: 'adult', name: 'Adult', share: 1 },
  { priceType: 'concession', name: 'Concession', share: 0.75 },
  { priceType: 'child', name: 'Child', share: 0.5 },
] as const

export function leftOf({ offers }: EventOnSale): number {
  return offers.reduce((left, { capacity, sold }) => left + capacity - sold, 0)
}

/** Generates an event that starts on a quarter hour within 90 days after `sales.untilMs`. */
export function drawEvent(
  { settings, faker, random }: { settings: PopulateSettings; faker: Faker; random: Random },
  venues: readonly PopulatedVenue[],
  sales: { fromMs: number; untilMs: number },
): EventOnSale {
  const venue = random.pick(venues)
  const eventId = faker.string.uuid()
  const name = faker.music.songName()
  const quarterMs = 15 * 60_000
  const startMs = Math.ceil(sales.untilMs / quarterMs) * quarterMs + random.below(90 * 96) * quarterMs
  const event: Event = {
    eventId,
    name,
    slug: faker.helpers.slugify(name).toLowerCase(),
    description: faker.lorem.sentences(2),
    presenter: faker.person.fullName(),
    location: venue.location,
    type: random.pick(settings.types),
    venueId: venue.venue.venueId,
    start: new Date(startMs).toISOString(),
    status: 'on-sale',
    currency: settings.currency,
    salesFrom: new Date(sales.fromMs).toISOString(),
  }
  const seated = random.next() < settings.seatedProbability
  const sale = seated
    ? seatedInventory(event, venue, settings, random)
    : standingInventory(event, settings, random)
  return { event, ...sale, popularity: 0.05 + random.next() ** 3 }
}

export function* eventEntries({ event, areas, offers }: EventOnSale): Generator<BulkEntry> {
  const { eventId } = event
  yield { key: keyspace.event.key(eventId), value: keyspace.event.encode(event) }
  for (const area of areas)
    yield { key: keyspace.area.key(eventId, area.areaId), value: keyspace.area.encode(area) }
  for (const { ticketType } of offers)
    yield {
      key: keyspace.ticketType.key(eventId, ticketType.type),
      value: keyspace.ticketType.encode(ticketType),
    }
}

/** An event's areas and the offers for them. */
type SaleSetup = Pick<EventOnSale, 'areas' | 'offers'>

/** Picks some ticket types and gives each its own area, whose places are sold in random order. */
function standingInventory({ eventId }: Event, settings: PopulateSettings, random: Random): SaleSetup {
  const { ticketTypes, ticketsMin, ticketsMax } = settings
  const types = random.shuffled(ticketTypes).slice(0, 1 + random.below(ticketTypes.length))
  const areas = types.map((type): Area => {
    const capacity = ticketsMin + random.below(ticketsMax - ticketsMin + 1)
    return { kind: 'general-admission', eventId, areaId: type, name: capitalized(type), capacity }
  })
  const offers = areas.map(({ areaId, name, capacity }, rank): PopulatedOffer => {
    const first = random.below(capacity)
    const step = strideThrough(capacity, random)
    return {
      ticketType: ticketType(
        { eventId, type: areaId, rank, sells: { by: 'area', areaId } },
        settings,
        random,
      ),
      areaId,
      areaName: name,
      capacity,
      sold: 0,
      place: index => ({ slot: (first + index * step) % capacity, placeLabel: name }),
    }
  })
  return { areas, offers }
}

/** Uses the venue's hall, with a ticket type for each price zone. Seats sell in order, so that parties sit together. */
function seatedInventory(
  { eventId }: Event,
  { venue, hall }: PopulatedVenue,
  settings: PopulateSettings,
  random: Random,
): SaleSetup {
  const seats = hall.rows.flatMap(row => row.seats.map(seat => ({ row: row.label, ...seat })))
  const { sectionId: areaId, name: areaName } = hall
  const zones = [...new Set(seats.map(({ zone }) => zone))]
  const offers = zones.map((zone, rank): PopulatedOffer => {
    const ofZone = seats.filter(seat => seat.zone === zone)
    return {
      ticketType: ticketType(
        { eventId, type: zone, rank, sells: { by: 'zones', zones: [zone] } },
        settings,
        random,
      ),
      areaId,
      areaName,
      capacity: ofZone.length,
      sold: 0,
      place(index) {
        const seat = ofZone[index]
        if (!seat) throw new RangeError(`zone ${zone} has no seat ${index}`)
        return { slot: seat.slot, placeLabel: seatLabel(seat.row, seat.label) }
      },
    }
  })
  const area: Area = {
    kind: 'seated',
    eventId,
    areaId,
    name: areaName,
    venueId: venue.venueId,
    sectionId: areaId,
    sectionVersion: 1,
    capacity: seats.length,
  }
  return { areas: [area], offers }
}

function ticketType(
  what: Pick<TicketType, 'eventId' | 'type' | 'rank' | 'sells'>,
  { priceMin, priceMax }: PopulateSettings,
  random: Random,
): TicketType {
  const adultMinor = Math.round(100 * (priceMin + random.next() * (priceMax - priceMin)))
  const prices = priceTypes.map(({ priceType, name, share }): Price => {
    // Round to ten cents, like real prices.
    return { priceType, name, priceMinor: Math.round((adultMinor * share) / 10) * 10 }
  })
  return { ...what, name: capitalized(what.type), prices, limits: {}, state: 'on-sale' }
}

/** Returns a step that is coprime to `count`, so that it visits every number below `count` once before it repeats. */
function strideThrough(count: number, random: Random): number {
  for (;;) {
    const step = 1 + random.below(count)
    if (greatestDivisor(step, count) === 1) return step
  }
}

function greatestDivisor(a: number, b: number): number {
  return b === 0 ? a : greatestDivisor(b, a % b)
}

function capitalized(word: string): string {
  return word.charAt(0).toUpperCase() + word.slice(1)
}
