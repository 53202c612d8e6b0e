import fc from 'fast-check'
import { expect, it } from 'vitest'
import { sum } from '../orders/worth'
import { sharesOf } from './shares'

it.each([
  [100_00, [30_00, 30_00, 30_00], [33_34, 33_33, 33_33]],
  [50_00, [40_00, 20_00, 0], [33_33, 16_67, 0]],
  [1_00, [0, 0, 0], [34, 33, 33]],
])('splits %i by the weights %j into %j', (totalMinor, weights, shares) => {
  expect(sharesOf(totalMinor, weights)).toEqual(shares)
})

it('never loses a cent, and keeps each share within a cent of its exact value', () => {
  const amounts = fc.integer({ min: 1, max: 99_999_999 })
  fc.assert(
    fc.property(amounts, fc.array(amounts, { minLength: 2, maxLength: 20 }), (totalMinor, weights) => {
      const shares = sharesOf(totalMinor, weights)
      expect(sum(shares)).toBe(totalMinor)
      for (const [n, weight] of weights.entries())
        expect(Math.abs((shares[n] ?? 0) - (totalMinor * weight) / sum(weights))).toBeLessThan(1)
    }),
  )
})
