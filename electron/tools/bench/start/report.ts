import { type BenchPair, compare } from '../measure'

/** The two phases of one start. */
export interface StartupTimes {
  /** The time until `npm start` prints its address (ours), or until a quorum of bare etcd processes responds (raw). */
  serverMs: number
  /** The additional time until a new browser shows a working counter (ours) or a static file (raw). */
  pageMs: number
}

/** The `--json` result. */
export interface StartResult {
  /** For both phases together, ours ÷ raw. */
  ratio: number
  interval: [low: number, high: number]
  pairs: number
  ours: StartupTimes & { totalMs: number }
  raw: StartupTimes & { totalMs: number }
}

export function startResult(pairs: readonly BenchPair<StartupTimes>[]): StartResult {
  const total = compare(pairs, start => start.serverMs + start.pageMs)
  const server = compare(pairs, start => start.serverMs)
  const page = compare(pairs, start => start.pageMs)
  const of = (side: 'ours' | 'raw') => ({
    serverMs: server[side].median,
    pageMs: page[side].median,
    totalMs: total[side].median,
  })
  const { median: ratio, low, high } = total.ratio
  return { ratio, interval: [low, high], pairs: pairs.length, ours: of('ours'), raw: of('raw') }
}

/** Formats the result as text. */
export function startInWords({ ratio, interval, pairs, ours, raw }: StartResult): string[] {
  return [
    'A second npm start until its counter answers in a new browser, beside the bare start of the same three',
    'etcd processes until a quorum answers and a new browser that shows a page from a file:',
    `${ours.totalMs} ms (${ours.serverMs} to the address, ${ours.pageMs} to the counter) beside`,
    `${raw.totalMs} ms (${raw.serverMs} for the cluster, ${raw.pageMs} for the page),`,
    `${ratio} times as long (${interval.join(' to ')}; median of ${pairs} pairs).`,
  ]
}
