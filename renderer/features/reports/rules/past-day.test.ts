import { expect, it } from 'vitest'
import { readPastDay } from './past-day'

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
  ['31 Nov', undefined],
  ['19', undefined],
  ['26 Dec 20', undefined],
  ['', undefined],
])('on Saturday, 2 January 2027, %j is %s', (typed, day) => {
  expect(readPastDay(typed, '2027-01-02')).toBe(day)
})
