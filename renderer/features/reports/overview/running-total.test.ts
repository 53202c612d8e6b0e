import { expect, it } from 'vitest'
import { runningTarget, runningTotal } from './running-total'

const told = { currency: 'EUR', timeZone: 'UTC', businessDayStartsAt: '04:00' }
const sold = (when: string | number, net: number) => [when, 1, 0, 0, 0, net]
const days = { from: '2026-12-30', until: '2027-01-02' }
const targets = { 'EUR 2026-12': 3_100, 'EUR 2027-01': 6_200, 'GBP 2026-12': 1 }
const common = { now: { day: '2027-01-01', hour: 1 }, asked: {}, told }

it('accumulates days across New Year, alongside the earlier period and each month’s target', () => {
  const { points } = runningTotal({
    ...common,
    days,
    report: 'by-day',
    rows: [sold('2026-12-31', 500), sold('2027-01-01', -100)],
    earlier: {
      days: { from: '2026-12-23', until: '2026-12-25' },
      rows: [sold('2026-12-23', 70), sold('2026-12-25', 5)],
    },
    target: runningTarget(targets, 'EUR', days).byDay,
  })
  expect(points.map(({ value, before, target }) => [value, before, target])).toEqual([
    [0, 70, 100],
    [500, 70, 200],
    [400, 75, 400],
    [null, undefined, 600],
  ])
  expect(points[1]?.href).toBe('/reports/orders?from=2026-12-31&until=2026-12-31')
})

it('accumulates a single day by hour, past midnight and up to now', () => {
  const { points } = runningTotal({
    ...common,
    days: { from: '2027-01-01', until: '2027-01-01' },
    report: 'by-time',
    rows: [sold(0, 5), sold(23, 10)],
    earlier: { days: { from: '2026-01-02', until: '2026-01-02' }, rows: [sold(1, 3)] },
    target: [],
  })
  expect(points.slice(-6).map(({ value }) => value)).toEqual([0, 10, 15, 15, null, null])
  expect(points.slice(-4).map(({ before }) => before)).toEqual([0, 3, undefined, undefined])
})

it('ends both lines today at their totals, even if the earlier period includes 29 February', () => {
  const { points } = runningTotal({
    ...common,
    now: { day: '2029-03-01', hour: 12 },
    days: { from: '2029-02-28', until: '2029-03-02' },
    report: 'by-day',
    rows: [sold('2029-03-01', 5)],
    earlier: {
      days: { from: '2028-02-28', until: '2028-03-01' },
      rows: [sold('2028-02-29', 1), sold('2028-03-01', 2)],
    },
    target: [],
  })
  expect(points.map(({ value, before }) => [value, before])).toEqual([
    [0, 0],
    [5, 3],
    [null, undefined],
  ])
})

it('has no target if any month lacks one in this currency', () => {
  expect(runningTarget(targets, 'GBP', days)).toEqual({ byDay: [], missingOn: '2027-01-01' })
})

it('ends a longer month’s line at its total', () => {
  const earlier = { days: { from: '2026-10-01', until: '2026-10-31' }, rows: [sold('2026-10-31', 7)] }
  const days = { from: '2026-11-01', until: '2026-11-30' }
  const { points } = runningTotal({ ...common, days, report: 'by-day', rows: [], earlier, target: [] })
  expect(points.at(-1)?.before).toBe(7)
})
