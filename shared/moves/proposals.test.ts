import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { PlanSeat } from '../halls/plan'
import { sectionFrom } from '../halls/sections'
import { gridPlan } from '../testing/grid-plan'
import { partiesOf } from './parties'
import { proposalsFor } from './proposals'
import { type EventSeat, seatingOf } from './seating'

/** Seats are named by row and number, so `23` is row 2, seat 3. The name is also the slot. */
type Changes = Record<number, Partial<PlanSeat> | null>

function seating(changes: Changes) {
  const slotOf = (seatId: string) => Number(seatId.slice(3).replace('-', ''))
  const plan = gridPlan({ rows: 4, seats: 6, change: ({ seatId }) => changes[slotOf(seatId)] })
  return seatingOf(
    plan.sections.map(one => {
      const section = { ...sectionFrom(plan, one, 'house', slotOf), sectionId: 's1' }
      return { areaId: 's1', name: 'Stalls', section }
    }),
  )
}

const each = (slots: number[], change: Changes[number]) =>
  Object.fromEntries(slots.map(slot => [slot, change]))
const row = (n: number) => [1, 2, 3, 4, 5, 6].map(seat => 10 * n + seat)
const slots = (seats: readonly EventSeat[] = []) => seats.map(({ slot }) => slot)

function propose(venue: {
  both?: Changes
  after: Changes
  orders: number[][]
  taken?: number[]
  chosen?: number[]
}) {
  const [before, after] = [seating(venue.both ?? {}), seating({ ...venue.both, ...venue.after })]
  const parties = venue.orders.flatMap((order, n) => {
    const seats = order.flatMap(slot => before.at({ areaId: 's1', slot }) ?? [])
    return partiesOf({ orderId: `o${n}`, seats, had: new Set() }, seat => after.at(seat))
  })
  const taken = new Set([...venue.orders.flat(), ...(venue.taken ?? [])])
  const isFree = (seat: EventSeat) => [seat, ...seat.sameSpot].every(({ slot }) => !taken.has(slot))
  const choice = (venue.chosen ?? []).map(slot => ({ areaId: 's1', slot }))
  return proposalsFor(parties, { seating: after, isFree }, new Map([[parties[0]?.partyId ?? '', choice]]))
}
const offered = (venue: Parameters<typeof propose>[0]) =>
  propose(venue).map(({ proposals }) => proposals.map(({ seats }) => slots(seats)))
const chosen = (venue: Parameters<typeof propose>[0]) => propose(venue).map(one => slots(one.chosen?.seats))

describe('a party whose seats are removed', () => {
  const pit = each(row(1), null)

  it('is offered the three nearest sets of adjacent seats', () => {
    expect(offered({ after: pit, orders: [[11, 12]] })).toEqual([
      [
        [21, 22],
        [23, 24],
        [31, 32],
      ],
    ])
  })

  it('gets seats in its own zone with a clear view, even if others are nearer', () => {
    const both = { ...each(row(2), { zone: 'b' }), ...each(row(3), { kind: 'restricted-view' }) }
    expect(chosen({ both, after: pit, orders: [[13]] })).toEqual([[43]])
  })

  it('keeps its remaining seats if it can stay together, and otherwise moves as a whole', () => {
    const venue = { after: { 11: null }, orders: [[11, 12, 13]] }
    expect(chosen(venue)).toEqual([[14, 12, 13]])
    expect(chosen({ ...venue, taken: [14] })).toEqual([[21, 22, 23]])
  })

  it('does not affect customers on the same order who sit elsewhere', () => {
    expect(propose({ after: pit, orders: [[11, 45, 46]] }).map(({ party }) => slots(party.seats))).toEqual([
      [11],
    ])
  })

  it('gets a wheelchair space with its companion seat, which is not offered to anyone else', () => {
    const pair = (n: number): Changes => ({
      [10 * n + 1]: { kind: 'wheelchair' },
      [10 * n + 2]: { kind: 'companion', companionOf: `s1-${n}-1` },
    })
    const both = { ...pair(1), ...pair(2), ...pair(4) }
    expect(offered({ both, after: pit, orders: [[11, 12]], taken: [21] })).toEqual([[[41, 42]]])
    expect(offered({ both, after: pit, orders: [[13]] }).flat(2)).not.toContain(22)
  })

  it('is never given a seat that is replaced by an assigned wheelchair space', () => {
    const both: Changes = { 11: { kind: 'wheelchair' }, 21: { kind: 'wheelchair', insteadOf: ['s1-2-2'] } }
    expect(chosen({ both, after: pit, orders: [[12], [11]] })).toEqual([[23], [21]])
  })

  it('is flagged if it must sit apart, if no equivalent seats are left, or if no seats are left at all', () => {
    const but = (...free: number[]) => [2, 3, 4].flatMap(row).filter(slot => !free.includes(slot))
    const judged = (both: Changes, taken: number[]) =>
      propose({ both, after: pit, orders: [[11, 12]], taken })[0]
    expect(judged({}, but(21, 46))?.chosen).toMatchObject({ isEqual: true, isTogether: false })
    expect(judged(each(row(4), { zone: 'b' }), but(41, 42))?.chosen).toMatchObject({
      isEqual: false,
      isTogether: true,
    })
    expect(judged({}, but(21))).toMatchObject({ chosen: undefined, proposals: [] })
  })

  it('does not take the last adjacent seats from a smaller party if it must sit apart anyway', () => {
    const taken = [23, 24, 25, 26, 32, 34, 36, 41, 43, 45]
    const [, pair] = chosen({
      after: pit,
      orders: [
        [11, 12, 13],
        [15, 16],
      ],
      taken,
    })
    expect(pair).toEqual([21, 22])
  })

  it('is split rather than leaving another party without seats', () => {
    const taken = [13, 14, 15, ...row(2), ...row(3), 43, 44, 45, 46]
    expect(chosen({ after: { 11: null, 16: null }, orders: [[11, 12], [16]], taken })).toEqual([
      [41, 12],
      [42],
    ])
  })

  it('keeps a manager’s choice while its seats are available', () => {
    const venue = { after: pit, orders: [[11, 12]], chosen: [45, 46] }
    expect(chosen(venue)).toEqual([[45, 46]])
    expect(chosen({ ...venue, taken: [46] })).toEqual([[21, 22]])
  })
})

it('never assigns a seat twice, and seats everyone if there are enough seats', () => {
  const all = [1, 2, 3, 4].flatMap(row)
  const owners = fc.array(fc.integer({ min: -6, max: 5 }), { minLength: 24, maxLength: 24 })
  fc.assert(
    fc.property(owners, fc.subarray(all, { maxLength: 10 }), (ownerAt, gone) => {
      const orders = [0, 1, 2, 3, 4, 5].map(n => all.filter((_, at) => ownerAt[at] === n))
      const proposed = propose({ after: each(gone, null), orders })
      const moved = new Set(proposed.flatMap(({ party }) => slots(party.seats)))
      const seated = [
        ...orders.flat().filter(slot => !moved.has(slot)),
        ...proposed.flatMap(one => slots(one.chosen?.seats)),
      ]
      expect(new Set(seated).size).toBe(seated.length)
      expect(seated.filter(slot => gone.includes(slot))).toEqual([])
      if (orders.flat().length <= all.length - gone.length) expect(seated).toHaveLength(orders.flat().length)
    }),
    { seed: 1 },
  )
})
