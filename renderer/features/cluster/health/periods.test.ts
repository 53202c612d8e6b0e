import { expect, it } from 'vitest'
import type { HistoryPoint } from '#shared/cluster/contract'
import { axisTop, periodsOf } from './periods'

const point = (slot: number, more: Partial<HistoryPoint>): HistoryPoint => ({
  slot,
  at: new Date(slot * 10_000).toISOString(),
  sales: 1,
  isOutage: false,
  nodes: {},
  ...more,
})

it('adds up sales, keeps the slowest write and every mark, and leaves gaps where nothing is known', () => {
  const history = [
    point(600, { writeMs: 900, newLeader: 'b' }),
    point(605, { writeMs: 4 }),
    point(613, { isOutage: true }),
  ]
  expect(periodsOf(history, 60).slice(-3)).toMatchObject([
    { startMs: 6_000_000, writeMs: 900, sales: 2, newLeaders: ['b'], isOutage: false },
    { points: [], writeMs: undefined },
    { startMs: 6_120_000, writeMs: undefined, isOutage: true },
  ])
  expect(periodsOf(history, 10).at(-14)).toMatchObject({ writeMs: 900, sales: 1 })
  expect(periodsOf([], 60)).toEqual([])
})

it('ends an axis at a round number', () => {
  expect([[], [3, undefined], [200], [501]].map(axisTop)).toEqual([2, 5, 200, 1_000])
})
