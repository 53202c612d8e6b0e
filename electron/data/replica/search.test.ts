import { describe, expect, it } from 'vitest'
import type { Event } from '#shared/events/event'
import { createEventSearch } from './search'
import { emptyState, type ReplicaState } from './state'

const event = (eventId: string, fields: Partial<Event>): Event => ({
  eventId,
  name: eventId,
  slug: eventId,
  description: '',
  location: 'Great Hall',
  type: 'Concert',
  start: '2026-12-01T19:00:00Z',
  venueId: 'house',
  status: 'on-sale',
  currency: 'EUR',
  ...fields,
})

function searching(...events: Event[]) {
  const search = createEventSearch()
  const state: ReplicaState = emptyState()
  const put = (value: Event) => {
    state.inventories.set(value.eventId, {
      event: { value, modRevision: 1 },
      areas: new Map(),
      ticketTypes: new Map(),
    })
    search.update(value.eventId, state.inventories.get(value.eventId))
  }
  for (const value of events) put(value)
  const find = (query: object, left = () => 1) =>
    search.find(
      state,
      { text: '', withTicketsLeft: false, limit: 10, ...query },
      left,
      Date.parse('2026-11-30T12:00Z'),
    )
  const why = (text: string) => search.why(state, text, find({ text }))
  return { find, put, why }
}

it('finds an umlaut that is typed as two letters, and two letters that are typed as an umlaut', () => {
  const { find, why } = searching(
    event('e1', { name: 'Köln Concert', presenter: 'Ute Boehm' }),
    event('e2', {}),
  )
  for (const text of ['koeln', 'koln conc', 'köln böhm']) expect(find({ text })).toEqual(['e1'])
  expect(why('koeln böhm')).toEqual({ e1: 'Ute Boehm' })
  expect(find({ text: '?' })).toEqual([])
})

describe('the event search', () => {
  const suites = event('e1', { name: 'Winter Suites', start: '2026-12-03T19:00:00Z' })
  const film = event('e2', {
    name: 'The Winter Journey',
    type: 'Film',
    location: 'Studio',
    start: '2026-12-01T19:00:00Z',
  })
  const talk = event('e3', {
    name: 'Plain Talk',
    description: 'Winter stories.',
    start: '2026-12-02T19:00:00Z',
  })

  it('matches word prefixes, ranking names above descriptions', () => {
    const found = searching(talk, suites, film).find({ text: 'wint' })
    expect(found).toHaveLength(3)
    expect(found.at(-1)).toBe('e3')
  })

  it('returns the matching words if they are not in the event’s name', () => {
    const { why } = searching(
      event('e1', {
        name: 'Amara Diallo',
        description: 'Songs from the coast. Support: Kofi Brennan, and friends.',
      }),
      event('e2', { name: 'Brennan sings', description: 'With Kofi Brennan.' }),
      event('e3', { name: 'Plain Talk', presenter: 'The Brennan Players' }),
    )
    expect(why('brennan')).toEqual({ e1: 'Kofi Brennan', e3: 'The Brennan Players' })
    expect(why('')).toEqual({})
  })

  it('requires every word to match', () => {
    expect(searching(suites, film).find({ text: 'winter jour' })).toEqual(['e2'])
  })

  it('filters by type and place case-insensitively, with or without text', () => {
    const { find } = searching(suites, film, talk)
    expect(find({ type: 'film' })).toEqual(['e2'])
    expect(find({ text: 'winter', location: 'great hall' })).toEqual(['e1', 'e3'])
  })

  it('sorts by start time when there is no text, and omits sold-out events on request', () => {
    const { find } = searching(suites, film, talk)
    expect(find({})).toEqual(['e2', 'e3', 'e1'])
    expect(find({ withTicketsLeft: true }, () => 0)).toEqual([])
  })

  it('finds an edited event by its new name and no longer by its old one', () => {
    const { find, put } = searching(suites)
    put({ ...suites, name: 'Summer Suites' })
    expect(find({ text: 'summer' })).toEqual(['e1'])
    expect(find({ text: 'winter' })).toEqual([])
  })
})

it('finds an event without its accents, and by its day', () => {
  const { find } = searching(
    event('e1', { name: 'The Big Céilí' }),
    event('e2', { name: 'O’Connor in Łódź', start: '2026-12-26T20:00:00Z' }),
  )
  expect(find({ text: 'ceili' })).toEqual(['e1'])
  for (const text of ['oconnor', 'lodz', 'saturday', '26 dec', '20:00', 'concert sat'])
    expect(find({ text }), text).toEqual(['e2'])
  expect(find({ text: 'ceili saturday' })).toEqual([])
})

it('lists the dates of a run in order, however they were edited', () => {
  const date = (day: number) =>
    event(`e${day}`, { name: 'Blithe Spirit', start: `2026-12-0${day}T19:00:00Z` })
  const { find, put } = searching(...[3, 1, 2].map(date))
  put(date(1))
  expect(find({ text: 'blithe', limit: 2 })).toEqual(['e1', 'e2'])
})
