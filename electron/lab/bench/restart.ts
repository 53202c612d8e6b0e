import { cp, mkdtemp, rm } from 'node:fs/promises'
import { loadavg, tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Invocation } from '../../cli/command'
import { connect } from '../../cluster/connection'
import { type LocalClusterOptions, obtainEtcd, startLocalCluster } from '../../cluster/local'
import { untilAnswered } from '../../cluster/until-answered'
import { defaultCacheDir, hadHouse } from '../../data-folder'
import { defaultNamespace, keyspace } from '../../keyspace'
import { quietLog as log } from '../../testing/log'
import { countOf } from './flags'

/** As a node is whose disk is slow to wake up. */
const lateMs = 4_000

/**
 * `cli bench restart`: starts copies of a data folder, each of its nodes late in turn, and counts the orders that are there. How
 * many there are must not depend on who comes first.
 */
export async function benchRestart({ flags, values, io }: Invocation): Promise<number> {
  const starts = countOf(values, 'pairs', 12)
  const binary = await obtainEtcd({ cacheDir: defaultCacheDir(), log })
  const found = new Map<number, number>()
  const servedMs: number[] = []
  for (let n = 0; n < starts; n++) {
    const dataDir = await mkdtemp(join(tmpdir(), 'box-office-restart-'))
    try {
      await cp(flags.dataDir, dataDir, { recursive: true })
      const late = `node-${(n % 3) + 1}`
      const options = { dataDir, nodes: 3, binary, log, usedBefore: hadHouse(dataDir) } as const
      const { orders, ms } = await countOrders({ ...options, onNode: holdBack(late) })
      found.set(orders, (found.get(orders) ?? 0) + 1)
      servedMs.push(ms)
      io.err(`${n + 1}/${starts}: ${late} late, ${orders} orders, served after ${ms} ms`)
    } finally {
      await rm(dataDir, { recursive: true, force: true, maxRetries: 5 })
    }
  }
  servedMs.sort((a, b) => a - b)
  const result = {
    starts,
    orders: Object.fromEntries(found),
    servedMs: { median: servedMs[Math.floor(starts / 2)], most: servedMs.at(-1) },
    load: loadavg()[0],
  }
  io.out(JSON.stringify({ name: 'restart', ...result }))
  return found.size === 1 ? 0 : 1
}

/** Stops the process of a node at its birth. */
function holdBack(name: string): NonNullable<LocalClusterOptions['onNode']> {
  return event => {
    if (event.type !== 'started' || event.name !== name) return
    process.kill(event.pid, 'SIGSTOP')
    setTimeout(() => {
      try {
        process.kill(event.pid, 'SIGCONT')
      } catch {
        // The cluster was ended before.
      }
    }, lateMs)
  }
}

async function countOrders(options: LocalClusterOptions): Promise<{ orders: number; ms: number }> {
  const begun = performance.now()
  const cluster = await startLocalCluster(options)
  const ms = Math.round(performance.now() - begun)
  const connection = connect({
    endpoints: cluster.endpoints,
    namespace: defaultNamespace,
    seed: 'bench',
    log,
  })
  try {
    let orders = 0
    await untilAnswered(
      async () => {
        orders = 0
        for await (const { kvs } of connection.pages(keyspace.order.prefix(), { keysOnly: true }))
          orders += kvs.length
      },
      { signal: AbortSignal.timeout(30_000) },
    )
    return { orders, ms }
  } finally {
    connection.close()
    await cluster.stop()
  }
}
