import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { newId } from '#shared/base/ids'
import type { Connection } from '../../../cluster/model'
import { keyspace } from '../../../keyspace'
import type { TestCluster } from '../../../testing/cluster'
import { quietLog } from '../../../testing/log'
import { cash, startTerminal, type TestTerminal } from '../../../testing/terminal'
import { createWarehouse, type Warehouse } from '../../../warehouse'
import { openArena, orderMinor, ticketsPerOrder, wanted } from '../arena'
import { percentile } from '../latencies'
import { interleavedPairs, type Pair } from '../measure'

export interface SteadyFigures {
  /** From the request to the acknowledgement. */
  p50Ms: number
  /** From the acknowledgement until the copy has the order; undefined without a copy. */
  lagP95Ms?: number
}

interface SteadyOptions {
  ordersPerSecond: number
  pairs: number
  /** How long each side of a pair sells. */
  forMs: number
  onPair?(pair: Pair<SteadyFigures>, index: number): void
}

/** Each terminal waits for its journal, so a single terminal could not sell 200 orders a second. */
const terminalIds = ['T01', 'T02', 'T03']

/** Terminals sell at a steady rate, with the process of the reporting copy at work and with it stopped. */
export async function measureSteady(
  cluster: TestCluster,
  { ordersPerSecond, pairs, forMs, onPair }: SteadyOptions,
): Promise<Pair<SteadyFigures>[]> {
  const namespace = cluster.freshNamespace()
  const keys = cluster.connection(namespace)
  const folder = await mkdtemp(join(tmpdir(), 'box-office-bench-'))
  const file = join(folder, 'reports.duckdb')
  const warehouse = createWarehouse(() => ({ file, endpoints: cluster.endpoints, namespace }), quietLog)
  const copy = follow(warehouse)
  const terminals: TestTerminal[] = []
  try {
    for (const id of terminalIds) terminals.push(await startTerminal(cluster, { id, namespace }))
    const sell = async (): Promise<Sold[]> => {
      const eventId = newId()
      const capacity = 2 * ticketsPerOrder * ordersPerSecond * (forMs / 1_000)
      const revision = await openArena(keys, eventId, capacity)
      await Promise.all(terminals.map(({ replica }) => replica.reached(revision)))
      return sellSteadily(terminals, eventId, { ordersPerSecond, forMs })
    }
    const p50Ms = (sold: readonly Sold[]) =>
      percentile(
        sold.map(({ tookMs }) => tookMs),
        0.5,
      )
    await sell()
    return await interleavedPairs(pairs, {
      async ours() {
        await copy.reached(await revisionOf(keys))
        const sold = await sell()
        await copy.reached(await revisionOf(keys))
        const revisions = await revisionsOf(keys)
        const lags = sold.map(({ orderId, at }) => copy.reachedAt(revisions.get(orderId) ?? 0) - at)
        return { p50Ms: p50Ms(sold), lagP95Ms: percentile(lags, 0.95) }
      },
      async raw() {
        const pid = warehouse.pid() ?? 0
        process.kill(pid, 'SIGSTOP')
        try {
          return { p50Ms: p50Ms(await sell()) }
        } finally {
          process.kill(pid, 'SIGCONT')
        }
      },
      ...(onPair && { onPair }),
    })
  } finally {
    for (const terminal of terminals) await terminal[Symbol.asyncDispose]()
    await warehouse.close()
    await rm(folder, { recursive: true })
  }
}

interface Sold {
  orderId: string
  tookMs: number
  /** When it was acknowledged. */
  at: number
}

/** Begins one sale after another at this rate, however long each takes. */
async function sellSteadily(
  terminals: readonly TestTerminal[],
  eventId: string,
  { ordersPerSecond, forMs }: Pick<SteadyOptions, 'ordersPerSecond' | 'forMs'>,
): Promise<Sold[]> {
  const count = Math.round((ordersPerSecond * forMs) / 1_000)
  const startedAt = performance.now()
  const sellOne = async ({ selling, seller }: TestTerminal): Promise<Sold> => {
    const orderId = newId()
    const from = performance.now()
    await selling.sellAtOnce(seller, {
      orderId,
      wanted: wanted(eventId),
      expectedMinor: orderMinor,
      payments: cash(orderMinor),
    })
    const at = performance.now()
    return { orderId, tookMs: at - from, at }
  }
  const sales: Promise<Sold>[] = []
  while (sales.length < count)
    for (const terminal of terminals) {
      await pause(Math.max(0, startedAt + (1_000 * sales.length) / ordersPerSecond - performance.now()))
      sales.push(sellOne(terminal))
    }
  return Promise.all(sales)
}

/** Records when the copy reached each revision. */
function follow(warehouse: Warehouse) {
  const seen: { revision: number; at: number }[] = []
  const waiting = new Set<() => void>()
  const run = async () => {
    for (;;) {
      const state = warehouse.state()
      if (state.phase === 'live') seen.push({ revision: state.revision, at: performance.now() })
      for (const look of waiting) look()
      await warehouse.changed(state, undefined)
    }
  }
  void run()
  return {
    reachedAt: (revision: number) => seen.find(own => own.revision >= revision)?.at ?? Number.NaN,
    reached: (revision: number) =>
      new Promise<void>(resolve => {
        const look = () => {
          if ((seen.at(-1)?.revision ?? 0) < revision) return
          waiting.delete(look)
          resolve()
        }
        waiting.add(look)
        look()
      }),
  }
}

async function revisionOf(keys: Connection): Promise<number> {
  return (await keys.range('', '\0', { limit: 1 })).revision
}

/** At which revision each order was made. */
async function revisionsOf(keys: Connection): Promise<Map<string, number>> {
  const revisions = new Map<string, number>()
  for await (const { kvs } of keys.pages(keyspace.order.prefix(), { keysOnly: true }))
    for (const { key, modRevision } of kvs)
      revisions.set(key.slice(keyspace.order.prefix().length), modRevision)
  return revisions
}
