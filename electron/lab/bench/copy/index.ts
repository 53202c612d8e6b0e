import type { Invocation } from '../../../cli/command'
import { startCluster } from '../../../testing/cluster'
import { countOf, nodesOf, pairsOf } from '../flags'
import { compare, estimate, type Pair } from '../measure'
import { measureCatchUp } from './catch-up'
import { measureSteady, type SteadyFigures } from './steady'

/**
 * `cli bench copy`: how much the reporting copy slows terminals that sell at a steady rate, how far it lags behind
 * them, and how much faster it loads orders than they can sell.
 */
export async function benchCopy({ flags, values, io }: Invocation): Promise<number> {
  const [pairs, ordersPerSecond] = [pairsOf(values), countOf(values, 'rate', 200)]
  await using cluster = await startCluster({ nodes: nodesOf(values) })
  const onPair = ({ ours, raw }: Pair<SteadyFigures>, index: number) =>
    io.err(
      `${index + 1}/${pairs}: ${ours.p50Ms.toFixed(1)} ms with the copy, ${raw.p50Ms.toFixed(1)} without`,
    )
  const steady = await measureSteady(cluster, { ordersPerSecond, pairs, forMs: 5_000, onPair })
  const commit = compare(steady, ({ p50Ms }) => p50Ms)
  const lag = estimate(steady.map(({ ours }) => ours.lagP95Ms ?? Number.NaN))
  const catchUp = await measureCatchUp(cluster, { clients: 16, forMs: 5_000 })
  const { median: ratio, low, high } = commit.ratio
  if (flags.json)
    io.out(
      JSON.stringify({
        name: 'copy',
        ratio,
        interval: [low, high],
        pairs,
        ordersPerSecond,
        commit,
        lag,
        catchUp,
      }),
    )
  else {
    io.out(
      `At ${ordersPerSecond} orders a second, with the reporting copy kept beside the sales and without:`,
    )
    io.out(`a sale takes ${ratio} times as long with it (${low} to ${high}; median of ${pairs} pairs):`)
    io.out(`  p50 ${commit.ours.median} beside ${commit.raw.median} ms.`)
    io.out(`The copy has 95 of 100 orders ${lag.median} ms after the till (${lag.low} to ${lag.high}).`)
    io.out(
      `It takes in ${catchUp.takenPerSecond} orders a second; ${catchUp.clients} terminals sold ${catchUp.soldPerSecond}.`,
    )
  }
  return 0
}
