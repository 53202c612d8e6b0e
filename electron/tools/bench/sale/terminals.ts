import { join } from 'node:path'
import type { Connection } from '../../../cluster/etcd/model'
import { keyspace } from '../../../data/keyspace'
import type { TestCluster } from '../../testing/cluster'
import { openArena, ticketsPerOrder } from '../arena'
import { bundled } from '../bundled'
import { usedSeconds, writtenBytes } from '../process-costs'
import { percentile } from '../statistics'
import type { Load } from './closed-loop'
import type { BenchSaleMode, BenchTerminalTasks } from './terminal-process'
import { startTerminalProcesses } from './terminal-processes'

/** The figures of one period of load. */
export interface ThroughputFigures {
  ordersPerSecond: number
  p50Ms: number
  p95Ms: number
  /** The cost of one order across all nodes. Only Linux reports it; NaN elsewhere. */
  nodesCpuMs: number
  nodesBytes: number
}

/** Terminals in separate processes, each paired with a bare client. */
export interface Terminals extends AsyncDisposable {
  /** All terminals sell a fresh event, for `forMs` or until half of it is sold. */
  sell(forMs: number): Promise<ThroughputFigures>
  /** The bare clients replay the terminals' transactions, for at most `forMs`. */
  repeat(forMs: number): Promise<ThroughputFigures>
  /** Runs both sides once and ignores the result. */
  warmUp(forMs: number): Promise<void>
  /** @throws Error unless the cluster has each acknowledged order, and no other. */
  verify(): Promise<void>
}

export interface TerminalsOptions {
  count: number
  way: BenchSaleMode
  /** Whether each bare client has a watch, to match the watch that each terminal has. */
  watching: boolean
  /** The venue to sell in. The default is an empty one. */
  namespace?: string
}

/** The number of places per event. */
const capacity = 8_000

export async function startTerminals(cluster: TestCluster, options: TerminalsOptions): Promise<Terminals> {
  const { count, way, watching, namespace = cluster.freshNamespace() } = options
  const bareNamespace = cluster.freshNamespace()
  const venue: Connection = cluster.connection(namespace)
  const bareVenue: Connection = cluster.connection(bareNamespace)
  const { endpoints } = cluster
  const processes = await startTerminalProcesses<BenchTerminalTasks>(
    await bundled(join(import.meta.dirname, 'terminal-process.ts')),
    count,
    (process, ids) => process.ask('start', { endpoints, namespace, bareNamespace, ids, way, watching }),
  )

  let events = 0
  let acknowledged = 0
  const sell = async (forMs: number): Promise<Load[]> => {
    const eventId = `evening-${++events}`
    const bareRevision = await openArena(bareVenue, eventId, capacity)
    const arena = { eventId, revision: await openArena(venue, eventId, capacity), bareRevision }
    const ordersAtMost = Math.floor(capacity / 2 / ticketsPerOrder / count)
    const loads = await processes.ask('sell', { arena, forMs, ordersAtMost })
    for (const { sold } of loads) acknowledged += sold
    return loads
  }
  const repeat = (forMs: number): Promise<Load[]> => processes.ask('repeat', { forMs })
  return {
    sell: forMs => figuresOf(cluster, () => sell(forMs)),
    async repeat(forMs) {
      // On a slow computer, one period can use up all the recorded orders, and the bare clients may run twice in a row.
      if ((await processes.ask('lacksStock', {})).includes(true)) await sell(forMs)
      return figuresOf(cluster, () => repeat(forMs))
    },
    async warmUp(forMs) {
      await sell(forMs)
      await repeat(forMs)
    },
    async verify() {
      const prefix = keyspace.order.prefix()
      const { count: stored } = await venue.range(prefix, `${prefix}~`, { countOnly: true })
      if (stored !== acknowledged)
        throw new Error(`${acknowledged} orders were acknowledged, and the cluster has ${stored}`)
    },
    [Symbol.asyncDispose]: () => processes[Symbol.asyncDispose](),
  }
}

async function costsOf({ nodes }: TestCluster) {
  const pids = nodes.flatMap(({ pid }) => pid ?? [])
  const untold = () => Number.NaN
  return { seconds: await usedSeconds(pids).catch(untold), bytes: await writtenBytes(pids).catch(untold) }
}

async function figuresOf(cluster: TestCluster, work: () => Promise<Load[]>): Promise<ThroughputFigures> {
  const before = await costsOf(cluster)
  const loads = await work()
  const after = await costsOf(cluster)
  const latencies = loads.flatMap(load => load.latenciesMs)
  return {
    // Add up the rates, because each process measures a slightly different period.
    ordersPerSecond: loads.reduce(
      (sum, { latenciesMs, elapsedMs }) => sum + (latenciesMs.length * 1_000) / elapsedMs,
      0,
    ),
    p50Ms: percentile(latencies, 0.5),
    p95Ms: percentile(latencies, 0.95),
    nodesCpuMs: ((after.seconds - before.seconds) * 1_000) / latencies.length,
    nodesBytes: (after.bytes - before.bytes) / latencies.length,
  }
}
