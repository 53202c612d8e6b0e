import { expect, it } from 'vitest'
import { openingPeriod } from './on-day-with-sales'

it.each([
  ['today', ['2026-12-31', '2027-01-01'], 'today'],
  ['today', ['2026-12-31', '2026-12-30'], 'yesterday'],
  ['today', [], 'today'],
  ['yesterday', ['2027-01-01'], 'today'],
  ['yesterday', ['2026-12-27', '2027-01-01'], { from: '2026-12-27', until: '2026-12-27' }],
] as const)(
  'on New Year’s Day, a page that defaults to %s with sales on %j opens on %j',
  (usual, days, opening) => {
    expect(openingPeriod(usual, days, '2027-01-01')).toEqual(opening)
  },
)
