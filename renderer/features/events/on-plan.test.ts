import { describe, expect, it } from 'vitest'
import type { EventChoices, PlanChoice } from '#shared/events/make-events'
import { firstDraft, fittingItsPlan, licenceFor, onPlan, onPublished } from './on-plan'
import { draftProblems } from './problems'
import { gapFillers, sharedChanges } from './production/reach'

const zone = (name: string) => ({ zoneId: name.toLowerCase(), name, seats: 10 })
const pit = { areaId: 'pit', name: 'Pit', capacity: 80 }
const first: PlanChoice = {
  hallId: 'main',
  layoutId: 'usual',
  version: 1,
  hallName: 'Main stage',
  layoutName: 'Usual',
  isPublished: true,
  heldBack: 0,
  sections: [],
  standing: [pit],
  zones: ['Front', 'Back', 'Side'].map(zone),
}
const studio: PlanChoice = { ...first, hallId: 'studio', hallName: 'Studio', zones: [] }
const choicesWith = (...plans: PlanChoice[]): EventChoices => ({
  currency: 'EUR',
  types: [],
  locations: [],
  ticketTypes: [],
  sections: [],
  schedule: [],
  hasAllPrices: false,
  priceTypes: [{ priceType: 'adult', name: 'Adult' }],
  plans,
})

describe('the form for an event in a hall', () => {
  it('defaults to the only hall, with its location and a ticket for each zone and standing area', () => {
    expect(firstDraft(choicesWith(first))).toMatchObject({
      details: { location: 'Main stage' },
      areas: [{ name: 'Pit', capacity: '80' }],
      tickets: ['Front', 'Back', 'Side', 'Pit'].map(name => ({ name })),
    })
    expect(firstDraft(choicesWith(first, studio)).plan).toBeUndefined()
    expect(firstDraft(choicesWith(first, studio), studio).details.location).toBe('Studio')
  })

  it('rejects more places than the hall is licensed for, unless the event already has them', () => {
    const draft = firstDraft(choicesWith(first))
    const problem = (capacity: number, areas: typeof draft.areas = []) =>
      draftProblems(draft, {
        nowMs: 0,
        timeZone: 'UTC',
        standing: { claimed: new Map(), areas },
        licence: { capacity, seats: 30 },
      })['area.0.capacity']
    expect([problem(110), problem(109), problem(109, draft.areas)]).toEqual([
      undefined,
      'The total capacity is 110, but the hall is licensed for 109.',
      undefined,
    ])
  })

  it('applies the named hall’s licensed capacity to an event without a plan', () => {
    const choices = choicesWith({ ...first, licence: { capacity: 320, seats: 300 } })
    const { details, ...draft } = onPlan(firstDraft(choices), undefined, choices)
    const at = (location: string) => licenceFor(choices, { ...draft, details: { ...details, location } })
    expect([at(first.hallName.toUpperCase()), at('The Park')]).toEqual([
      { capacity: 320, seats: 0 },
      undefined,
    ])
  })

  it('moves to a newer version, keeping its prices and its unsold zones', () => {
    const draft = firstDraft(choicesWith(first))
    const tickets = draft.tickets.flatMap(one =>
      one.name === 'Side' ? [] : { ...one, prices: { adult: '20' } },
    )
    const second = {
      ...first,
      version: 2,
      standing: [{ ...pit, capacity: 60 }],
      zones: ['Front', 'Side', 'Box'].map(zone),
    }
    const moved = onPublished({ ...draft, tickets }, choicesWith({ ...first, isPublished: false }, second))
    expect(moved).toMatchObject({ plan: { version: 2 }, areas: [{ capacity: '60' }] })
    expect(moved.tickets.map(({ name, prices }) => [name, prices.adult])).toEqual([
      ['Front', '20'],
      ['Pit', '20'],
      ['Box', undefined],
    ])
  })

  it('does not copy a ticket for a zone that the original lost in a move', () => {
    const moved = choicesWith({ ...first, zones: [zone('Front')] })
    const { tickets } = fittingItsPlan(firstDraft(choicesWith(first)), moved)
    expect(tickets.map(({ name }) => name)).toEqual(['Front', 'Pit'])
  })

  it('keeps the typed prices when switching to another hall, to no hall, and back', () => {
    const other = { ...studio, zones: [zone('Stalls')] }
    const choices = choicesWith(first, other)
    let draft = firstDraft(choices, first)
    draft.tickets = draft.tickets.map((one, n) => ({ ...one, prices: { adult: String(40 - n) } }))
    const prices = [other, undefined, first].map(plan => {
      draft = onPlan(draft, plan, choices)
      return draft.tickets.map(ticket => ticket.prices.adult).join()
    })
    expect(prices).toEqual(['40,37', '40', '40,39,38,37'])
  })

  it('clears everything that came from the hall when the hall is removed', () => {
    const choices = choicesWith(first)
    const draft = onPlan(firstDraft(choices), undefined, choices)
    expect([draft.plan, draft.details.location, draft.tickets.length]).toEqual([undefined, '', 1])
  })
})

it('distinguishes missing tickets from a second ticket for the same places', () => {
  const whole = firstDraft(choicesWith(first))
  const lacking = { ...whole, tickets: whole.tickets.slice(0, 2) }
  const missing = whole.tickets.slice(2).map(({ type }) => ({ type }))
  expect(sharedChanges(lacking, whole, true)).toMatchObject({ missing, hasPrices: false })
  const second = whole.tickets.slice(0, 1).map(ticket => ({ ...ticket, type: 'early' }))
  const more = { ...whole, tickets: [...whole.tickets, ...second] }
  expect(gapFillers(whole, more)).toEqual([])
  expect(sharedChanges(lacking, more, true)).toMatchObject({ missing, newTickets: [{ type: 'early' }] })
})
