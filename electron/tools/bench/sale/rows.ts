import type { Io } from '../../../hosts/cli/command'
import type { TestCluster } from '../../testing/cluster'
import { type BenchPair, interleavedPairs } from '../measure'
import { type SaleResult, saleResult } from './report'
import { startTerminals, type TerminalsOptions, type ThroughputFigures } from './terminals'

/** How long each side runs under load. Sales in flight at the end do not count, so each client needs time for many sales. */
const loadMsOf = (clients: number) => Math.max(1_000, 125 * clients)
/** How long to run unmeasured load before the first pair, because freshly loaded code takes three times as long. */
const warmUpMs = 8_000

/** The sale scenarios that can be measured. */
const rows = {
  atOnce: { way: 'at-once', watching: true },
  held: { way: 'held', watching: true },
  transactionsAlone: { way: 'at-once', watching: false },
} as const
export type BenchRowName = keyof typeof rows

export const titles: Record<BenchRowName, string> = {
  atOnce: 'Sold at once, in one transaction',
  held: 'Held, then sold',
  transactionsAlone: 'Sold at once, beside bare clients that do not watch',
}

/** Measures one row, and prints each pair as it finishes. */
export async function measureRow(
  cluster: TestCluster,
  row: BenchRowName,
  { clients, pairs, io }: { clients: number; pairs: number; io: Io },
): Promise<SaleResult> {
  const onPair = ({ ours, raw }: BenchPair<ThroughputFigures>, index: number) =>
    io.err(
      `${titles[row]} ${index + 1}/${pairs}: ` +
        `${Math.round(ours.ordersPerSecond)} beside ${Math.round(raw.ordersPerSecond)} orders a second`,
    )
  const loadMs = loadMsOf(clients)
  const warmUps = Math.ceil(warmUpMs / loadMs)
  return saleResult(
    await measureSale(cluster, { ...rows[row], count: clients, pairs, loadMs, warmUps, onPair }),
  )
}

/** Measures pairs of load runs after warming up both sides. @throws Error if an acknowledged order is missing. */
export async function measureSale(
  cluster: TestCluster,
  options: TerminalsOptions & {
    pairs: number
    loadMs: number
    warmUps: number
    onPair?(pair: BenchPair<ThroughputFigures>, index: number): void
  },
): Promise<BenchPair<ThroughputFigures>[]> {
  const { pairs, loadMs, warmUps, onPair } = options
  await using terminals = await startTerminals(cluster, options)
  const ours = () => terminals.sell(loadMs)
  const raw = () => terminals.repeat(loadMs)
  for (let n = 0; n < warmUps; n++) await terminals.warmUp(loadMs)
  const measured = await interleavedPairs(pairs, { ours, raw, ...(onPair && { onPair }) })
  await terminals.verify()
  return measured
}
