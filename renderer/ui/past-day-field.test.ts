import { expect, it } from 'vitest'
import { readLastDay, readPastDay } from './past-day-field'

it.each([
  ['26 Dec', '2026-12-26'],
  ['Sat 26 Dec', '2026-12-26'],
  ['1.12.', '2026-12-01'],
  ['2 Jan', '2027-01-02'],
  ['3 Jan', '2026-01-03'],
  ['29 Feb', '2024-02-29'],
  ['sun', '2026-12-27'],
  ['today', '2027-01-02'],
  ['Yesterday', '2027-01-01'],
  ['tomorrow', '2027-01-03'],
  ['26 Dec 2027', '2027-12-26'],
  ['2026-12-26', '2026-12-26'],
  ['Oct', '2026-10-01'],
  ['november 2025', '2025-11-01'],
  ['2026', '2026-01-01'],
  ['Nov 26', '2026-11-26'],
  ['31 Nov', undefined],
  ['11/30/2026', undefined],
  ['30/11/2026', '2026-11-30'],
  ['19', undefined],
  ['26 Dec 20', undefined],
  ['', undefined],
])('on Saturday, 2 January 2027, %j is %s', (typed, day) => {
  expect(readPastDay(typed, '2027-01-02')).toBe(day)
})

it.each([
  ['2026-12-01', '31 Dec', '2026-12-30'],
  ['2026-12-01', '15 Nov', '2026-11-15'],
  ['2026-12-01', '26 Dec 2099', '2099-12-26'],
  ['2025-11-01', '30.11.', '2025-11-30'],
  ['2025-11-01', '30 Nov 2026', '2026-11-30'],
  ['2025-11-01', '31 Jan', '2026-01-31'],
  ['2025-10-01', 'Nov', '2025-11-30'],
  ['2025-10-01', 'Feb 2026', '2026-02-28'],
  ['2026-10-01', 'Dec', '2026-12-30'],
  ['2025-01-01', '2025', '2025-12-31'],
  ['2025-01-01', '2026', '2026-12-30'],
  ['2025-11-01', 'today', '2026-12-30'],
  ['2025-01-01', '29 Feb', '2024-02-29'],
])('on 30 December 2026, a period from %s until %j ends on %s', (first, typed, day) => {
  expect(readLastDay(typed, '2026-12-30', first)).toBe(day)
})

it('ends a period that began last year on today’s date, if its last day is later this month', () => {
  const ends = ['31 Jan', '15 Jan', '5 Jan'].map(typed => readLastDay(typed, '2027-01-08', '2026-12-01'))
  expect(ends).toEqual(['2027-01-08', '2027-01-08', '2027-01-05'])
})
