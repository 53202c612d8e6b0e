import { expect, it } from 'vitest'
import { reports } from '#shared/reports/reports'
import { reportPages } from '../pages'
import { leadOf } from '../rules/leads'
import type { ReportRow } from '../rules/table'
import { chartOf } from './chart-data'
import { hrefAt, leadsOn } from './leads-at'

const told = { currency: 'EUR', timeZone: 'UTC', businessDayStartsAt: '04:00' }

function drawn(name: keyof typeof reportPages, row: ReportRow) {
  const page = reportPages[name]
  const hrefOf = leadOf(name, page, { period: 'week' })
  expect(row).toHaveLength(Object.keys(reports[name]).length)
  const chart =
    page.chart && chartOf({ name, plan: page.chart, rows: [row], until: '2026-11-20', told, hrefOf })
  if (!chart) throw new Error(`${name} has no chart`)
  return chart
}

it('links a bar to the orders behind it', () => {
  const sellers = drawn('by-seller', ['anna', 'Anna Byrne', 2, 100, 0, 0, 100, 0])
  expect(leadsOn(sellers)).toBe(true)
  expect(hrefAt(sellers, { dataIndex: 0 })).toBe('/reports/orders?period=week&seller=anna')
  expect(hrefAt(sellers, { dataIndex: 1 })).toBeUndefined()
})

it('links a cell of the busy hours chart to its orders', () => {
  const busy = drawn('by-hour', [5, 18, 7, 100])
  expect(hrefAt(busy, { dataIndex: 0, value: [0, 4, 7] })).toBe(
    '/reports/orders?period=week&weekday=5&hour=18',
  )
  expect(hrefAt(busy, { dataIndex: 0, value: [0, 3, 0] })).toBeUndefined()
})
