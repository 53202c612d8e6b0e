import { describe, expect, it } from 'vitest'
import type { TerminalClient } from '#shared/contract/index'
import type { Inventory } from '#shared/events/contract'
import { detailsOf } from '#shared/events/event-details'
import { copyOf, draftOf, type EventDraft, emptyDraft, type TicketDraft } from './draft'
import { draftProblems, type SavedEventStatus } from './problems'
import { areaFrom, detailsFrom, ticketFrom } from './reading'
import { makeEvent, stepsBetween } from './steps'

const timeZone = 'Europe/Dublin'
const nowMs = Date.parse('2026-07-01T12:00:00Z')
const choices = {
  venueId: 'house',
  currency: 'EUR',
  types: [],
  locations: [],
  sections: [],
  plans: [],
  ticketTypes: [],
  schedule: [],
  hasAllPrices: false,
  priceTypes: [
    { priceType: 'adult', name: 'Adult' },
    { priceType: 'child', name: 'Child' },
    { priceType: 'member', name: 'Member' },
  ],
}

const inventory: Inventory = {
  event: {
    eventId: 'club',
    slug: 'club',
    name: 'Club',
    description: '',
    location: 'Cellar',
    type: 'Club',
    start: '2026-07-03T19:30:00.000Z',
    venueId: 'house',
    status: 'on-sale',
    currency: 'EUR',
  },
  stages: [],
  areas: [
    {
      area: {
        kind: 'general-admission',
        eventId: 'club',
        areaId: 'pit',
        name: 'Pit',
        capacity: 300,
        withdrawn: [7],
      },
      states: '',
      holders: {},
    },
  ],
  ticketTypes: [
    {
      eventId: 'club',
      type: 'standing',
      name: 'Standing',
      rank: 0,
      limits: {},
      state: 'on-sale',
      sells: { by: 'area', areaId: 'pit' },
      prices: [{ priceType: 'adult', name: 'Adult', priceMinor: 20_00 }],
    },
  ],
}

const seen = draftOf(inventory, timeZone)
const edited = (change: (draft: EventDraft) => void): EventDraft => {
  const draft = structuredClone(seen)
  change(draft)
  return draft
}
const standing = { start: seen.details.start, claimed: new Map([['pit', 120]]) }
const problemsOf = (draft: EventDraft) => draftProblems(draft, { nowMs, timeZone, standing })

/** Returns the procedures that `work` calls, with their inputs. */
async function callsOf(work: (events: TerminalClient['events']) => Promise<unknown>) {
  const made: [string, unknown][] = []
  const events = new Proxy(
    {},
    {
      get: (_, name: string) => (input: unknown) =>
        Promise.resolve(made.push([name, input]) && inventory.event),
    },
  ) as TerminalClient['events']
  await work(events)
  return made
}

const calls = (wanted: EventDraft) =>
  callsOf(async events => {
    for (const step of stepsBetween('club', seen, wanted, timeZone)) await step(events)
  })

describe('the event form', () => {
  it('shows the event in the venue’s time zone, excluding slots that cannot be sold', () => {
    expect(seen.details.start).toBe('2026-07-03T20:30')
    expect(seen.areas).toMatchObject([{ capacity: '299' }])
    expect(seen.tickets).toMatchObject([{ prices: { adult: '20.00' }, limit: '' }])
    expect(detailsFrom(seen, timeZone)).toMatchObject({ start: inventory.event.start, doors: null })
    expect(problemsOf(seen)).toEqual({})
  })

  it.each([
    ['start', '2026-07-03T21:00', '2026-07-03T20:00:00.000Z'],
    ['end', '2026-07-03T23:30', '2026-07-03T22:30:00.000Z'],
    ['doors', '45', '2026-07-03T18:45:00.000Z'],
    ['salesFrom', '2026-07-02T10:00', '2026-07-02T09:00:00.000Z'],
    ['salesUntil', '2026-07-03T19:00', '2026-07-03T18:00:00.000Z'],
  ] as const)(
    'sends the stored times with their seconds when %s is changed',
    async (field, typed, instant) => {
      const event = {
        ...inventory.event,
        start: '2026-07-03T19:30:15Z',
        end: '2026-07-03T21:59:59.999Z',
        salesFrom: '2026-06-01T09:00:01Z',
        salesUntil: '2026-07-03T18:59:59Z',
        ...(field !== 'start' && { doors: '2026-07-03T19:00:20Z' }),
      }
      const [stored, shown] = [detailsOf(event), draftOf({ ...inventory, event }, timeZone)]
      const wanted = { ...shown, details: { ...shown.details, [field]: typed } }
      const sent = await callsOf(async events => {
        for (const step of stepsBetween('club', shown, wanted, timeZone, stored)) await step(events)
      })
      expect(sent).toEqual([
        ['edit', { eventId: 'club', seen: stored, wanted: { ...stored, [field]: instant } }],
      ])
    },
  )

  it('rejects times skipped by a daylight saving change, and duplicate names', () => {
    const twice = edited(({ details, areas, tickets }) => {
      Object.assign(details, { start: '2027-03-28T01:30', salesUntil: '2027-03-28T01:10' })
      areas.push({ areaId: 'bar', kind: 'general-admission', name: ' pit', capacity: '10' })
      for (const ticket of [...tickets]) tickets.push({ ...ticket, type: 'other', name: 'STANDING' })
      tickets.push({ ...(tickets[0] as TicketDraft), type: 'mask', name: '🎭' })
      tickets.push({ ...(tickets[0] as TicketDraft), type: 'tent', name: '🎪' })
    })
    expect(Object.keys(problemsOf(twice)).sort()).toEqual([
      ...['area.1.name', 'salesUntil', 'start', 'ticket.1.name'],
    ])
  })

  it('rejects rescheduling a performance that is long past and had customers', () => {
    const startOf = (start: string, hasBuyers: boolean) =>
      draftProblems(seen, { nowMs, timeZone, standing: { ...standing, start, hasBuyers } }).start
    expect(startOf('2023-07-02T20:30', true)).toMatch(/too far in the past/)
    expect([startOf('2023-07-02T20:30', false), startOf('2026-06-30T20:30', true)]).toEqual([
      undefined,
      undefined,
    ])
  })

  it('starts with one standing area and one ticket, and requires the remaining fields', () => {
    const draft = emptyDraft(choices)
    const problems = draftProblems(draft, { nowMs, timeZone, standing: { claimed: new Map() } })
    expect(Object.keys(problems)).toEqual([
      ...['name', 'type', 'location', 'start', 'area.0.capacity', 'ticket.0.price.adult'],
    ])
    expect(copyOf(seen, choices).details).toMatchObject({ name: 'Club', start: '' })
  })

  it.each<[string, (draft: EventDraft) => void]>([
    ['name', draft => Object.assign(draft.details, { name: 'n'.repeat(10_000) })],
    ['start', draft => Object.assign(draft.details, { start: '2026-07-01T12:00' })],
    ['doors', draft => Object.assign(draft.details, { doors: '2026-07-03T21:00' })],
    [
      'salesUntil',
      draft =>
        Object.assign(draft.details, { salesFrom: '2026-07-02T10:00', salesUntil: '2026-07-02T09:00' }),
    ],
    ['area.0.capacity', draft => Object.assign(draft.areas[0] ?? {}, { capacity: '119' })],
    ['ticket.0.price.adult', draft => Object.assign(draft.tickets[0]?.prices ?? {}, { adult: '-5' })],
    ['ticket.0.price.adult', draft => Object.assign(draft.tickets[0]?.prices ?? {}, { adult: '' })],
    ['ticket.0.note', draft => Object.assign(draft.tickets[0] ?? {}, { note: 'n'.repeat(161) })],
    ['ticket.0.limit', draft => Object.assign(draft.tickets[0] ?? {}, { limit: '0' })],
    ['ticket.0.sells', draft => Object.assign(draft.tickets[0] ?? {}, { sells: undefined })],
  ])('reports a problem with %s', (field, change) => {
    expect(Object.keys(problemsOf(edited(change)))).toEqual([field])
  })

  it('rejects a sale that closes days after the event, unless it was already saved that way', () => {
    const late = edited(draft => Object.assign(draft.details, { salesUntil: '2026-08-20T10:00' }))
    const wrongIn = (saved: SavedEventStatus) =>
      Object.keys(draftProblems(late, { nowMs, timeZone, standing: saved }))
    const all = [{ claimed: new Map() }, standing, { ...standing, closesLate: true }]
    expect(all.map(wrongIn)).toEqual([['salesUntil'], ['salesUntil'], []])
  })

  it('keeps the start of an event that has begun', () => {
    const late = Date.parse('2026-07-04T12:00:00Z')
    expect(draftProblems(seen, { nowMs: late, timeZone, standing })).toEqual({})
  })
})

describe('saving', () => {
  it('sends nothing if the form is unchanged, regardless of other changes to the event', async () => {
    expect(await calls(structuredClone(seen))).toEqual([])
  })

  it('sends only the changes, adding areas before their tickets and removing them afterwards', async () => {
    const wanted = edited(draft => {
      draft.details.name = 'Late Club'
      draft.columns.push({ priceType: 'child', name: 'Child' })
      draft.areas = [{ areaId: 'floor', kind: 'general-admission', name: 'Floor', capacity: '50' }]
      draft.tickets = [
        {
          type: 'floor',
          name: 'Floor',
          note: '',
          limit: '4',
          sells: { by: 'area' as const, areaId: 'floor' },
          prices: { adult: '12', child: '' },
        },
      ]
    })
    const made = await calls(wanted)
    expect(made.map(([name]) => name)).toEqual([
      ...['edit', 'addArea', 'addTicketType', 'removeTicketType', 'removeArea'],
    ])
    expect(made[2]?.[1]).toMatchObject({
      ticketType: { perOrder: 4, prices: [{ priceType: 'adult', priceMinor: 12_00 }] },
    })
  })

  it('adds the new price before removing the last existing one', async () => {
    const wanted = edited(draft => {
      draft.columns.push({ priceType: 'child', name: 'Child' })
      Object.assign(draft.tickets[0] ?? {}, { prices: { adult: '', child: '9.5' }, limit: '2' })
      Object.assign(draft.areas[0] ?? {}, { name: 'The pit', capacity: '400' })
    })
    expect(await calls(wanted)).toMatchObject([
      ['renameArea', { areaId: 'pit', seen: 'Pit', wanted: 'The pit' }],
      ['setCapacity', { areaId: 'pit', capacity: 400, seenCapacity: 299 }],
      ['setLimit', { type: 'standing', perOrder: 2, seenPerOrder: null }],
      ['addPrice', { price: { priceType: 'child', name: 'Child', priceMinor: 9_50 } }],
      ['removePrice', { priceType: 'adult', seenMinor: 20_00 }],
    ])
  })

  it('retries a create whose response was lost, then applies the edits made since', async () => {
    const sent = edited(({ details }) => Object.assign(details, { name: 'Late Club' }))
    const ids = { operationId: 'o1', eventId: 'club', status: 'draft' as const }
    const made = await callsOf(events => makeEvent(events, ids, { first: seen, sent }, timeZone))
    expect(made).toMatchObject([
      ['create', { ...ids, details: { name: 'Late Club' } }],
      ['edit', { eventId: 'club', seen: { name: 'Club' }, wanted: { name: 'Late Club' } }],
    ])
    const [once, ...more] = await callsOf(events => makeEvent(events, ids, { first: sent, sent }, timeZone))
    expect([once?.[0], more]).toEqual(['create', []])
  })

  it('carries all of the event’s details over to a copy', () => {
    expect(seen.areas.map(areaFrom)).toEqual([
      { kind: 'general-admission', areaId: 'pit', name: 'Pit', capacity: 299 },
    ])
    expect(seen.tickets.map(ticket => ticketFrom(ticket, seen))).toMatchObject([
      { type: 'standing', perOrder: null, prices: [{ priceMinor: 20_00 }] },
    ])
  })
})
