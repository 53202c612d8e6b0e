import { afterAll, beforeAll, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { cancellingStep } from '#shared/cancelling/called-off'
import type { ReportFilter } from '#shared/reports/contract'
import { type ReportName, reportNames, reports } from '#shared/reports/reports'
import type { PlaceSelection } from '#shared/selling/contract'
import { gridPlan } from '#shared/testing/grid-plan'
import { put, remove } from '../../../cluster/etcd/txn'
import { publishPlan } from '../../../tools/testing/halls'
import { inDays, newPerformance, seatOf } from '../../../tools/testing/performances'
import { openReportingVenue, type ReportingVenue } from '../../../tools/testing/reporting-venue'
import { cash, newSale, seats, standing } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'
import { keyspace } from '../../keyspace'

/* One evening at the small venue: two seats and three standing tickets are sold, one seat is refunded and one is reserved. */

const { eventId, hall, floor } = smallVenue
let venue: ReportingVenue
const read: ReportingVenue['read'] = (name, filter) => venue.read(name, filter)

beforeAll(async () => {
  venue = await openReportingVenue()
  await oneEvening()
  await venue.caughtUp()
})

afterAll(() => venue[Symbol.asyncDispose]())

async function oneEvening() {
  const { selling, seller } = venue.till
  const sale = newSale()
  await selling.hold(seller, { ...sale, wanted: seats(0, 1) })
  const { order } = await selling.commit(seller, { ...sale, payments: cash(2 * hall.adultMinor) })
  await selling.refund(seller, {
    orderId: order.orderId,
    operationId: newId(),
    amountMinor: hall.adultMinor,
    to: { method: 'cash' },
    places: [{ eventId, areaId: hall.areaId, slot: 0 }],
  })
  const expectedMinor = 3 * floor.adultMinor
  await selling.sellAtOnce(seller, {
    orderId: newId(),
    wanted: standing(3),
    expectedMinor,
    payments: cash(expectedMinor),
  })
  const kept = newSale()
  await selling.hold(seller, { ...kept, wanted: seats(5) })
  await selling.reserve(seller, { ...kept, until: new Date(Date.now() + 3_600_000).toISOString() })
}

const soldMinor = 2 * hall.adultMinor + 3 * floor.adultMinor
const taken = { tickets: 4, gross: soldMinor, refunds: -hall.adultMinor, net: soldMinor - hall.adultMinor }

it('reports the same total however sales are grouped', async () => {
  expect(await read('overview')).toEqual([
    { ...taken, due: 0, orders: 2, reserved: hall.adultMinor, beside: 0 },
  ])
  for (const name of ['by-event-type', 'by-event', 'by-seller', 'by-terminal', 'by-day'] as const)
    expect(await read(name), name).toEqual([expect.objectContaining(taken)])
  expect(await read('cash-without-shift')).toMatchObject([{ net: taken.net }])
  const byTicket = await read('by-ticket-type')
  expect(byTicket.map(({ net }) => net)).toEqual([3 * floor.adultMinor, hall.adultMinor])
  expect(await read('by-method')).toEqual([
    { method: 'cash', payments: 2, gross: soldMinor, refunds: -hall.adultMinor, net: taken.net },
  ])
})

it('counts exchanged tickets as returned instead of subtracting them from those sold', async () => {
  await using own = await openReportingVenue()
  const { selling, seller } = own.till
  const [sale, other] = [newSale(), newSale()]
  await selling.hold(seller, { ...sale, wanted: seats(0, 1, 2) })
  const { order } = await selling.commit(seller, { ...sale, payments: cash(3 * hall.adultMinor) })
  await selling.hold(seller, { ...other, wanted: seats(3) })
  await selling.exchange(seller, {
    orderId: order.orderId,
    operationId: newId(),
    from: [0, 1, 2].map(slot => ({ eventId, areaId: hall.areaId, slot })),
    basketId: other.basketId,
    payments: [],
    to: { method: 'cash' },
  })
  await own.caughtUp()

  // The two steps may fall in different hours.
  const total = async (name: ReportName, column: string) =>
    (await own.read(name)).reduce((sum, row) => sum + Number(row[column]), 0)
  expect([await total('by-time', 'sold'), await total('by-time', 'tickets')]).toEqual([4, 1])
  expect(await total('by-hour', 'tickets')).toBe(4)
})

it('row 14: reports revenue by event type and sales by ticket type', async () => {
  await using own = await openReportingVenue()
  const { selling, seller, events } = own.till
  const sell = (wanted: PlaceSelection[], expectedMinor: number) =>
    selling.sellAtOnce(seller, { orderId: newId(), wanted, expectedMinor, payments: cash(expectedMinor) })
  const plan = await publishPlan(own.till.halls, gridPlan({ rows: 1, seats: 3 }))
  for (const [n, play] of ['first', 'second'].entries()) {
    await events.create(seller, newPerformance(play, { plan }, inDays(n + 1)))
    await own.till.caughtUp()
    await sell(
      [0, 1, 2].slice(n).flatMap(slot => seatOf(play, slot)),
      (3 - n) * 20_00,
    )
  }
  await sell(seats(0, 1), 80_00)
  await sell(standing(3), 45_00)
  await own.caughtUp()

  expect(await own.read('by-event-type')).toMatchObject([
    { type: 'Concert', tickets: 5, net: 125_00 },
    { type: 'Theatre', tickets: 5, net: 100_00 },
  ])
  expect(await own.read('by-ticket-type')).toMatchObject([
    { event: 'A Recital', ticket: 'Hall seat', tickets: 2, net: 80_00 },
    { event: 'Hamlet', ticket: 'Front', tickets: 3, net: 60_00 },
    { event: 'A Recital', ticket: 'Standing', tickets: 3, net: 45_00 },
    { event: 'Hamlet', ticket: 'Front', tickets: 2, net: 40_00 },
  ])
})

it('lists the orders behind every bar, and their amounts add up to its value', async () => {
  const bars: [ReportName, (row: Record<string, unknown>) => Partial<ReportFilter>][] = [
    ['by-production', ({ productionId }) => ({ productionId: String(productionId) })],
    ['tickets-by-production', ({ priceKey }) => ({ priceKey: String(priceKey) })],
    ['received', ({ method }) => ({ method: String(method) })],
    ['by-seller', ({ seller }) => ({ seller: String(seller) })],
    ['by-terminal', ({ terminal }) => ({ terminalId: String(terminal) })],
    ['by-method', ({ method }) => ({ method: String(method) })],
    ['by-ticket-type', ({ priceKey }) => ({ priceKey: String(priceKey) })],
    ['by-event-type', ({ type }) => ({ eventType: String(type) })],
    ['by-hour', ({ weekday, hour }) => ({ weekday: Number(weekday), hour: Number(hour) })],
  ]
  for (const [name, filterOf] of bars)
    for (const bar of await read(name)) {
      const orders = await read('orders', filterOf(bar))
      const gross = orders.reduce((sum, order) => sum + Number(order.gross), 0)
      expect(gross, `${name} ${JSON.stringify(bar)}`).toBe(bar.gross)
      expect(orders.length).toBeGreaterThan(0)
    }
})

it('reports occupancy, with reserved and sold places counted separately', async () => {
  expect(await read('occupancy')).toEqual([
    expect.objectContaining({
      eventId,
      capacity: 220,
      sold: 4,
      reserved: 1,
      held: 0,
      left: 215,
      full: 4 / 220,
    }),
  ])
  expect(await read('settlement', { eventId })).toMatchObject([
    { tickets: 1, gross: hall.adultMinor, net: hall.adultMinor },
    { tickets: 3, gross: 3 * floor.adultMinor, comps: 0 },
  ])
  expect((await read('pace', { eventId })).at(-1)).toMatchObject({ sold: 4 })
})

it('includes only the selected event’s figures', async () => {
  expect(await read('overview', { eventId })).toEqual(await read('overview'))
  const nothing = { beside: 0, tickets: 0, gross: 0, refunds: 0, due: 0, net: 0, orders: 0, reserved: 0 }
  expect(await read('overview', { eventId: 'another' })).toEqual([nothing])
})

it('produces every report, even for a day without sales', async () => {
  for (const name of reportNames) {
    const columns = Object.keys(reports[name]).length
    for (const filter of [{}, { from: '2001-01-01', until: '2001-01-01', eventId: 'nothing' }])
      for (const row of await read(name, filter)) expect(Object.keys(row), name).toHaveLength(columns)
  }
})

it('row 29: never adds different currencies together, and shows an event under its current name', async () => {
  const { till } = venue
  const keys = till.connection
  const before = await read('overview')
  const [event, area, type] = await Promise.all([
    keys.get(keyspace.event.key(eventId)),
    keys.get(keyspace.area.key(eventId, floor.areaId)),
    keys.get(keyspace.ticketType.key(eventId, floor.ticketType)),
  ])
  if (!event || !area || !type) throw new Error('The small house is not there')
  const tour = 'tour'
  const open = (name: string) =>
    keys.txn({
      compare: [],
      success: [
        put(
          keyspace.event.key(tour),
          keyspace.event.encode({ ...keyspace.event.read(event), eventId: tour, name, currency: 'JPY' }),
        ),
        put(
          keyspace.area.key(tour, floor.areaId),
          keyspace.area.encode({ ...keyspace.area.read(area), eventId: tour }),
        ),
        put(
          keyspace.ticketType.key(tour, floor.ticketType),
          keyspace.ticketType.encode({ ...keyspace.ticketType.read(type), eventId: tour }),
        ),
      ],
    })
  await till.replica.reached((await open('On Tour')).revision)
  const [wanted] = standing(1)
  if (!wanted) throw new Error('Nothing is wanted')
  await till.selling.sellAtOnce(till.seller, {
    orderId: newId(),
    wanted: [{ ...wanted, eventId: tour }],
    expectedMinor: floor.adultMinor,
    payments: cash(floor.adultMinor),
  })
  await open('On Tour at Last')
  await venue.caughtUp()
  expect(await read('overview')).toEqual(before)
  expect(await read('by-event', { currency: 'JPY' })).toMatchObject([
    { event: 'On Tour at Last', tickets: 1, net: floor.adultMinor },
  ])
})

it('shows no revenue for a cancelled event, and lists its refunds due even after it is deleted', async () => {
  await using own = await openReportingVenue()
  const { selling, seller, connection } = own.till
  const sale = newSale()
  await selling.hold(seller, { ...sale, wanted: seats(0) })
  const { order } = await selling.commit(seller, { ...sale, payments: cash(hall.adultMinor) })
  await selling.refundEvent(seller, { orderId: order.orderId, operationId: newId(), eventId })
  await connection.txn({ compare: [], success: [remove(keyspace.event.key(eventId))] })
  await own.caughtUp()
  expect(await own.read('overview')).toMatchObject([{ gross: 40_00, refunds: 0, due: -40_00, net: 0 }])
  expect(await own.read('statement')).toMatchObject([{ tickets: 0, net: 0 }])
  expect(await own.read('due-back')).toMatchObject([{ number: order.number, due: 40_00 }])
  expect(await own.read('due-by-production', { productionId: eventId })).toMatchObject([{ due: 40_00 }])
})

it('attributes a cancellation to the original seller, and counts its tickets together with their money', async () => {
  await using own = await openReportingVenue()
  const { selling, seller } = own.till
  const sale = newSale()
  const { orderId } = sale
  await selling.hold(seller, { ...sale, wanted: seats(0) })
  await selling.commit(seller, { ...sale, payments: cash(hall.adultMinor) })
  const operationId = cancellingStep({ operationId: newId() }, orderId)
  await selling.refundEvent({ ...seller, username: 'manager' }, { orderId, operationId, eventId })
  await own.caughtUp()
  const givenAndDue = async () => (await own.read('corrections')).slice(2, 4)
  const [none, one] = [
    { tickets: 0, amount: 0 },
    { tickets: 1, amount: -40_00 },
  ]
  expect.soft(await givenAndDue()).toMatchObject([none, one])
  await selling.paidBack({ ...seller, username: 'colleague' }, { orderId, operationId: newId() })
  await own.caughtUp()
  expect(await own.read('by-seller')).toMatchObject([{ gross: 40_00, refunds: -40_00, due: 0, net: 0 }])
  expect(await givenAndDue()).toMatchObject([one, none])
})

it('does not book a cancelled date as performed, or count a ticket as refunded before money is paid out', async () => {
  await using own = await openReportingVenue()
  const { selling, seller } = own.till
  const [orderId, other] = [newId(), newId()]
  await selling.sellAtOnce(seller, { orderId, wanted: seats(0), expectedMinor: 40_00, payments: cash(40_00) })
  await selling.sellAtOnce(seller, {
    orderId: other,
    wanted: seats(1, 2),
    expectedMinor: 80_00,
    payments: cash(80_00),
  })
  const places = [{ eventId, areaId: hall.areaId, slot: 1 }]
  await selling.refund(seller, {
    orderId: other,
    operationId: newId(),
    amountMinor: 0,
    to: { method: 'cash' },
    places,
  })
  const operationId = cancellingStep({ operationId: newId() }, orderId)
  await selling.refundEvent(seller, { orderId, operationId, eventId })
  await own.caughtUp()
  expect.soft((await own.read('corrections'))[2]).toMatchObject({ tickets: 0 })
  const journal = await own.read('journal', { until: inDays(30).slice(0, 10) })
  expect(new Set(journal.map(line => line.what))).toEqual(new Set(['sale', 'refund', 'cancellation']))
})

it('shows the amount retained from a returned ticket, so that a date’s takings add up', async () => {
  await using own = await openReportingVenue()
  const { selling, seller } = own.till
  const orderId = newId()
  await selling.sellAtOnce(seller, {
    orderId,
    wanted: seats(0, 1),
    expectedMinor: 80_00,
    payments: cash(80_00),
  })
  const places = [{ eventId, areaId: hall.areaId, slot: 0 }]
  await selling.refund(seller, {
    orderId,
    operationId: newId(),
    amountMinor: 35_00,
    to: { method: 'cash' },
    places,
  })
  await own.caughtUp()
  expect(await own.read('settlement', { eventId })).toMatchObject([
    { listed: 40_00, adjustments: 5_00, gross: 45_00 },
  ])
})
