import type { Faker } from '@faker-js/faker'
import type { Section, Venue } from '#shared/halls/venue'
import type { BulkEntry } from '../../../cluster/etcd/bulk'
import { keyspace } from '../../../data/keyspace'
import type { PopulateSettings } from './settings'

/** Every populated venue has the same hall, with straight rows. Each ticket type has a price zone, from front to back. */
const rowLetters = 'ABCDEFGHJKLMNPQR'
const rowCount = rowLetters.length
const seatsPerRow = 20
const defaultLocations = 12

export interface PopulatedVenue {
  venue: Venue
  hall: Section
  /** The location shown on this venue's events. */
  location: string
}

/** One venue for each location. */
export function createVenues(settings: PopulateSettings, faker: Faker): PopulatedVenue[] {
  const { seed, timeZone, ticketTypes } = settings
  const locations =
    settings.locations ?? faker.helpers.uniqueArray(() => faker.location.city(), defaultLocations)
  return locations.map((location, index) => {
    const venueId = `p${seed}-${index + 1}`
    const venue: Venue = {
      venueId,
      name: `${faker.location.street()} Hall`,
      city: location,
      timeZone,
      businessDayStartsAt: '04:00',
      capacity: rowCount * seatsPerRow,
      stages: [
        {
          stageId: 'stage',
          label: 'Stage',
          points: [
            [-8, -8],
            [8, -8],
            [8, -3],
            [-8, -3],
          ],
        },
      ],
    }
    return { venue, hall: hallOf(venueId, ticketTypes), location }
  })
}

export function* venueEntries(venues: readonly PopulatedVenue[]): Generator<BulkEntry> {
  for (const { venue, hall } of venues) {
    yield { key: keyspace.venue.key(venue.venueId), value: keyspace.venue.encode(venue) }
    yield { key: keyspace.section.key(hall.venueId, hall.sectionId), value: keyspace.section.encode(hall) }
  }
}

function hallOf(venueId: string, ticketTypes: readonly string[]): Section {
  return {
    venueId,
    sectionId: 'hall',
    version: 1,
    name: 'Hall',
    stageId: 'stage',
    rows: Array.from({ length: rowCount }, (_, row) => ({
      label: rowLetters.charAt(row),
      seats: Array.from({ length: seatsPerRow }, (_, position) => ({
        slot: row * seatsPerRow + position,
        label: String(position + 1),
        x: (position - (seatsPerRow - 1) / 2) * 1.05,
        y: row * 1.25,
        zone: ticketTypes[Math.floor((row * ticketTypes.length) / rowCount)] ?? 'all',
        kind: 'seat',
      })),
    })),
  }
}
