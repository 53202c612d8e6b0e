import { expect, it } from 'vitest'
import { event, ticketType } from '#shared/events/event'
import { emptyState } from '../../../data/replica/state'
import { eventsAhead } from './all-checks'

const nowMs = Date.parse('2026-11-20T17:00:00Z')

/** Builds a state from a map of event names to their start time and sale status. */
function stateOf(events: Record<string, { start: string; status?: 'on-sale' | 'closed' | 'cancelled' }>) {
  const state = emptyState()
  for (const [name, { start, status = 'on-sale' }] of Object.entries(events)) {
    const value = event.parse({
      eventId: name,
      name,
      slug: name,
      description: '',
      location: 'Hall',
      type: 'Concert',
      venueId: 'house',
      currency: 'EUR',
      start,
      status,
    })
    const type = ticketType.parse({
      eventId: name,
      type: 'floor',
      name: 'Standing',
      rank: 1,
      state: 'on-sale',
      sells: { by: 'area', areaId: 'floor' },
      prices: [{ priceType: 'adult', name: 'Adult', priceMinor: 15_00 }],
    })
    state.inventories.set(name, {
      event: { value, modRevision: 1 },
      areas: new Map(),
      ticketTypes: new Map([['floor', { value: type, modRevision: 1 }]]),
    })
  }
  return state
}

it('lists the events in the next 24 hours that cannot be sold', () => {
  const state = stateOf({
    Recital: { start: '2026-11-20T20:00:00Z' },
    LateShow: { start: '2026-11-21T01:00:00Z', status: 'closed' },
    Matinee: { start: '2026-11-20T14:00:00Z', status: 'closed' },
    NextDay: { start: '2026-11-21T20:00:00Z', status: 'closed' },
    CalledOff: { start: '2026-11-20T20:00:00Z', status: 'cancelled' },
  })
  expect(eventsAhead(state, nowMs)).toEqual({ is: 'not-ready', figure: 2, names: ['LateShow (01:00)'] })
})

it('reports no problem on a day without events', () => {
  expect(eventsAhead(emptyState(), nowMs)).toEqual({ is: 'ready', figure: 0, names: [] })
})
