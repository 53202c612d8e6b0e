import { beforeEach, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { HallPlan, PlanSeat } from '#shared/halls/plan'
import type { PlaceSelection } from '#shared/selling/contract'
import { gridPlan } from '#shared/testing/grid-plan'
import { put } from '../../cluster/etcd/txn'
import { claimKey } from '../../data/keyspace'
import { eventRow } from '../../data/replica'
import { inventoryView } from '../../data/replica/views'
import { systemClock } from '../../platform/clock'
import { forgetfulFromNow } from '../../tools/testing/forgetting'
import { allowOwnHalls, ownEventId as eventId, sellOwnHall } from '../../tools/testing/own-hall'
import { refusedWith } from '../../tools/testing/refused'
import { cash, newSale, type TestTerminal } from '../../tools/testing/terminal'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import { createLostSales } from '../backups/lost-sales'
import { keepingTxn } from './lost-places'

const venue = venueForEachTest()
let till: TestTerminal

beforeEach(async () => {
  await allowOwnHalls(venue.keys)
  till = await venue.start()
})

const ticket = { eventId, ticketType: 'seats', priceType: 'adult' }
const seats = (...slots: number[]) =>
  slots.map(slot => ({ pick: 'slot' as const, ...ticket, areaId: 's1', slot }))
const best = (count: number, accessible?: number): PlaceSelection[] => [
  { pick: 'best', ...ticket, count, ...(accessible && { accessible }) },
]
const hold = (wanted: PlaceSelection[], at = till, sale = newSale()) =>
  at.selling.hold(at.seller, { ...sale, wanted })
const sell = (wanted: PlaceSelection[], at = till) =>
  at.selling.sellAtOnce(at.seller, { orderId: newId(), wanted, expectedMinor: 20_00, payments: cash(20_00) })
const step = (first: number, last = first) => ({
  operationId: newId(),
  eventId,
  ranges: [{ areaId: 's1', first, last }],
})
const block = (first: number, last?: number) =>
  till.selling.blocks.block(till.seller, { ...step(first, last), kind: 'house', reason: '' })

/** The first section's slots, and the counts in the event list. */
async function shown() {
  await till.caughtUp()
  const { state } = till.replica
  const { capacity, left } = eventRow(state.inventories.get(eventId)) ?? {}
  return { states: inventoryView(state, eventId)?.areas[0]?.states, capacity, left }
}

describe('a hall with a plan', () => {
  it('puts the door and the reason for a restricted view on the ticket, however the place was chosen', async () => {
    const view = { kind: 'restricted-view', viewNote: 'Pillar', door: '2' } as const
    const standing = [
      { areaId: 'pit', name: 'Pit', door: 'West', capacity: 9, points: [[0, -1]] },
    ] as HallPlan['standing']
    await sellOwnHall(till, { ...gridPlan({ rows: 1, seats: 2, change: () => view }), standing })
    const basket = await hold([
      ...seats(0),
      ...best(1),
      { pick: 'any', ...ticket, ticketType: 'pit', count: 1 },
    ])
    const seat = { areaId: 's1', seatKind: 'restricted-view', viewNote: 'Pillar', door: '2' }
    expect(basket.stored.lines).toMatchObject([seat, { areaId: 'pit', door: 'West' }, seat])
  })

  it('has its best seats in front of that plan’s stage', async () => {
    const plan = gridPlan({ rows: 20, seats: 3 })
    const below = plan.fixtures.map(stage => ({
      ...stage,
      points: stage.points.map(([x, y]): [number, number] => [x, y + 34]),
    }))
    await sellOwnHall(till, { ...plan, fixtures: below })
    expect((await hold(best(3))).stored.lines[0]?.placeLabel).toBe('Row 16, seat 1')
  })

  it('neither counts nor sells the slots of seats that only an earlier version had', async () => {
    await sellOwnHall(till, gridPlan({ rows: 1, seats: 5 }))
    await sellOwnHall(till, gridPlan({ rows: 1, seats: 5, change: ({ label }) => (label < '3' ? null : {}) }))
    expect(await shown()).toEqual({ states: '--...', capacity: 3, left: 3 })
    await refusedWith('NOT_FOUND', hold(seats(0)))
    await refusedWith('NOT_FOUND', block(0, 4))
    expect(await refusedWith('SOLD_OUT', hold(best(4)))).toMatchObject({ left: 3 })
    await hold(seats(4))
  })

  it('updates an open counter with the new plan immediately, even if only its zones differ', async () => {
    const plan = gridPlan({ rows: 1, seats: 2 })
    await sellOwnHall(till, plan)
    const feed = till.replica.inventory(eventId)?.follow(undefined, AbortSignal.timeout(20_000))
    await feed?.next()
    await sellOwnHall(till, { ...plan, zones: [{ zoneId: 'a', name: 'Gold' }] })
    expect((await feed?.next())?.value).toMatchObject({
      kind: 'snapshot',
      value: { zones: [{ name: 'Gold' }] },
    })
    await feed?.return(undefined)
  })
})

/** In each row, the last seat is a wheelchair place that replaces the first two. */
function planWithSpares(rows = 1): HallPlan {
  const spare = ({ seatId }: PlanSeat): Partial<PlanSeat> => ({
    kind: 'wheelchair',
    label: 'W',
    x: 1.5,
    insteadOf: [1, 2].map(n => seatId.replace(/4$/, String(n))),
  })
  return gridPlan({ rows, seats: 4, change: seat => (seat.label === '4' ? spare(seat) : {}) })
}
const spare = 3

describe('a wheelchair place that replaces two seats', () => {
  it('excludes them and is excluded by them, on the plan and in the counts, until it is released or refunded', async () => {
    await sellOwnHall(till, planWithSpares())
    const untouched = { states: '...w', capacity: 3, left: 3 }
    expect(await shown()).toEqual(untouched)
    const feed = till.replica.inventory(eventId)?.follow(undefined, AbortSignal.timeout(20_000))
    await feed?.next()
    const { stored } = await hold(seats(spare))
    expect(await shown()).toEqual({ states: 'xx.h', capacity: 3, left: 1 })
    const slots = {
      s1: [
        [spare, 'h', 'T01'],
        [0, 'x'],
        [1, 'x'],
      ],
    }
    expect((await feed?.next())?.value).toMatchObject({ value: { slots } })
    await feed?.return(undefined)
    await till.selling.release(stored.basketId)
    const { order } = await sell(seats(1))
    expect(await shown()).toEqual({ states: '.s.x', capacity: 3, left: 2 })
    const refund = {
      orderId: order.orderId,
      operationId: newId(),
      amountMinor: 20_00,
      to: { method: 'cash' as const },
    }
    await till.selling.refund(till.seller, { ...refund, places: [{ eventId, areaId: 's1', slot: 1 }] })
    expect(await shown()).toEqual(untouched)
  })

  it('cannot be claimed by any route once one of the seats is taken, and the refusal names both', async () => {
    await sellOwnHall(till, planWithSpares())
    await sell(seats(1))
    const ends = { slot: spare, placeLabel: 'Row 1, seat W' }
    const taken = [{ slot: 1, placeLabel: 'Row 1, seat 2', state: 'sale', ends }]
    expect(await refusedWith('SEAT_TAKEN', hold(seats(spare)))).toMatchObject({ taken })
    expect(await refusedWith('SEAT_TAKEN', sell(seats(spare)))).toMatchObject({ taken })
    expect(await refusedWith('SEAT_TAKEN', block(spare))).toMatchObject({ taken })
    await refusedWith('SOLD_OUT', hold(best(1, 1)))
  })

  it('cannot be held together with one of them, but can replace them in one step', async () => {
    await sellOwnHall(till, planWithSpares())
    await refusedWith('SEAT_TAKEN', hold(seats(0, spare)))
    await refusedWith('SEAT_TAKEN', block(0, spare))
    await refusedWith('SOLD_OUT', hold([...seats(0), ...best(1, 1)]))
    const sale = newSale()
    const { stored } = await hold(seats(0, 1), till, sale)
    await refusedWith('SEAT_TAKEN', hold(seats(spare), till, sale))
    await till.caughtUp()
    await till.selling.hold(till.seller, { ...sale, wanted: best(2, 1), instead: stored.lines })
    expect((await shown()).states).toBe('xxhh')
  })

  it('stays blocked while one of them is blocked too', async () => {
    await sellOwnHall(till, planWithSpares())
    await block(spare)
    const { value = '' } = (await venue.keys.get(claimKey({ eventId, areaId: 's1', slot: spare }))) ?? {}
    await venue.keys.txn({ compare: [], success: [put(claimKey({ eventId, areaId: 's1', slot: 0 }), value)] })
    const wanted = [{ ...ticket, areaId: 's1', slot: spare }]
    const take = () =>
      till.selling.blocks.unblockIntoBasket(till.seller, { operationId: newId(), ...newSale(), wanted })
    expect(await refusedWith('SEAT_TAKEN', take())).toMatchObject({ taken: [{ slot: 0, state: 'block' }] })
    await till.selling.blocks.unblock(till.seller, step(0))
    await take()
    expect((await shown()).states).toBe('xx.h')
  })

  it('goes to exactly one of two tills that race for it and for a seat', async () => {
    const rows = 24
    await sellOwnHall(till, planWithSpares(rows))
    const other = await venue.start('T02')
    for (let row = 0; row < rows; row++) {
      const [one, two] = row % 2 === 0 ? [till, other] : [other, till]
      const place = (row % 3 === 0 ? sell : hold)(seats(4 * row + spare), one)
      const seat = (row % 4 === 0 ? sell : hold)(seats(4 * row), two)
      const ends = await Promise.allSettled([place, seat])
      const lost = ends.flatMap(end => (end.status === 'rejected' ? [end.reason] : []))
      expect(lost).toMatchObject([{ code: 'SEAT_TAKEN' }])
    }
  })

  it('refuses a hold that has no room for the compares of its rivals', async () => {
    await sellOwnHall(till, planWithSpares(60))
    const slots = Array.from({ length: 60 }, (_, row) => 4 * row + spare)
    await refusedWith('LIMIT_EXCEEDED', hold(seats(...slots)))
  })

  it('is neither blocked for a lost sale nor recovered if one of the seats has since been sold', async () => {
    await sellOwnHall(till, planWithSpares())
    const forget = await forgetfulFromNow(venue.keys)
    const { order } = await sell(seats(spare))
    await forget()
    await till.caughtUp()
    await sell(seats(2))
    await sell(seats(0), await venue.start('T02'))
    const names = { terminalId: 'T01', lostId: order.orderId }
    const { orderId, number, status, currency, totalMinor, startedAt: at } = order
    const lost = {
      ...names,
      orderId,
      number,
      status,
      currency,
      totalMinor,
      at,
      places: [],
      tickets: 1,
      order,
    }
    await venue.keys.txn(keepingTxn(till.replica.state, lost, undefined, []))
    expect((await shown()).states).toBe('s.sx')
    const { bringBack } = createLostSales({ ...till, terminalId: till.id, clock: systemClock })
    const back = bringBack(till.seller, { ...names, operationId: newId() })
    expect(await refusedWith('NOT_BROUGHT_BACK', back)).toMatchObject({
      why: 'taken',
      places: ['Row 1, seat W'],
    })
  })
})
