import { expect, it } from 'vitest'
import { extendedMs } from './pick-up'

const hour = 3_600_000

it.each([
  { until: 10, now: 5, next: 34 },
  { until: 99, now: 98, next: 100 },
  { until: 100, now: 99, next: 100.25 },
  { until: 99, now: 101, next: 101.25 },
])(
  'extends a deadline of hour $until at hour $now to hour $next, for a start at hour 100',
  ({ until, now, next }) => {
    expect(extendedMs(until * hour, 100 * hour, now * hour)).toBe(next * hour)
  },
)
