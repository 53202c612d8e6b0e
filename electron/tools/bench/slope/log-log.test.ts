import { expect, it } from 'vitest'
import { logLogSlope } from './log-log'

const sizes = [5_000, 50_000, 500_000]

it('is zero for a constant', () => {
  expect(logLogSlope(sizes.map(x => ({ x, y: 4 })))).toBeCloseTo(0)
})

it('is the exponent of a power law', () => {
  expect(logLogSlope(sizes.map(x => ({ x, y: 0.3 * x ** 0.5 })))).toBeCloseTo(0.5)
})

it('uses the best-fit line for points that are not collinear', () => {
  const points = [1, 10, 100].map((x, n) => ({ x, y: [1, 5, 1][n] ?? 0 }))
  expect(logLogSlope(points)).toBeCloseTo(0)
})
