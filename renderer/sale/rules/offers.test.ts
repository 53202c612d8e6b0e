import { describe, expect, it } from 'vitest'
import type { Event, TicketType } from '#shared/events/event'
import { planOfInventory } from '../../seat-plan/plan'
import { hallArea, hallSection } from '../../testing/hall'
import { chosenOffer, offerForZone, offersOf, priceFor, priceKeys, usualOffer } from './offers'

const event: Event = {
  eventId: 'suites',
  name: 'Winter Suites',
  slug: 'winter-suites',
  description: '',
  location: 'Great Hall',
  type: 'concert',
  start: '2026-11-20T18:30:00Z',
  venueId: 'venue',
  status: 'on-sale',
  currency: 'EUR',
}
const before = Date.parse('2026-11-20T12:00:00Z')

const ticket = (type: string, rank: number, more: Partial<TicketType> = {}): TicketType => ({
  eventId: 'suites',
  type,
  name: type,
  rank,
  sells: { by: 'zones', zones: [type] },
  prices: [
    { priceType: 'adult', name: 'Adult', priceMinor: 6_800 },
    { priceType: 'child', name: 'Child', priceMinor: 3_400 },
  ],
  limits: {},
  state: 'on-sale',
  ...more,
})

describe('offersOf', () => {
  it('sorts by rank and gives the reason an offer cannot be sold', () => {
    const offers = offersOf(
      { event, ticketTypes: [ticket('b', 2, { state: 'closed' }), ticket('a', 1)] },
      before,
    )
    expect(offers.map(offer => [offer.type.type, offer.whyNot])).toEqual([
      ['a', undefined],
      ['b', 'closed'],
    ])
  })
})

describe('offerForZone', () => {
  it('prefers a type on sale, and falls back to one that is not', () => {
    const closed = ticket('early', 1, { sells: { by: 'zones', zones: ['A'] }, state: 'closed' })
    const open = ticket('regular', 2, { sells: { by: 'zones', zones: ['A', 'B'] } })
    const offers = offersOf({ event, ticketTypes: [closed, open] }, before)
    expect(offerForZone(offers, 'A')?.type.type).toBe('regular')
    expect(offerForZone(offersOf({ event, ticketTypes: [closed] }, before), 'A')?.whyNot).toBe('closed')
    expect(offerForZone(offers, 'C')).toBeUndefined()
  })
})

describe('chosenOffer', () => {
  const offers = offersOf(
    { event, ticketTypes: [ticket('a', 1, { state: 'closed' }), ticket('b', 2)] },
    before,
  )
  it('is the named offer, or the first on sale', () => {
    expect(chosenOffer(offers, 'a')?.type.type).toBe('a')
    expect(chosenOffer(offers, undefined)?.type.type).toBe('b')
    expect(chosenOffer(offers, 'gone')?.type.type).toBe('b')
    expect(chosenOffer([], 'a')).toBeUndefined()
  })
})

describe('priceKeys', () => {
  const student = { priceType: 'student', name: 'Student', priceMinor: 100 }
  it('puts a price type on the same key for every ticket type of the event', () => {
    const types = [ticket('a', 1), ticket('b', 2, { prices: [student, ...ticket('b', 2).prices] })]
    const offers = offersOf({ event, ticketTypes: types }, before)
    expect(priceKeys(offers).map(key => key.priceType)).toEqual(['adult', 'child', 'student'])
  })
  it('keeps that mapping when there are more price types than keys', () => {
    const many = (type: string, rank: number) =>
      ticket(type, rank, {
        prices: Array.from({ length: 5 }, (_, n) => ({ priceType: `${type}${n}`, name: 'x', priceMinor: 1 })),
      })
    const types = [many('a', 1), many('b', 2)]
    const offers = offersOf({ event, ticketTypes: types }, before)
    const keys = priceKeys(offers).map(key => key.priceType)
    expect(keys.slice(0, 8)).toEqual(['a0', 'a1', 'a2', 'a3', 'a4', 'b0', 'b1', 'b2'])
    expect(keys.slice(8)).toEqual(['b3', 'b4'])
  })
})

describe('priceFor', () => {
  it('falls back to the first price of a type', () => {
    expect(priceFor(ticket('a', 1), 'child').priceMinor).toBe(3_400)
    expect(priceFor(ticket('a', 1), 'carer').priceType).toBe('adult')
  })
})

describe('the venue’s list of price types', () => {
  const listed = ['student', 'child', 'senior'].map(priceType => ({ priceType, name: priceType }))
  it('leaves a key unused for a price type this event lacks, and puts unlisted types last', () => {
    expect(priceKeys(offersOf({ event, ticketTypes: [ticket('a', 1)] }, before), listed)).toEqual([
      { priceType: 'student', name: 'student', isSold: false },
      { priceType: 'child', name: 'Child', isSold: true },
      { priceType: 'senior', name: 'senior', isSold: false },
      { priceType: 'adult', name: 'Adult', isSold: true },
    ])
  })
})

it('gives a clicked seat the first price available to a single person', () => {
  const family = { priceType: 'family', name: 'Family', priceMinor: 100, party: 4 }
  expect(priceFor(ticket('a', 1, { prices: [family, ...ticket('a', 1).prices] })).priceType).toBe('adult')
})

it('distinguishes a sold-out zone from one with seats left', () => {
  const areas = Object.entries({ a: 'sss', b: 's.s' }).map(([zone, states], n) =>
    hallArea(hallSection({ sectionId: zone, rows: [3], at: [0, n * 100], zone }), states),
  )
  const inventory = { areas, plan: planOfInventory({ areas, stages: [] }) }
  const offers = ['a', 'b'].map(zone => ({ type: ticket(zone, 1), whyNot: undefined }))
  expect(usualOffer(inventory, offers)?.type.type).toBe('b')
  expect(usualOffer(inventory, offers, ['a'])?.type.type).toBe('a')
  expect(usualOffer(inventory, offers.slice(0, 1))?.type.type).toBe('a')
})
