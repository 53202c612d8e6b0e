import { expect, it } from 'vitest'
import { saleInWords, saleResult } from './report'

const figures = (ordersPerSecond: number) => ({
  ordersPerSecond,
  p50Ms: 16_000 / ordersPerSecond,
  p95Ms: 32_000 / ordersPerSecond,
  nodesCpuMs: 4_000 / ordersPerSecond,
  nodesBytes: 900,
})
const pairs = Array.from({ length: 6 }, () => ({ ours: figures(800), raw: figures(1_000) }))

it('reports the ratio for a way of selling, and both sides’ figures', () => {
  expect(saleResult(pairs)).toEqual({
    ratio: 0.8,
    interval: [0.8, 0.8],
    pairs: 6,
    ours: { ordersPerSecond: 800, p50Ms: 20, p95Ms: 40, nodesCpuMs: 5, nodesBytes: 900 },
    raw: { ordersPerSecond: 1_000, p50Ms: 16, p95Ms: 32, nodesCpuMs: 4, nodesBytes: 900 },
    nodesCpuRatio: 1.25,
    nodesBytesRatio: 1,
    p95Ratio: { median: 1.25, low: 1.25, high: 1.25 },
  })
})

it('formats the result as text', () => {
  expect(saleInWords('Sold at once', saleResult(pairs))).toEqual([
    'Sold at once: 0.8 times the orders a second (0.8 to 0.8; median of 6 pairs):',
    '  800 beside 1000 orders a second; p50 20 beside 16 ms;',
    '  p95 40 beside 32 ms, 1.25 times as long (1.25 to 1.25).',
    '  On the nodes an order costs 1.25 times the processor time (5 beside 4 ms)',
    '  and 1 times the written bytes (900 beside 900).',
  ])
})
