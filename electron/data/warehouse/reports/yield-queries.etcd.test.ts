import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { newId } from '#shared/base/ids'
import type { PlanSeat } from '#shared/halls/plan'
import type { ReportFilter } from '#shared/reports/contract'
import type { ReportName } from '#shared/reports/reports'
import { gridPlan } from '#shared/testing/grid-plan'
import { checkFigures } from '../../../checks/report-check'
import { put } from '../../../cluster/etcd/txn'
import { publishPlan } from '../../../tools/testing/halls'
import { quietLog } from '../../../tools/testing/log'
import { adultPrice, frontTicket, newPerformance } from '../../../tools/testing/performances'
import { openReportingVenue, type ReportingVenue } from '../../../tools/testing/reporting-venue'
import { cash } from '../../../tools/testing/terminal'
import { changeTicketType, smallVenue } from '../../../tools/testing/venue'
import { keyspace } from '../../keyspace'

/*
 * Hamlet runs over New Year. Each row has three seats at 20.00 and one at 8.00, and there are ten standing places at
 * 5.00. Wednesday is cancelled. Thursday and Friday have two rows, Saturday has one, and Sunday is priced in francs. A
 * revival has the same name. Each paid ticket in euros carries a fee of 1.00.
 */

const productionId = 'hamlet'
const prices = { adult: 20_00, child: 10_01, carer: 0 }
let venue: ReportingVenue
const read = (name: ReportName, filter?: Partial<ReportFilter>) =>
  venue.read(name, { productionId, currency: 'EUR', ...filter })

beforeAll(async () => {
  venue = await openReportingVenue()
  const { events, halls, selling, seller, connection } = venue.till
  const fee = { name: 'Fee', perTicketMinor: 1_00, currency: 'EUR' }
  const rules = keyspace.config.selling
  await connection.txn({ compare: [], success: [put(rules.key(), rules.encode({ holdTtlMs: 60_000, fee }))] })
  const change = ({ label }: PlanSeat) => (label === '4' ? { zone: 'b' } : {})
  const standing = [
    {
      areaId: 'pit',
      name: 'Pit',
      capacity: 10,
      points: [
        [0, 9],
        [4, 9],
        [4, 12],
      ] as [number, number][],
    },
  ]
  const publish = (rows: number, hallId: string) =>
    publishPlan(halls, { ...gridPlan({ rows, seats: 4, change }), standing }, { hallId })
  const [large, small] = [await publish(2, 'large'), await publish(1, 'small')]
  const at = (priceMinor: number) => frontTicket([{ ...adultPrice, priceMinor }])
  const ticketTypes = [
    frontTicket(Object.entries(prices).map(([name, priceMinor]) => ({ priceType: name, name, priceMinor }))),
    { ...at(8_00), type: 'back', name: 'Back', sells: { by: 'zones' as const, zones: ['b'] } },
    { ...at(3_00), type: 'early', name: 'Early bird', sells: { by: 'area' as const, areaId: 'pit' } },
    { ...at(5_00), type: 'pit', name: 'On the door', sells: { by: 'area' as const, areaId: 'pit' } },
  ]
  for (const [eventId, day, plan, currency] of [
    ['wed', '2099-12-30', large, 'EUR'],
    ['thu', '2099-12-31', large, 'EUR'],
    ['fri', '2100-01-01', large, 'EUR'],
    ['sat', '2100-01-02', small, 'EUR'],
    ['sun', '2100-01-03', large, 'CHF'],
    ['revival', '2100-06-01', large, 'EUR'],
  ] as const) {
    const step = newPerformance(eventId, { plan, ticketTypes }, `${day}T19:00:00.000Z`)
    await events.create(seller, { ...step, details: { ...step.details, currency } })
  }
  await events.joinProduction(seller, { productionId, eventIds: ['wed', 'thu', 'fri', 'sat', 'sun'] })

  const sell = (eventId: string, slot: number, priceType: keyof typeof prices) => {
    const expectedMinor = prices[priceType] && prices[priceType] + (eventId === 'sun' ? 0 : 1_00)
    const wanted = [{ pick: 'slot' as const, eventId, areaId: 's1', slot, ticketType: 'front', priceType }]
    return selling.sellAtOnce(seller, {
      orderId: newId(),
      wanted,
      expectedMinor,
      payments: cash(expectedMinor),
    })
  }
  for (const eventId of ['wed', 'thu', 'sat', 'sun', 'revival']) await sell(eventId, 0, 'adult')
  await sell('fri', 0, 'child')
  await sell('thu', 1, 'carer')
  const wanted = [{ pick: 'any' as const, eventId: 'fri', ticketType: 'early', priceType: 'adult', count: 2 }]
  await selling.sellAtOnce(seller, { orderId: newId(), wanted, expectedMinor: 8_00, payments: cash(8_00) })
  for (const [kind, slot] of [
    ['technical', 7],
    ['house', 6],
  ] as const) {
    const ranges = [{ areaId: 's1', first: slot, last: slot }]
    await selling.blocks.block(seller, { operationId: newId(), eventId: 'thu', kind, reason: '', ranges })
  }
  await events.cancel(seller, { eventId: 'wed' })
  await vi.waitUntil(async () => (await read('due-back')).length > 0, 30_000)
  await venue.caughtUp()
})

afterAll(() => venue[Symbol.asyncDispose]())

it('separates productions with the same name and different currencies, and skips a cancelled date for the first night', async () => {
  expect((await venue.read('runs')).filter(({ name }) => name === 'Hamlet')).toMatchObject([
    { productionId: 'revival', firstNight: '2100-06-01', lastNight: '2100-06-01', sold: 1 },
    { productionId, currency: 'CHF', sold: 1 },
    { productionId, currency: 'EUR', firstNight: '2099-12-31', lastNight: '2100-01-02', sold: 6 },
  ])
  expect(await read('run-dates', { currency: 'CHF' })).toMatchObject([{ eventId: 'sun', sales: 20_00 }])
})

it('calculates the potential including house seats, but excluding technical holds and cancelled dates', async () => {
  expect(await read('run-dates')).toMatchObject([
    { status: 'date-cancelled', capacity: 0, sold: 0, full: null, sales: 0, potential: 0 },
    { status: null, capacity: 17, sold: 2, comps: 1, average: 20_00, sales: 20_00, potential: 178_00 },
    { capacity: 18, sold: 3, average: 5_34, sales: 16_01, potential: 186_00 },
    { capacity: 14, sold: 1, full: 1 / 14, potential: 118_00 },
  ])
})

it('shows which date is cancelled and how many tickets were returned as a result', async () => {
  expect((await read('performances')).slice(-2)).toMatchObject([
    { eventId: 'thu', status: null, takenBack: 0 },
    { eventId: 'wed', status: 'date-cancelled', takenBack: 1 },
  ])
})

it('divides a family price by the number of people', async () => {
  const family = { priceType: 'family', name: 'Family', priceMinor: 100_00, party: 4 }
  await changeTicketType(venue.till.connection, 'hall', { prices: [adultPrice, family] })
  await venue.caughtUp()
  const [hall] = await read('run-zones', { productionId: smallVenue.eventId })
  expect(hall).toMatchObject({ topPrice: 25_00, potential: 500_00 })
})

it('counts the running totals by days before the first night', async () => {
  const last = (await read('run-pace')).at(-1)
  const days = (Date.parse('2099-12-31') - Date.parse(String(last?.day))) / 86_400_000
  expect(last).toMatchObject({ days, sold: 6, full: 6 / 49, sales: 56_01 })
})

it('excludes a cancelled date’s tickets from occupancy, even before they are returned', async () => {
  const { connection } = venue.till
  const { key = '', value = '{}' } = (await connection.get(keyspace.event.key('sat'))) ?? {}
  const store = (text: string) =>
    connection.txn({ compare: [], success: [put(key, text)] }).then(venue.caughtUp)
  await store(JSON.stringify({ ...JSON.parse(value), status: 'cancelled' }))
  const last = (await read('run-pace')).at(-1)
  await store(value)
  expect(last).toMatchObject({ sold: 6, full: 5 / 35 })
})

it('opens the orders behind each price of a date’s takings', async () => {
  const rows = await read('settlement', { eventId: 'fri' })
  expect(rows).toHaveLength(2)
  for (const { priceKey, tickets } of rows)
    expect(await read('by-order', { priceKey: String(priceKey) })).toMatchObject([{ tickets }])
})

it('adds up zones and weekdays across different plans, with a standing area as one zone', async () => {
  expect(await read('run-zones')).toMatchObject([
    { zone: 'Front', capacity: 15, sold: 4, full: 4 / 15, average: 16_67, potential: 300_00 },
    { zone: 'Back', capacity: 4, sold: 0, full: 0, average: null },
    { zone: 'Pit', topPrice: 5_00, capacity: 30, sold: 2, average: 3_00 },
  ])
  expect((await read('run-weekdays')).map(({ playsOn, sold }) => [playsOn, sold])).toEqual([
    [4, 2],
    [5, 3],
    [6, 1],
  ])
})

it('adds up each seat over the dates that share its plan', async () => {
  expect(await read('run-seats')).toMatchObject([
    {
      eventId: 'fri',
      dates: 2,
      seats: '[[0, 2, 2, 0, 3001], [1, 2, 1, 1, 0], [6, 1, 0, 0, 0], [7, 1, 0, 0, 0]]',
    },
    { eventId: 'sat', dates: 1, seats: '[[0, 1, 1, 0, 2000]]' },
  ])
  expect(await read('run-seats', { productionId: smallVenue.eventId })).toMatchObject([{ seats: '[]' }])
  expect(await read('orders', { seat: 'fri:s1:0' })).toMatchObject([{ net: 11_01 }, { net: 21_00 }])
})

it.each([
  ['run-zones', 'zone'],
  ['run-prices', 'priceName'],
  ['run-weekdays', 'playsOn'],
] as const)('finds the orders behind each row of %s', async (name, part) => {
  const rows = await read(name)
  expect(rows.length).toBeGreaterThan(2)
  for (const row of rows) {
    const orders = await read('by-order', { [part]: row[part] })
    expect(orders.reduce((sum, { tickets }) => sum + Number(tickets), 0)).toBe(row.sold)
    expect(orders.reduce((sum, { net, fees }) => sum + Number(net) - Number(fees), 0)).toBe(row.sales)
  }
})

it('agrees with the independent report check', async () => {
  expect((await checkFigures(venue.till.connection, quietLog)).differences).toEqual([])
})

it('adds up a run of 400 dates', async () => {
  const { connection } = venue.till
  const keys = [
    keyspace.event.key('thu'),
    keyspace.area.key('thu', 's1'),
    keyspace.ticketType.key('thu', 'front'),
  ]
  const stored = (await Promise.all(keys.map(key => connection.get(key)))).flatMap(kv => kv ?? [])
  const dates = Array.from({ length: 400 }, (_, n) => {
    const start = new Date(Date.UTC(2101, 0, 1 + n, 19)).toISOString()
    const own = { eventId: `long-${n}`, productionId: 'long', start }
    return stored.map(kv =>
      put(kv.key.replace('thu', own.eventId), JSON.stringify({ ...JSON.parse(kv.value), ...own })),
    )
  })
  while (dates.length > 0) await connection.txn({ compare: [], success: dates.splice(0, 40).flat() })
  await venue.caughtUp()
  expect(await read('run-dates', { productionId: 'long' })).toHaveLength(400)
  expect(await read('run-zones', { productionId: 'long' })).toMatchObject([
    { zone: 'Front', capacity: 2_400, potential: 48_000_00 },
    { zone: 'no-zone', capacity: 800, potential: 0 },
  ])
})
