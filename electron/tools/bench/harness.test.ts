import { expect, it } from 'vitest'
import { type Figure, inTurns, resultsOf } from './harness'

it('lets the sides take turns to go first, and keeps their results apart', async () => {
  let turn = 0
  const side = (name: string) => async () => `${name}${++turn}`
  expect(await inTurns([side('a'), side('b')], 3)).toEqual([
    ['a1', 'a4', 'a5'],
    ['b2', 'b3', 'b6'],
  ])
})

const runs = (values: number[], more: Partial<Figure> = {}): Figure[][] =>
  values.map(seen => [{ what: 'start', unit: 's', seen, ...more }])

it('takes the median of the factors of pairs, not the factor between the medians', () => {
  expect(resultsOf(runs([1, 2, 10]), runs([4, 20, 30]))).toEqual([
    {
      what: 'start',
      unit: 's',
      median: 2,
      low: 1,
      high: 10,
      against: { median: 20, low: 4, high: 30 },
      factor: { median: 4, low: 3, high: 10 },
    },
  ])
})

it('counts a higher rate as better', () => {
  expect(resultsOf(runs([300], { moreIsBetter: true }), runs([200]))[0]?.factor?.median).toBe(1.5)
})

it('gives no factor for a figure that the other checkout lacks', () => {
  expect(resultsOf(runs([1]), runs([2], { what: 'stop' }))[0]).not.toHaveProperty('factor')
})

it('shows the other checkout’s figure without a factor if ours is zero', () => {
  const [result] = resultsOf(runs([0]), runs([121]))
  expect(result?.against?.median).toBe(121)
  expect(result).not.toHaveProperty('factor')
})
