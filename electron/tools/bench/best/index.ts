import type { Invocation } from '../../../hosts/cli/command'
import { startCluster, type TestCluster } from '../../testing/cluster'
import { countOf, nodesOf, pairsOf } from '../flags'
import { type BenchPair, interleavedPairs } from '../measure'
import { bestInWords, bestResult } from './report'
import { type BenchHall, type SellOutFigures, startTills } from './sell-out'

/** 2,000 seats. */
const venue: BenchHall = { rows: 40, blocks: [15, 20, 15] }

/**
 * `cli bench best` measures orders per second while all terminals request the best two seats until a hall is sold out.
 * The baseline is the same terminals taking any two places from an area of the same size.
 */
export async function benchBest({ flags, values, io }: Invocation): Promise<number> {
  const clients = countOf(values, 'clients', 32)
  const pairs = pairsOf(values)
  await using cluster = await startCluster({ nodes: nodesOf(values) })
  const onPair = ({ ours, raw }: BenchPair<SellOutFigures>, index: number) =>
    io.err(
      `${index + 1}/${pairs}: ${Math.round(ours.ordersPerSecond)} beside ${Math.round(raw.ordersPerSecond)} ` +
        `orders a second, ${ours.conflictsPerOrder.toFixed(3)} conflicts an order`,
    )
  const result = bestResult(await measureBest(cluster, { clients, pairs, venue, onPair }))
  if (flags.json) io.out(JSON.stringify({ name: 'best', clients, ...result }))
  else for (const line of bestInWords(clients, result)) io.out(line)
  return 0
}

/** Sells out pairs of events. @throws Error unless every place was sold exactly once. */
export async function measureBest(
  cluster: TestCluster,
  options: {
    clients: number
    pairs: number
    venue: BenchHall
    onPair?(pair: BenchPair<SellOutFigures>, index: number): void
  },
): Promise<BenchPair<SellOutFigures>[]> {
  const { clients, pairs, onPair } = options
  await using tills = await startTills(cluster, clients, options.venue)
  return await interleavedPairs(pairs, {
    ours: () => tills.sellOut('best'),
    raw: () => tills.sellOut('random'),
    ...(onPair && { onPair }),
  })
}
