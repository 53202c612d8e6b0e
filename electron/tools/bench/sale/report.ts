import { type BenchPair, compare, type Estimate } from '../measure'
import type { ThroughputFigures } from './terminals'

/** The `--json` result for one way of selling. */
export interface SaleResult {
  /** Orders per second, ours ÷ raw. */
  ratio: number
  interval: [low: number, high: number]
  pairs: number
  ours: ThroughputFigures
  raw: ThroughputFigures
  p95Ratio: Estimate
  nodesCpuRatio: number
  nodesBytesRatio: number
}

export function saleResult(pairs: readonly BenchPair<ThroughputFigures>[]): SaleResult {
  const rate = compare(pairs, figures => figures.ordersPerSecond)
  const p50 = compare(pairs, figures => figures.p50Ms)
  const p95 = compare(pairs, figures => figures.p95Ms)
  const cpu = compare(pairs, figures => figures.nodesCpuMs)
  const bytes = compare(pairs, figures => figures.nodesBytes)
  const of = (side: 'ours' | 'raw') => ({
    ordersPerSecond: rate[side].median,
    p50Ms: p50[side].median,
    p95Ms: p95[side].median,
    nodesCpuMs: cpu[side].median,
    nodesBytes: bytes[side].median,
  })
  const { median: ratio, low, high } = rate.ratio
  return {
    ratio,
    interval: [low, high],
    pairs: pairs.length,
    ours: of('ours'),
    raw: of('raw'),
    p95Ratio: p95.ratio,
    nodesCpuRatio: cpu.ratio.median,
    nodesBytesRatio: bytes.ratio.median,
  }
}

/** Describes the two sides of the comparison. */
export const besideInWords = (clients: number): string[] => [
  `${clients} terminals, each with its replica and its journal, sell two places an order. Beside them,`,
  'through the same members, bare clients make the same transactions, with a watch each:',
]

/** Formats the result as text. */
export function saleInWords(
  title: string,
  { ratio, interval, pairs, ours, raw, p95Ratio, nodesCpuRatio, nodesBytesRatio }: SaleResult,
): string[] {
  return [
    `${title}: ${ratio} times the orders a second (${interval.join(' to ')}; median of ${pairs} pairs):`,
    `  ${ours.ordersPerSecond} beside ${raw.ordersPerSecond} orders a second; p50 ${ours.p50Ms} beside ${raw.p50Ms} ms;`,
    `  p95 ${ours.p95Ms} beside ${raw.p95Ms} ms, ${p95Ratio.median} times as long (${p95Ratio.low} to ${p95Ratio.high}).`,
    `  On the nodes an order costs ${nodesCpuRatio} times the processor time (${ours.nodesCpuMs} beside ${raw.nodesCpuMs} ms)`,
    `  and ${nodesBytesRatio} times the written bytes (${ours.nodesBytes} beside ${raw.nodesBytes}).`,
  ]
}
