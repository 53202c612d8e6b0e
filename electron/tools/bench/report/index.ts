import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Connection } from '../../../cluster/etcd/model'
import { startLoader } from '../../../data/warehouse/loader'
import { openStore } from '../../../data/warehouse/store'
import { venueDays } from '../../../data/warehouse/venue-days'
import type { Invocation } from '../../../hosts/cli/command'
import { startCluster } from '../../testing/cluster'
import { quietLog } from '../../testing/log'
import { countOf, pairsOf } from '../flags'
import { type BenchPair, report } from '../measure'
import { writeSoldOrders } from '../population'
import { measureBesideKeys } from './beside-keys'
import { measureEachReport, type ReportTime, repeatSales } from './many-tickets'

interface ReportBenchResult {
  /** How many milliseconds each query took, from the reporting copy and from the keys. */
  pairs: BenchPair[]
  /** How fast the copy was built from the existing orders. */
  ordersPerSecond: number
  /** The number of tickets that `times` was measured with. */
  tickets: number
  times: ReportTime[]
}

/**
 * `cli bench report` compares two ways of getting revenue by event type: reading it from the reporting copy, and adding
 * it up from the orders' keys as TickETCD did. It runs on its own cluster with `--sold` orders. It then times every
 * report over `--tickets` tickets.
 */
export async function benchReport({ flags, values, io }: Invocation): Promise<number> {
  const options = {
    orders: countOf(values, 'sold', 100_000),
    tickets: countOf(values, 'tickets', 5_000_000),
    pairs: pairsOf(values),
  }
  await using cluster = await startCluster({ nodes: 1 })
  io.err(`Writing ${options.orders} orders`)
  const { pairs, ordersPerSecond, tickets, times } = await measureReport(cluster.connection(), options)
  const measured = { ...report('report', pairs), orders: options.orders, ordersPerSecond, tickets, times }
  if (flags.json) {
    io.out(JSON.stringify(measured))
    return 0
  }
  io.out(
    `A report takes ${measured.ratio} of the time that adding up ${options.orders} orders takes ` +
      `(${measured.interval.join(' to ')}): ${measured.ours.median} ms beside ${measured.raw.median} ms. ` +
      `The copy was made of ${ordersPerSecond} orders a second.`,
  )
  io.out(`Over ${tickets} tickets, in milliseconds (p50, p95):`)
  for (const { name, p50Ms, p95Ms } of times)
    io.out(`  ${name.padEnd(16)}${p50Ms.toFixed(0).padStart(5)}${p95Ms.toFixed(0).padStart(6)}`)
  return 0
}

/** @param options the number of orders, the number of tickets that reports are run over, and the number of pairs to measure */
export async function measureReport(
  connection: Connection,
  { orders, tickets, pairs }: { orders: number; tickets: number; pairs: number },
): Promise<ReportBenchResult> {
  await writeSoldOrders(connection, orders)
  const { revision } = await connection.range('', '\0', { limit: 1 })
  const { name, momentOf } = await venueDays(connection)
  const folder = await mkdtemp(join(tmpdir(), 'box-office-bench-'))
  const file = join(folder, 'reports.duckdb')
  try {
    const store = await openStore(file, name)
    const startedAt = performance.now()
    const loader = await startLoader({ connection, store, momentOf, log: quietLog, onState: () => {} })
    await loader.reached(revision)
    const ordersPerSecond = Math.round((1_000 * orders) / (performance.now() - startedAt))
    const measured = await measureBesideKeys(connection, store, pairs).finally(async () => {
      await loader.close()
      store.close()
    })
    const repeated = await repeatSales(file, tickets)
    const times = await measureEachReport(file, name, 20)
    return { pairs: measured, ordersPerSecond, tickets: repeated, times }
  } finally {
    await rm(folder, { recursive: true })
  }
}
