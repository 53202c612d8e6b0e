import { loadavg } from 'node:os'
import type { Invocation } from '../../../hosts/cli/command'
import { startCluster } from '../../testing/cluster'
import { countOf, nodesOf, pairsOf } from '../flags'
import { besideInWords, saleInWords } from './report'
import { type BenchRowName, measureRow, titles } from './rows'

/**
 * `cli bench sale`: the orders per second that terminals commit, compared with bare clients that put exactly the same
 * load on the cluster (the same transactions, and one watch each).
 */
export async function benchSale({ flags, values, io }: Invocation): Promise<number> {
  const clients = countOf(values, 'clients', 16)
  const pairs = pairsOf(values)
  await using cluster = await startCluster({ nodes: nodesOf(values) })
  const measure = (row: BenchRowName) => measureRow(cluster, row, { clients, pairs, io })
  const atOnce = await measure('atOnce')
  const held = await measure('held')
  const transactionsAlone = await measure('transactionsAlone')
  if (flags.json) {
    io.out(JSON.stringify({ name: 'sale', clients, ...atOnce, held, transactionsAlone }))
    return 0
  }
  io.out(`Load of this computer: ${loadavg()[0]}`)
  for (const line of besideInWords(clients)) io.out(line)
  for (const [row, measured] of Object.entries({ atOnce, held, transactionsAlone }))
    for (const line of saleInWords(titles[row as BenchRowName], measured)) io.out(line)
  return 0
}
