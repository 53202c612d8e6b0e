import { describe, expect, it } from 'vitest'
import type { InventoryArea } from '#shared/events/contract'
import { createBoard } from '../../../seat-map/occupancy/board'
import { spoken } from '../../../seat-map/seat-words'
import { planOf } from '../../../seat-plan/plan'
import { hallArea, hallSection } from '../../../testing/hall'
import { describeSeat, type SeatFacts } from './describe'

const stalls = hallSection({ sectionId: 'Stalls', rows: [6], at: [0, 0] })
const offer = {
  type: {
    eventId: 'event',
    type: 'zone-a',
    name: 'Zone A',
    rank: 1,
    state: 'on-sale' as const,
    limits: {},
    sells: { by: 'zones' as const, zones: ['A'] },
    prices: [
      { priceType: 'adult', name: 'Adult', priceMinor: 6_800 },
      { priceType: 'child', name: 'Child', priceMinor: 3_400 },
    ],
  },
  whyNot: undefined as SeatFacts['offers'][number]['whyNot'],
}

function facts(more: Partial<SeatFacts> = {}, blocks?: InventoryArea['blocks']): SeatFacts {
  const plan = planOf([{ areaId: 'Stalls', section: stalls }], [])
  const areas = [{ ...hallArea(stalls, '.hhrsb'), holders: { 1: 'T02', 2: 'T03' } }].map(area => ({
    ...area,
    ...(blocks && { blocks }),
  }))
  const zonesOnSale = new Set(more.offers?.some(offer => offer.whyNot) ? [] : ['A'])
  const board = createBoard(plan)
  board.update({ areas, ours: [], asked: [], unknown: [], zonesOnSale })
  return {
    board,
    offers: [offer],
    currency: 'EUR',
    terminalId: 'T03',
    ...more,
  }
}

describe('describeSeat', () => {
  it('gives the price of an available seat for the next customer', () => {
    expect(spoken(describeSeat(facts(), 0))).toBe('Stalls, row A, seat 1, Zone A, Adult €68.00')
  })

  it('names the till that holds a seat, even if it is this till in another window', () => {
    expect(describeSeat(facts(), 1)).toMatchObject({ state: 'Held by T02', till: 'T02' })
    expect(describeSeat(facts(), 2).state).toBe('Held in another window on this till')
  })

  it('distinguishes reserved, sold and blocked seats', () => {
    expect([3, 4, 5].map(index => describeSeat(facts(), index).state)).toEqual([
      'Reserved',
      'Sold',
      'Held by the venue',
    ])
  })

  it('explains why a seat is blocked, using the venue’s own wording if there is any', () => {
    const whyOf = (reason: string) => describeSeat(facts({}, { 5: { kind: 'press', reason } }), 5).state
    expect(whyOf('Reviewers, first night')).toBe('Held for the press: Reviewers, first night')
    expect(whyOf('')).toBe('Held for the press')
  })

  it('explains why an unsold seat cannot be bought', () => {
    expect(describeSeat(facts({ offers: [{ ...offer, whyNot: 'closed' }] }), 0).state).toBe('Closed')
  })
})
