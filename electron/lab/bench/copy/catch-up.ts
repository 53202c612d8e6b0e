import { keyspace, prefixEnd } from '../../../keyspace'
import type { TestCluster } from '../../../testing/cluster'
import { quietLog } from '../../../testing/log'
import { houseDays } from '../../../warehouse/house-days'
import { startLoader } from '../../../warehouse/loader'
import { openStore } from '../../../warehouse/store'
import { startTerminals } from '../sale/terminals'

export interface CatchUp {
  clients: number
  /** Orders that all terminals together sell at full speed. */
  soldPerSecond: number
  /** Orders of the same sales that the copy loads. */
  takenPerSecond: number
}

/** Rounds of selling, one event each. Catching up must take longer than the copy's pause between two writes. */
const sellings = 5

/** Terminals sell at full speed while the reporting copy is stopped; then the copy catches up. */
export async function measureCatchUp(
  cluster: TestCluster,
  { clients, forMs }: { clients: number; forMs: number },
): Promise<CatchUp> {
  await using terminals = await startTerminals(cluster, { count: clients, way: 'at-once', watching: false })
  const connection = cluster.connection(terminals.namespace)
  const { name, momentOf } = await houseDays(connection)
  const store = await openStore(':memory:', name)
  const start = () => startLoader({ connection, store, momentOf, log: quietLog, onState: () => {} })
  const orders = keyspace.order.prefix()
  const now = () => connection.range(orders, prefixEnd(orders), { countOnly: true })
  try {
    await terminals.sell(forMs)
    const before = await start()
    const known = await now()
    await before.reached(known.revision)
    await before.close()
    const rates: number[] = []
    for (let n = 0; n < sellings; n++) rates.push((await terminals.sell(forMs)).ordersPerSecond)
    const { revision, count } = await now()
    const from = performance.now()
    const loader = await start()
    await loader.reached(revision)
    const takenPerSecond = Math.round((1_000 * (count - known.count)) / (performance.now() - from))
    await loader.close()
    return { clients, soldPerSecond: Math.round(Math.max(...rates)), takenPerSecond }
  } finally {
    store.close()
  }
}
