import { describe, expect, it } from 'vitest'
import type { TicketType } from '#shared/events/event'
import { hall } from '#shared/testing/seated-hall'
import { planOf } from '../../../seat-plan/plan'
import { type Draft, totalOf, wantedFor, withMore, without, withSeat } from './draft'

const section = hall(1, [6], ({ slot }) =>
  slot === 4 ? { kind: 'wheelchair' } : slot === 5 ? { kind: 'companion', companionOf: 4 } : {},
)
const plan = planOf([{ areaId: 'hall', section }], [])
const adult = { priceType: 'adult', name: 'Adult', priceMinor: 40_00 }
const child = { priceType: 'child', name: 'Child', priceMinor: 20_00 }
const family = { priceType: 'family', name: 'Family', priceMinor: 100_00, party: 3 }
const group = { priceType: 'group', name: 'Group', priceMinor: 30_00, fromCount: 4 }
const stalls: TicketType = {
  eventId: 'recital',
  type: 'stalls',
  name: 'Stalls',
  rank: 1,
  state: 'on-sale',
  limits: {},
  sells: { by: 'zones', zones: ['A'] },
  prices: [adult, child, family, group],
}
const floor: TicketType = { ...stalls, type: 'floor', sells: { by: 'area', areaId: 'floor' } }
const withoutFirst = (draft: Draft) => without(plan, draft, draft[0] ?? expect.unreachable())

describe('a draft of tickets', () => {
  it('asks for seats at different prices together, and for standing tickets by price', () => {
    let draft: Draft = []
    for (const type of [stalls, floor])
      for (const price of [adult, child, adult]) draft = withMore(draft, type, price)
    expect(wantedFor(plan, draft)).toMatchObject([
      { pick: 'best', count: 3, priceTypes: ['adult', 'child', 'adult'] },
      { pick: 'any', count: 2, priceType: 'adult' },
      { pick: 'any', count: 1, priceType: 'child' },
    ])
  })

  it('gives a touched seat to a ticket that has none yet, at its price', () => {
    const draft = withSeat(withSeat(withMore([], stalls, child), stalls, 0), stalls, 1)
    expect(wantedFor(plan, draft)).toMatchObject([
      { pick: 'slot', slot: 0, priceType: 'child' },
      { pick: 'slot', slot: 1, priceType: 'adult' },
    ])
  })

  it('adds, prices and removes a party as a whole', () => {
    const two = withMore(withMore([], stalls, family), stalls, family)
    expect([two.length, totalOf(two), withoutFirst(two).length]).toEqual([6, 200_00, 3])
  })

  it('never keeps a group below its minimum', () => {
    const five = withMore(withMore([], stalls, group), stalls, group)
    expect([five, withoutFirst(five), withoutFirst(withoutFirst(five))].map(({ length }) => length)).toEqual([
      5, 4, 0,
    ])
  })

  it('removes a companion seat with its wheelchair space', () => {
    const draft = [4, 5, 3].reduce<Draft>((before, seat) => withSeat(before, stalls, seat), [])
    expect(withoutFirst(draft).map(({ seat }) => seat)).toEqual([3])
  })
})
