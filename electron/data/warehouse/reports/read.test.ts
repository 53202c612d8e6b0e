import { expect, it } from 'vitest'
import { businessDays } from '#shared/base/business-day'
import type { ReportFilter } from '#shared/reports/contract'
import { reportNames } from '#shared/reports/reports'
import { areas, events, orders, payments, tickets } from '../schema/tables'
import { openStore } from '../store'
import { readReports } from './read'

const dayMs = 86_400_000
const night = Date.parse('2098-12-26') / dayMs

/** Three sales that differ only in id and payment method, so the rows of every report are tied. */
const sales = ['card', 'cash', 'gift'].map(method => ({
  method,
  event_id: `${method}-night`,
  production_id: `${method}-night`,
  order_id: method,
  number: method,
  area_key: method,
  area_id: 'stalls',
  name: 'Cinderella',
  status: 'sold',
  currency: 'EUR',
  direction: 'in',
  day: night,
  starts_at: night * dayMs,
  capacity: 4,
  quantity: 1,
  paid_minor: 10,
  amount_minor: 10,
  total_minor: 10,
  price_key: `${method}-night:seat:adult`,
}))

async function reportsOf(rows: typeof sales, more: Partial<ReportFilter> = {}) {
  const store = await openStore(':memory:', 'UTC')
  try {
    await store.clear()
    await store.write([events, areas, orders, tickets, payments].map(table => ({ table, gone: [], rows })))
    const filter = { from: '2000-01-01', until: '2200-01-01', ...more }
    const [page] = await readReports(store, [{ names: [...reportNames], filter }], 0)
    return Object.fromEntries(page?.reports.map(report => [report.name, report]) ?? [])
  } finally {
    store.close()
  }
}

it('lists tied rows in the same order regardless of how they are stored', async () => {
  const reports = await reportsOf(sales)
  expect(reports['by-method']?.rows.map(([method]) => method)).toEqual(['card', 'cash', 'gift'])
  expect(await reportsOf(sales.toReversed())).toEqual(reports)
})

it('sends only the first rows on request, with the number and the totals of them all', async () => {
  const [all, first] = [await reportsOf(sales), await reportsOf(sales, { mostRows: 2 })]
  expect(all['by-method']?.whole).toBeUndefined()
  expect(first['by-method']).toEqual({
    name: 'by-method',
    rows: all['by-method']?.rows.slice(0, 2),
    whole: { count: 3, totals: [[null, 3, 30, 0, 30]] },
  })
  expect(first['by-day']).toEqual(all['by-day'])
})

it('uses the venue’s currency when there are no sales or events yet', async () => {
  const store = await openStore(':memory:', 'UTC')
  await store.clear()
  const question = { names: [], filter: { from: '2000-01-01', until: '2200-01-01' } }
  const venue = { timeZone: 'UTC', momentOf: businessDays('UTC'), currency: 'GBP' }
  expect(await readReports(store, [question], 0, venue).finally(store.close)).toMatchObject([
    { currency: 'GBP' },
  ])
})
