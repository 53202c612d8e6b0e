import { expect, it } from 'vitest'
import { changeOf, comparisonOf } from './compare'

const january = { from: '2026-01-01', until: '2026-01-31' }

it.each([
  ['today', '2026-11-20', '2025-11-21', '2025-11-21', true],
  ['week', '2026-11-20', '2025-11-17', '2025-11-21', true],
  ['last-week', '2026-11-23', '2025-11-17', '2025-11-23', false],
  ['month', '2026-11-20', '2025-11-02', '2025-11-21', true],
  // The turn of the year.
  ['week', '2027-01-01', '2025-12-29', '2026-01-02', true],
  ['year', '2027-01-01', '2026-01-02', '2026-01-02', true],
  // 29 February is a Tuesday, and so are the days a year before and after it.
  ['today', '2028-02-29', '2027-03-02', '2027-03-02', true],
  ['today', '2029-02-27', '2028-02-29', '2028-02-29', true],
  ['28-days', '2027-02-28', '2026-02-02', '2026-03-01', true],
] as const)('compares %s on %s with the same weekdays last year', (period, today, from, until, isUpToNow) => {
  expect(comparisonOf(period, 'last-year', today)).toEqual({ days: { from, until }, isUpToNow })
})

it.each([
  ['last-month', '2028-03-05', '2027-02-01', '2027-02-28', false],
  ['last-month', '2029-03-05', '2028-02-01', '2028-02-29', false],
  ['month', '2028-02-29', '2027-02-01', '2027-02-28', false],
  ['last-quarter', '2027-01-01', '2025-10-01', '2025-12-31', false],
  ['last-year', '2027-01-01', '2025-01-01', '2025-12-31', false],
  ['year', '2026-12-31', '2025-01-01', '2025-12-31', true],
] as const)(
  'compares the complete %s on %s with the same months last year',
  (period, today, from, until, isUpToNow) => {
    expect(comparisonOf(period, 'last-year', today)).toEqual({ days: { from, until }, isUpToNow })
  },
)

it.each([
  ['yesterday', '2026-11-20', '2026-11-12', '2026-11-12', false],
  ['week', '2027-01-01', '2026-12-21', '2026-12-25', true],
  ['month', '2027-01-08', '2026-12-01', '2026-12-08', true],
  ['month', '2026-03-30', '2026-02-01', '2026-02-28', false],
  ['quarter', '2027-02-10', '2026-10-01', '2026-11-10', true],
  ['season', '2027-01-04', '2025-09-01', '2026-01-04', true],
  ['year', '2028-02-29', '2027-01-01', '2027-02-28', false],
  ['last-month', '2026-12-30', '2026-10-01', '2026-10-31', false],
  [january, '2026-12-30', '2025-12-01', '2025-12-31', false],
  [{ from: '2026-01-01', until: '2026-03-31' }, '2026-12-30', '2025-10-01', '2025-12-31', false],
  ['last-year', '2026-12-30', '2024-01-01', '2024-12-31', false],
] as const)('compares %j on %s with the previous period', (period, today, from, until, isUpToNow) => {
  expect(comparisonOf(period, 'previous', today)).toEqual({ days: { from, until }, isUpToNow })
})

it('compares only the days up to today, and has no comparison for “everything”', () => {
  expect(comparisonOf(january, 'last-year', '2026-01-02')).toEqual({
    days: { from: '2025-01-02', until: '2025-01-03' },
    isUpToNow: true,
  })
  expect(comparisonOf(january, 'last-year', '2025-12-31')).toBeUndefined()
  expect(comparisonOf('everything', 'previous', '2026-11-20')).toBeUndefined()
})

it('reports no percentage change on the first day of sales, which has a zero baseline', () => {
  expect(changeOf(112, 100)).toBeCloseTo(0.12)
  expect(changeOf(112, 0)).toBeUndefined()
})
