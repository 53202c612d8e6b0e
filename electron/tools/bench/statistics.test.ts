import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { seededRandom } from '../../services/demo/venue/random'
import { estimate, percentile } from './statistics'

describe('an estimate', () => {
  it.each([
    // From the sign-test interval tables in Conover, "Practical Nonparametric Statistics". Ranks count from 1 at each
    // end.
    [6, 1],
    [8, 1],
    [9, 2],
    [11, 2],
    [12, 3],
    [15, 4],
    [20, 6],
    [25, 8],
  ])('of %i values spans rank %i from the bottom to the same rank from the top', (count, rank) => {
    const values = seededRandom(count).shuffled(Array.from({ length: count }, (_, n) => n + 1))
    expect(estimate(values)).toEqual({ median: (count + 1) / 2, low: rank, high: count + 1 - rank })
  })

  it('of fewer than six values spans them all', () => {
    expect(estimate([4, 1, 9])).toEqual({ median: 4, low: 1, high: 9 })
  })

  it('contains the true median in 95 of 100 measurements', () => {
    const random = seededRandom('coverage')
    const rounds = 2_000
    let held = 0
    for (let round = 0; round < rounds; round++) {
      // An exponential distribution with median ln 2, which is skewed like real latencies.
      const { low, high } = estimate(Array.from({ length: 12 }, () => -Math.log(1 - random.next())))
      if (low <= Math.LN2 && Math.LN2 <= high) held++
    }
    expect(held / rounds).toBeGreaterThan(0.945)
    expect(held / rounds).toBeLessThan(0.98)
  })

  it('lies within its interval', () => {
    fc.assert(
      fc.property(
        fc.array(fc.double({ min: 0.001, max: 1e6, noNaN: true }), { minLength: 6, maxLength: 60 }),
        values => {
          const { median, low, high } = estimate(values)
          expect(low).toBeLessThanOrEqual(median)
          expect(median).toBeLessThanOrEqual(high)
        },
      ),
    )
  })
})

it.each([
  [0.05, 15],
  [0.3, 20],
  [0.4, 20],
  [0.5, 35],
  [1, 50],
])('the %f percentile is one of the measured values', (share, value) => {
  expect(percentile([50, 15, 35, 40, 20], share)).toBe(value)
})

it('an empty sample has no percentile', () => {
  expect(() => percentile([], 0.5)).toThrow(RangeError)
})
