import type { Event } from '#shared/events/event'
import type { EventChoices, PlanChoice, Scheduled } from '#shared/events/make-events'
import type { VenueListName } from '#shared/events/venue-lists'
import type { PlanVersion } from '#shared/halls/halls'
import { seatCountOf } from '#shared/halls/plan'
import type { Seat, Section } from '#shared/halls/venue'
import { formatVersions, keyspace, planKey } from '../../data/keyspace'
import { type ReplicaState, venueCurrency, venueOf } from '../../data/replica'
import { reaches } from '../../terminal/format-version'
import { knownEvents, openEvents } from './known-events'
import { entriesOf } from './lists/entries'

/** The options for creating an event: the venue's halls, sections and lists, and the events already scheduled. */
export function eventChoices(state: ReplicaState, nowMs: number): EventChoices {
  const venue = venueOf(state)
  const names = (list: VenueListName) => entriesOf(state, list, nowMs).map(({ name }) => name)
  const events = knownEvents(state).map(({ event }) => event)
  const loose = [...state.sections.values()]
    .map(({ value }) => value)
    .filter(({ venueId, areaId }) => venueId === venue?.venueId && areaId === undefined)
  return {
    ...(venue && { venueId: venue.venueId }),
    currency: venueCurrency(state),
    types: names('eventTypes'),
    locations: names('locations'),
    ticketTypes: names('ticketTypes'),
    priceTypes: entriesOf(state, 'priceTypes', nowMs).map(({ priceType = '', ...kind }) => ({
      priceType,
      ...kind,
    })),
    schedule: scheduleOf(state, nowMs),
    hasAllPrices: reaches(state, formatVersions.ownHalls),
    plans: venue ? planChoices(state, venue.venueId, events) : [],
    sections: loose.map(section => ({
      sectionId: section.sectionId,
      name: section.name,
      zones: [...seatsByZone(seatsOf([section]))]
        .map(([zone, seats]) => ({ zone, seats }))
        .sort((a, b) => (a.zone < b.zone ? -1 : 1)),
      seats: seatCountOf(section),
    })),
  }
}

function scheduleOf(state: ReplicaState, nowMs: number): Scheduled[] {
  return openEvents(state, nowMs)
    .map(({ event: { eventId, name, start, end, location, status, plan, productionId } }) => {
      return { eventId, name, start, end, location, status, hallId: plan?.hallId, productionId }
    })
    .sort((a, b) => Date.parse(a.start) - Date.parse(b.start))
}

/** Sorted by hall name, then in the order of each hall's layouts. */
function planChoices(state: ReplicaState, venueId: string, events: readonly Event[]): PlanChoice[] {
  const inUse = new Set(events.flatMap(({ plan }) => (plan ? planKey(plan) : [])))
  const versions = [...state.plans].flatMap(([key, { value }]) =>
    value.state === 'published' || inUse.has(key) ? [value] : [],
  )
  const sectionsOf = ({ sections }: PlanVersion) =>
    sections.flatMap(one => state.sections.get(keyspace.section.key(venueId, one.sectionId))?.value ?? [])
  return [...state.halls.values()]
    .map(({ value }) => value)
    .sort((a, b) => a.name.localeCompare(b.name))
    .flatMap(({ hallId, name: hallName, layouts, licensedCapacity }) =>
      layouts.flatMap(({ layoutId, name: layoutName }) =>
        versions
          .filter(one => one.hallId === hallId && one.layoutId === layoutId)
          .map(one => ({
            hallId,
            layoutId,
            hallName,
            layoutName,
            ...placesIn(one, sectionsOf(one), licensedCapacity),
          })),
      ),
    )
}

function placesIn(
  { version, state, zones, standing }: PlanVersion,
  sections: readonly Section[],
  licensed: number | undefined,
) {
  const seats = seatsOf(sections)
  const painted = seatsByZone(seats)
  return {
    version,
    isPublished: state === 'published',
    heldBack: seats.filter(seat => seat.heldFor).length,
    ...(licensed && { licence: { capacity: licensed, seats: seats.filter(seat => !seat.insteadOf).length } }),
    sections: sections.map(section => ({ name: section.name, seats: seatCountOf(section) })),
    standing: standing.map(({ areaId, name, capacity }) => ({ areaId, name, capacity })),
    zones: zones
      .map(zone => ({ ...zone, seats: painted.get(zone.zoneId) ?? 0 }))
      .filter(zone => zone.seats > 0),
  }
}

const seatsOf = (sections: readonly Section[]) =>
  sections.flatMap(({ rows }) => rows.flatMap(row => row.seats))

function seatsByZone(seats: readonly Seat[]): Map<string, number> {
  const counts = new Map<string, number>()
  for (const { zone } of seats) counts.set(zone, (counts.get(zone) ?? 0) + 1)
  return counts
}
