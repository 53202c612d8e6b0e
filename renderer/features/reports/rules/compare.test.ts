import { expect, it } from 'vitest'
import { changeOf, comparisonOf, soldFrom } from './compare'
import { daysOf } from './days'

const venue = { businessDayStartsAt: '04:00' }

it('compares only the completed hours of a day in progress', () => {
  const byTime = [
    [17, 10, 10_000, 0, 0, 10_000, 10],
    [18, 4, 4_000, 0, 0, 4_000, 4],
    // A refund of 25.00.
    [19, -2, 0, -2_500, 0, -2_500, 0],
    // An hour after midnight belongs to the same business day, so it counts as later than 18:00.
    [1, 3, 3_000, 0, 0, 3_000, 3],
  ]
  expect(soldFrom(byTime, 18, venue)).toEqual({ tickets: 7, grossMinor: 7_000, netMinor: 4_500 })
  expect(soldFrom(byTime, 2, venue)).toEqual({ tickets: 0, grossMinor: 0, netMinor: 0 })
})

it('compares a month in progress up to the same hour, unless the previous month had no such day', () => {
  const upTo = (day: string) => comparisonOf('month', daysOf('month', day), { day, hour: 10 })?.upTo?.hour
  expect([upTo('2027-01-08'), upTo('2027-03-30')]).toEqual([10, undefined])
})

it('reports no percentage change from a zero baseline', () => {
  expect(changeOf(112, 100)).toBeCloseTo(0.12)
  expect(changeOf(112, 0)).toBeUndefined()
})

it('compares a finished period in full, and has no comparison for “everything”', () => {
  const now = { day: '2026-11-20', hour: 18 }
  const yesterday = { from: '2026-11-19', until: '2026-11-19' }
  expect(comparisonOf('yesterday', yesterday, now)).toEqual({
    days: { from: '2026-11-12', until: '2026-11-12' },
  })
  expect(comparisonOf('today', { from: now.day, until: now.day }, now)?.upTo).toEqual(now)
  expect(comparisonOf('everything', { from: '2000-01-01', until: now.day }, now)).toBeUndefined()
})

it.each([
  ['last-month', '2026-12-30', '2026-10-01', '2026-10-31'],
  [{ from: '2026-01-01', until: '2026-01-31' }, '2026-12-30', '2025-12-01', '2025-12-31'],
  ['month', '2026-11-20', '2026-10-01', '2026-10-20'],
  ['month', '2026-03-30', '2026-02-01', '2026-02-28'],
  [{ from: '2026-01-01', until: '2026-03-31' }, '2026-12-30', '2025-10-01', '2025-12-31'],
  ['last-year', '2026-12-30', '2024-01-01', '2024-12-31'],
] as const)('compares %j on %s with the preceding months', (period, day, from, until) => {
  expect(comparisonOf(period, daysOf(period, day), { day, hour: 12 })?.days).toEqual({ from, until })
})
