import { describe, expect, it } from 'vitest'
import type { Inventory } from '#shared/events/contract'
import type { Event, TicketType } from '#shared/events/event'
import type { Seat } from '#shared/halls/venue'
import { planOfInventory } from '../../seat-plan/plan'
import { hallArea, hallSection } from '../../testing/hall'
import { elsewhere } from './elsewhere'
import type { TicketOffer } from './offers'
import { requestOf } from './requests'

const event = { eventId: 'event' } as Event
const adult = { priceType: 'adult', name: 'Adult', priceMinor: 10_00 }
const child = { priceType: 'child', name: 'Child', priceMinor: 5_00 }
const offerOf = (type: string, more: Partial<TicketType> = {}): TicketOffer => ({
  whyNot: undefined,
  type: {
    eventId: 'event',
    type,
    name: `Zone ${type}`,
    rank: 1,
    sells: { by: 'zones', zones: [type] },
    prices: [adult, child],
    limits: {},
    state: 'on-sale',
    ...more,
  },
})

/**
 * A zone in its own section, with one string per row. `w` is an available wheelchair place, `.` is an available seat and
 * `s` is a sold seat.
 */
function zone(type: string, at: number, ...rows: string[]) {
  const section = hallSection({
    sectionId: type,
    rows: rows.map(row => row.length),
    at: [0, at],
    zone: type,
  })
  const kinds = rows.join('')
  const seats = section.rows.flatMap(row => row.seats) as Seat[]
  for (const [n, seat] of seats.entries()) if (kinds[n] === 'w') seat.kind = 'wheelchair'
  return hallArea(section, kinds.replaceAll('w', '.'))
}

const floor: Inventory['areas'][number] = {
  area: { kind: 'general-admission', eventId: 'event', areaId: 'floor', name: 'Floor', capacity: 6 },
  states: 'ss....',
  holders: {},
}

function choiceOf(areas: Inventory['areas'], offers: TicketOffer[]) {
  const inventory: Inventory = { event, areas, stages: [], ticketTypes: offers.map(({ type }) => type) }
  return { inventory: { ...inventory, plan: planOfInventory(inventory) }, offers }
}

const own = (slot: number) => ({ eventId: 'event', areaId: 'A', slot })
const request = (count: number, accessible = 0) => ({
  ticketType: 'A',
  priceTypes: Array<string>(count).fill('adult'),
  accessible,
})
const words = (found: ReturnType<typeof elsewhere>) =>
  found.map(({ ticketType, is, left, priceTypes }) => [ticketType, is, left, priceTypes.length])

describe('elsewhere', () => {
  it('lists every zone with a wheelchair place, and how many it has', () => {
    const choice = choiceOf(
      [zone('A', 0, '....'), zone('B', 5, 'w..w'), zone('C', 9, 'ww..ww'), zone('D', 13, '....')],
      ['A', 'B', 'C', 'D'].map(type => offerOf(type)),
    )
    expect(words(elsewhere(choice, request(1, 1), []))).toEqual([
      ['B', 'all', 2, 1],
      ['C', 'all', 4, 1],
    ])
  })

  it('offers a party other zones, standing places, and the seats left in its own zone', () => {
    const choice = choiceOf(
      [zone('A', 0, 'ss..'), zone('B', 5, '.....'), floor],
      [offerOf('A'), offerOf('B'), offerOf('floor', { sells: { by: 'area', areaId: 'floor' } })],
    )
    expect(words(elsewhere(choice, request(3), []))).toEqual([
      ['B', 'all', 5, 3],
      ['floor', 'rest', 4, 3],
      ['A', 'fewer', 2, 2],
    ])
  })

  it('offers seats elsewhere for just the remaining people if no zone fits everyone', () => {
    const choice = choiceOf([zone('A', 0, 'shhh'), zone('B', 5, 's..s')], [offerOf('A'), offerOf('B')])
    expect(words(elsewhere(choice, request(4), [own(1), own(2), own(3)]))).toEqual([['B', 'rest', 2, 1]])
  })

  it('offers the most seats together if a party is too large for any zone', () => {
    const choice = choiceOf([zone('A', 0, 'ss'), zone('B', 5, '...')], [offerOf('A'), offerOf('B')])
    expect(words(elsewhere(choice, request(9), []))).toEqual([['B', 'fewer', 3, 3]])
  })

  it('skips ticket types that are not on sale or lack the price', () => {
    const choice = choiceOf(
      [zone('A', 0, 'ss'), zone('B', 5, '...'), zone('C', 9, '...')],
      [offerOf('A'), { ...offerOf('B'), whyNot: 'closed' }, offerOf('C', { prices: [child] })],
    )
    expect(elsewhere(choice, request(1), [])).toEqual([])
  })
})

it('derives a request for one ticket type, but not from specific seats', () => {
  const best = {
    pick: 'best' as const,
    eventId: 'event',
    ticketType: 'A',
    count: 2,
    priceTypes: ['adult', 'child'],
  }
  expect(requestOf([{ ...best, accessible: 1 }])).toMatchObject({
    priceTypes: ['adult', 'child'],
    accessible: 1,
  })
  const any = { pick: 'any' as const, eventId: 'event', ticketType: 'A', count: 2, priceType: 'child' }
  expect(requestOf([any, any])?.priceTypes).toHaveLength(4)
  expect(requestOf([{ ...own(1), pick: 'slot', ticketType: 'A', priceType: 'adult' }])).toBeUndefined()
  expect(requestOf([any, { ...any, ticketType: 'B' }])).toBeUndefined()
})
