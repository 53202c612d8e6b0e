import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { CommandFailure } from '../../../hosts/cli/command'
import { startCluster } from '../../testing/cluster'
import { countOf, nodesOf } from '../flags'
import type { Figure, Run, Setting } from '../harness'
import type { BenchSaleMode } from './terminal-process'
import type { ThroughputFigures } from './terminals'

/** How long each side runs under load. Sales in flight at the end do not count, so each client needs time for many sales. */
const loadMsOf = (clients: number) => Math.max(1_000, 125 * clients)
/** How long to run unmeasured load first, because freshly loaded code takes three times as long. */
const warmUpMs = 8_000

/**
 * Compares the orders a second that terminals commit with those of bare clients that put the same load on the cluster
 * (the same transactions, and one watch each). A run fails if an acknowledged order is missing.
 */
export async function prepareSales(
  { checkout, values, running }: Setting,
  way: BenchSaleMode,
  usualClients: number,
): Promise<Run> {
  const count = countOf(values, 'clients', usualClients)
  const { startTerminals } = await terminalsOf(checkout)
  const cluster = await startCluster({ nodes: nodesOf(values) })
  running.atEnd(async () => cluster[Symbol.asyncDispose]())
  const terminals = await startTerminals(cluster, { count, way, watching: true })
  running.atEnd(async () => terminals[Symbol.asyncDispose]())
  const loadMs = loadMsOf(count)
  for (let ms = 0; ms < warmUpMs; ms += loadMs) await terminals.warmUp(loadMs)
  let runs = 0
  return async () => {
    const early = runs++ % 2 ? await terminals.repeat(loadMs) : undefined
    const ours = await terminals.sell(loadMs)
    const raw = early ?? (await terminals.repeat(loadMs))
    await terminals.verify()
    return figuresOf(ours, raw)
  }
}

/** The terminals run from source, so each checkout starts its own. The second folder is that of release 0.11.0. */
function terminalsOf(checkout: string): Promise<typeof import('./terminals')> {
  const path = ['tools', 'lab']
    .map(folder => join(checkout, 'electron', folder, 'bench', 'sale', 'terminals.ts'))
    .find(candidate => existsSync(candidate))
  if (!path) throw new CommandFailure(`${checkout} has no sales bench.`, 2)
  return import(pathToFileURL(path).href)
}

const figuresOf = (ours: ThroughputFigures, raw: ThroughputFigures): Figure[] => [
  {
    what: 'order rate ÷ raw etcd',
    seen: ours.ordersPerSecond / raw.ordersPerSecond,
    unit: '',
    moreIsBetter: true,
  },
  { what: 'order rate', seen: ours.ordersPerSecond, unit: '/s', moreIsBetter: true },
  { what: 'order rate of raw etcd', seen: raw.ordersPerSecond, unit: '/s', moreIsBetter: true },
  { what: 'time per order, p50', seen: ours.p50Ms, unit: 'ms' },
  { what: 'time per order, p95', seen: ours.p95Ms, unit: 'ms' },
  { what: 'the nodes’ CPU time per order ÷ raw etcd', seen: ours.nodesCpuMs / raw.nodesCpuMs, unit: '' },
  { what: 'the nodes’ written bytes per order ÷ raw etcd', seen: ours.nodesBytes / raw.nodesBytes, unit: '' },
]
