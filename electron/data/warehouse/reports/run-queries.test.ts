import { afterAll, beforeAll, expect, it } from 'vitest'
import type { ReportFilter } from '#shared/reports/contract'
import type { ReportName } from '#shared/reports/reports'
import { areas, events, offers, orders, tickets, ticketTypes } from '../schema/tables'
import { openStore, type Store } from '../store'
import { readReport } from './read'

const dayMs = 86_400_000
const firstNight = Date.parse('2098-12-26') / dayMs

/** Dates on consecutive days, each with 4 places, of which one was sold for 10. */
const run = (production_id: string, length: number, more = {}) =>
  Array.from({ length }, (_, n) => {
    const id = `${production_id}-${n}`
    return {
      production_id,
      event_id: id,
      order_id: id,
      number: id,
      area_key: id,
      type_key: id,
      area_id: 'stalls',
      name: 'Cinderella',
      status: 'sold',
      currency: 'EUR',
      day: firstNight + n,
      starts_at: (firstNight + n) * dayMs,
      capacity: 4,
      quantity: 1,
      paid_minor: 10,
      total_minor: 10,
      price_key: `${id}:seat:adult`,
      price_name: 'Adult',
      ...more,
    }
  })

let store: Store
beforeAll(async () => {
  store = await openStore(':memory:', 'UTC')
  const rows = [
    ...run('long', 400),
    ...run('once', 1, { due_minor: -3 }),
    ...run('tour', 2, { currency: 'JPY', status: 'closed' }),
  ]
  // The first and last nights have a different name.
  const dates = rows.map(row => (/^long-(0|399)$/.test(row.event_id) ? { ...row, name: 'Gala' } : row))
  await store.clear()
  await store.write(
    [events, areas, orders, tickets, ticketTypes, offers].map(table => ({
      table,
      gone: [],
      rows: table === events ? dates : rows,
    })),
  )
})
afterAll(() => store.close())

const read = (name: ReportName, filter?: Partial<ReportFilter>) =>
  readReport(store, name, { from: '2000-01-01', until: '2200-01-01', ...filter })
const named = (id: string, dates: number) => [id, 'Cinderella', '2098-12-26', dates]

it('totals 400 dates spanning three calendar years, excluding a separate date with the same name', async () => {
  expect(await read('by-production')).toEqual([
    [...named('long', 400), 400, 4_000, 0, 0, 4_000, 0.25],
    [...named('once', 1), 1, 10, 0, -3, 7, 0.25],
  ])
  const productionId = 'long'
  expect(await read('by-event', { productionId })).toHaveLength(400)
  expect(await read('occupancy-by-production', { productionId })).toEqual([
    [...named('long', 400), 1_600, 400, 0, 0, 1_200, 0.25, 0, 1_200, 0],
  ])
  expect((await read('stock-by-production', { productionId })).map(row => row.at(-2))).toEqual([1_200])
})

it('gives a run the capacity of one date', async () => {
  expect((await read('runs', { productionId: 'long' }))[0]?.slice(-2)).toEqual([400, 4])
})

it('totals a price across the run, and finds its orders on every date', async () => {
  const filter = { productionId: 'long', priceKey: ':seat:adult' }
  expect(await read('tickets-by-production', filter)).toEqual([
    [...named('long', 400), ':seat:adult', 'seat', 'Adult', 400, 4_000, 0, 0, 4_000],
  ])
  expect(await read('orders', filter)).toHaveLength(400)
  expect(await read('orders', { ...filter, priceKey: ':seat:child' })).toEqual([])
})

it('shows a production’s first date and all its dates, regardless of which had sales in the period', async () => {
  const [row] = await read('tickets-by-production', { productionId: 'long', from: '2099-06-01' })
  expect(row?.slice(0, 4)).toEqual(named('long', 400))
})

it('shows a production in its own currency', async () => {
  expect(await read('by-production', { productionId: 'tour' })).toEqual([
    [...named('tour', 2), 2, 20, 0, 0, 20, 0.25],
  ])
})

it('shows the production and date for which refunds are due', async () => {
  expect(await read('due-by-production')).toEqual([[...named('once', 1), 3, 0]])
  expect((await read('due-by-date')).map(row => row.slice(-4))).toEqual([
    [3, 0, 'once-0', '2098-12-26T00:00:00.000Z'],
  ])
})

it('marks an upcoming date whose sale is closed', async () => {
  expect((await read('run-dates', { productionId: 'tour' }))[0]).toContain('date-closed')
})
