import type { EventChoices, ManagedEvent } from '#shared/contract/make-events'
import { isListed } from '#shared/domain/event'
import type { Section } from '#shared/domain/venue'
import { eventRow, type ReplicaState, settingOf, venueOf } from '../../replica'
import { firstNames } from '../first-names'

/** One page of drafts (the next first) or of past events (the latest first). */
export function listEvents(
  state: ReplicaState,
  { which, offset, limit }: { which: 'drafts' | 'over'; offset: number; limit: number },
  nowMs: number,
): { events: ManagedEvent[]; more: boolean } {
  const isOver = (row: ManagedEvent) => row.status === 'archived' || !isListed(row, nowMs)
  const found = [...state.houses.values()]
    .flatMap(house => eventRow(house) ?? [])
    .filter(row => (row.status === 'draft' ? which === 'drafts' : which === 'over' && isOver(row)))
    .sort((a, b) => (a.start < b.start ? -1 : a.start > b.start ? 1 : a.name.localeCompare(b.name)))
  if (which === 'over') found.reverse()
  return { events: found.slice(offset, offset + limit), more: found.length > offset + limit }
}

/** What an event of this house can be made of: its sections, and the words its other events use. */
export function eventChoices(state: ReplicaState): EventChoices {
  const venue = venueOf(state)
  const names = (list: 'eventTypes' | 'locations') => settingOf(state, list)?.names ?? []
  const events = [...state.houses.values()].flatMap(house => house.event?.value ?? [])
  const sections = [...state.sections.values()].filter(({ value }) => value.venueId === venue?.venueId)
  const priceTypes = settingOf(state, 'priceTypes')?.types
  return {
    ...(venue && { venueId: venue.venueId }),
    currency: settingOf(state, 'venue')?.currency ?? events[0]?.currency ?? 'EUR',
    types: sorted([...names('eventTypes'), ...events.map(({ type }) => type)]),
    locations: sorted([...names('locations'), ...events.map(({ location }) => location)]),
    priceTypes:
      priceTypes?.map(({ priceType, name }) => ({ priceType, name })) ??
      (['adult', 'child', 'concession'] as const).map(priceType => ({
        priceType,
        name: firstNames(state)[priceType],
      })),
    sections: sections.map(({ value }) => ({
      sectionId: value.sectionId,
      name: value.name,
      zones: zonesOf(value),
      seats: value.rows.reduce((sum, row) => sum + row.seats.length, 0),
    })),
  }
}

function zonesOf({ rows }: Section): { zone: string; seats: number }[] {
  const seats = new Map<string, number>()
  for (const row of rows) for (const { zone } of row.seats) seats.set(zone, (seats.get(zone) ?? 0) + 1)
  return [...seats]
    .map(([zone, count]) => ({ zone, seats: count }))
    .sort((a, b) => (a.zone < b.zone ? -1 : 1))
}

const sorted = (names: readonly string[]) => [...new Set(names)].sort((a, b) => a.localeCompare(b))
