import { afterAll, beforeAll, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { PlanSeat } from '#shared/halls/plan'
import { sheetColumnsOf, shownColumnsOf } from '#shared/reports/reports'
import { gridPlan } from '#shared/testing/grid-plan'
import { publishPlan } from '../../../tools/testing/halls'
import { putOnSale, saleOf } from '../../../tools/testing/moving'
import { frontTicket, inDays, newPerformance } from '../../../tools/testing/performances'
import { openReportingVenue, type ReportingVenue } from '../../../tools/testing/reporting-venue'
import { cash, newSale, seats, standing } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'

/*
 * The small venue, a week before its performance. Seat 0 is refunded, seat 1 is sold, and seat 2 is exchanged for seat 3.
 * Seat 4 is refunded and resold, and seat 5 is reserved. Seats 6 and 7 are held for the press, and seat 8 is a house
 * seat. Three standing places on the floor are sold.
 */

const { eventId, hall, floor } = smallVenue
const place = (slot: number) => ({ eventId, areaId: hall.areaId, slot })
const to = { method: 'cash' as const }

let venue: ReportingVenue

beforeAll(async () => {
  venue = await openReportingVenue()
  const { selling, seller } = venue.till
  const sell = async (...slots: number[]) => {
    const sale = newSale()
    await selling.hold(seller, { ...sale, wanted: seats(...slots) })
    await selling.commit(seller, { ...sale, payments: cash(slots.length * hall.adultMinor) })
    return { orderId: sale.orderId }
  }
  const giveBack = (order: { orderId: string }, slot: number) =>
    selling.refund(seller, {
      ...order,
      operationId: newId(),
      amountMinor: hall.adultMinor,
      to,
      places: [place(slot)],
    })
  const block = (kind: 'press' | 'house', first: number, last: number) =>
    selling.blocks.block(seller, {
      operationId: newId(),
      eventId,
      kind,
      reason: '',
      ranges: [{ areaId: hall.areaId, first, last }],
    })

  await giveBack(await sell(0, 1), 0)
  const exchanged = await sell(2)
  const { basketId, orderId } = newSale()
  await selling.hold(seller, { basketId, orderId, wanted: seats(3) })
  await selling.exchange(seller, {
    ...exchanged,
    operationId: newId(),
    from: [place(2)],
    basketId,
    payments: [],
    to,
  })
  await giveBack(await sell(4), 4)
  await sell(4)
  const kept = newSale()
  await selling.hold(seller, { ...kept, wanted: seats(5) })
  await selling.reserve(seller, { ...kept, until: new Date(Date.now() + 3_600_000).toISOString() })
  await block('press', 6, 7)
  await block('house', 8, 8)
  const expectedMinor = 3 * floor.adultMinor
  await selling.sellAtOnce(seller, {
    orderId: newId(),
    wanted: standing(3),
    expectedMinor,
    payments: cash(expectedMinor),
  })
  await venue.caughtUp()
})

afterAll(() => venue[Symbol.asyncDispose]())

it('counts a place once, by its last sale, and a refunded place as unsold', async () => {
  const nothing = { unpriced: 0, access: 0, earlier: 0, from90Days: 0, from30Days: 0, onTheDay: 0 }
  expect(await venue.read('seats', { eventId })).toEqual([
    {
      areaId: floor.areaId,
      area: 'Floor',
      capacity: 200,
      sold: 3,
      ...nothing,
      from7Days: 3,
      reserved: 0,
      held: 0,
      left: 197,
      available: 197,
    },
    {
      areaId: hall.areaId,
      area: 'Hall',
      capacity: 20,
      sold: 3,
      ...nothing,
      from7Days: 3,
      reserved: 1,
      held: 3,
      left: 13,
      available: 13,
    },
  ])
})

it('reports each place’s status, when it was sold and for how much', async () => {
  const packed = await venue.read('seats-packed', { eventId })
  const inHall = packed.filter(({ areaId }) => areaId === hall.areaId)
  const slotsOf = (standing: string) => {
    const row = inHall.find(row => row.standing === standing)
    return (JSON.parse(String(row?.slots)) as number[]).sort()
  }
  expect(inHall).toHaveLength(4)
  expect(slotsOf('sold')).toEqual([1, 3, 4])
  expect(slotsOf('reserved')).toEqual([5])
  expect(slotsOf('press')).toEqual([6, 7])
  expect(slotsOf('house')).toEqual([8])

  const sold = inHall.find(({ standing }) => standing === 'sold')
  expect(JSON.parse(String(sold?.amounts))).toEqual(Array(3).fill(hall.adultMinor))
  expect(JSON.parse(String(sold?.ranges))).toEqual([3, 3, 3])
  for (const seconds of JSON.parse(String(sold?.instants)) as number[])
    expect(Math.abs(Date.now() / 1_000 - seconds)).toBeLessThan(600)
})

it('reports what is left in each part of the auditorium, and why the rest is blocked', async () => {
  const event = expect.objectContaining({ eventId, event: 'A Recital' })
  const rows = await venue.read('stock')
  expect(rows).toEqual([event, event])
  expect(rows).toMatchObject([
    { area: 'Floor', capacity: 200, sold: 3, reserved: 0, held: 0, heldFor: null, left: 197 },
    { area: 'Hall', capacity: 20, sold: 3, reserved: 1, held: 3, heldFor: '2 press, 1 house', left: 13 },
  ])
  expect(await venue.read('stock', { eventType: 'Opera' })).toEqual([])
})

it('reduces the capacity for technical holds only', async () => {
  const { selling, seller } = venue.till
  const ranges = [{ areaId: hall.areaId, first: 18, last: 19 }]
  await selling.blocks.block(seller, { operationId: newId(), eventId, kind: 'technical', reason: '', ranges })
  await venue.caughtUp()
  const inHall = { capacity: 18, held: 3, left: 11 }
  expect(await venue.read('seats', { eventId })).toMatchObject([{ capacity: 200 }, inHall])
  expect(await venue.read('stock')).toMatchObject([{ capacity: 200 }, inHall])
  expect(await venue.read('stock', { ticket: 'Hall seat' })).toMatchObject([inHall])
  expect(await venue.read('occupancy', { eventId })).toMatchObject([{ capacity: 218, held: 3, left: 208 }])
  await selling.blocks.unblock(seller, { operationId: newId(), eventId, ranges })
})

it('does not count seats as left if the wheelchair place that replaces them is taken', async () => {
  await using own = await openReportingVenue()
  const { till } = own
  // In each row, the last seat is a wheelchair place that replaces the first two. The one in row 1 is held back.
  const change = ({ seatId, label }: PlanSeat): Partial<PlanSeat> => {
    if (label !== '4') return {}
    const insteadOf = ['1', '2'].map(n => seatId.replace(/4$/, n))
    return { kind: 'wheelchair', x: 1.5, insteadOf, ...(seatId === 's1-1-4' && { heldFor: 'access' }) }
  }
  await putOnSale(till, 'gala', await publishPlan(till.halls, gridPlan({ rows: 3, seats: 4, change })))
  await till.selling.sellAtOnce(till.seller, saleOf('gala', [7, 8]))
  await own.caughtUp()
  for (const name of ['seats', 'stock', 'occupancy'] as const)
    expect(await own.read(name, { eventId: 'gala' })).toMatchObject([{ capacity: 9, sold: 2, left: 4 }])
  expect(await own.read('stock', { ticket: 'Front' })).toEqual(await own.read('stock', { eventId: 'gala' }))
})

it('counts access seats beside the available seats, and keeps both in the column that programs read', async () => {
  await using own = await openReportingVenue()
  const { till } = own
  const eventId = 'gala'
  // Each row ends in a wheelchair space. Nothing sells the last row.
  const change = ({ seatId, label }: PlanSeat): Partial<PlanSeat> => ({
    ...(label === '3' && { kind: 'wheelchair' }),
    ...(seatId.startsWith('s1-5-') && { zone: 'b' }),
  })
  const plan = await publishPlan(till.halls, gridPlan({ rows: 5, seats: 3, change }))
  await till.events.create(
    till.seller,
    newPerformance(eventId, { plan, ticketTypes: [frontTicket()] }, inDays(1)),
  )
  await till.selling.sellAtOnce(till.seller, saleOf(eventId, [0, 2]))
  const ranges = [{ areaId: 's1', first: 5, last: 5 }]
  await till.selling.blocks.block(till.seller, {
    operationId: newId(),
    eventId,
    kind: 'press',
    reason: '',
    ranges,
  })
  await own.caughtUp()
  const counts = [{ available: 7, access: 2, left: 9 }]
  for (const name of [
    'seats',
    'stock',
    'stock-by-production',
    'occupancy',
    'occupancy-by-production',
  ] as const) {
    expect(await own.read(name, { eventId }), name).toMatchObject(counts)
    expect(shownColumnsOf(name).map(({ key }) => key)).not.toContain('left')
    expect(sheetColumnsOf(name).map(({ key }) => key)).toContain('left')
  }
  expect(await own.read('stock', { ticket: 'Front' })).toMatchObject(counts)
})

it('row 19: reports what is left of one ticket type across all events, even if it sells only some seats of an area', async () => {
  await using own = await openReportingVenue()
  const { till } = own
  // In each row, seats 1 to 3 are in the front zone, and seat 4 is in the back zone.
  const change = ({ label }: PlanSeat) => (label === '4' ? { zone: 'b' } : {})
  const plan = await publishPlan(till.halls, gridPlan({ rows: 3, seats: 4, change }))
  const back = { ...frontTicket(), type: 'back', name: 'Back', sells: { by: 'zones' as const, zones: ['b'] } }
  const ticketTypes = [frontTicket(), back]
  for (const [n, eventId] of ['first', 'second'].entries())
    await till.events.create(till.seller, newPerformance(eventId, { plan, ticketTypes }, inDays(n + 1)))
  await till.selling.sellAtOnce(till.seller, saleOf('first', [0, 4]))
  const ranges = [{ areaId: 's1', first: 2, last: 3 }]
  const press = { operationId: newId(), eventId: 'second', kind: 'press' as const, reason: '', ranges }
  await till.selling.blocks.block(till.seller, press)
  await own.caughtUp()

  expect(await own.read('stock', { ticket: 'Front' })).toMatchObject([
    { eventId: 'first', capacity: 9, sold: 2, held: 0, left: 7 },
    { eventId: 'second', capacity: 9, sold: 0, held: 1, left: 8 },
  ])
  expect(await own.read('stock', { ticket: 'back' })).toMatchObject([
    { eventId: 'first', capacity: 3, sold: 0, held: 0, left: 3 },
    { eventId: 'second', capacity: 3, sold: 0, held: 1, left: 2 },
  ])
  expect(await own.read('stock', { ticket: 'Standing' })).toMatchObject([{ area: 'Floor', left: 200 }])
  expect(await own.read('stock', { ticket: 'No such ticket' })).toEqual([])
})

it('does not count places without a price as left or as on offer', async () => {
  await using own = await openReportingVenue()
  const { till } = own
  const eventId = 'gala'
  const change = ({ label }: PlanSeat) => (label === '4' ? { zone: 'b' } : {})
  const plan = await publishPlan(till.halls, gridPlan({ rows: 3, seats: 4, change }))
  await till.events.create(
    till.seller,
    newPerformance(eventId, { plan, ticketTypes: [frontTicket()] }, inDays(1)),
  )
  const ranges = [{ areaId: 's1', first: 2, last: 3 }]
  await till.selling.blocks.block(till.seller, {
    operationId: newId(),
    eventId,
    kind: 'press',
    reason: '',
    ranges,
  })
  await own.caughtUp()
  for (const name of ['seats', 'stock', 'occupancy', 'occupancy-by-production'] as const)
    expect(await own.read(name, { eventId }), name).toMatchObject([
      { capacity: 12, held: 2, unpriced: 2, left: 8 },
    ])
  expect(await own.read('stock', { ticket: 'Front' })).toMatchObject([{ unpriced: 0, left: 8 }])
  const [onPlan] = await own.read('run-seats', { eventId })
  expect(JSON.parse(String(onPlan?.seats))).toEqual([2, 3, 7, 11].map(slot => [slot, 0, 0, 0, 0]))
})
