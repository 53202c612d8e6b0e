import { join } from 'node:path'
import { startCluster, type TestCluster } from '../../testing/cluster'
import { openArena } from '../arena'
import { writeSoldOrders } from '../population'
import { startProcess, type TaskProcess } from '../processes'
import type { BenchEvent } from '../sale/till'
import type { Commits, SlopeTasks } from './terminal-process'

/** A cluster that already has `orders` orders, and a terminal that sells more. */
export interface GrownCluster extends AsyncDisposable {
  readonly orders: number
  /** The database size of the fullest member. */
  readonly dbSizeBytes: number
  /** Sells `count` orders, one after another. */
  commits(count: number): Promise<Commits>
}

/** Far more places than the measurement sells. */
const capacity = 60_000

export async function growCluster(orders: number, nodes: 1 | 3 | 5): Promise<GrownCluster> {
  const cluster = await startCluster({ nodes })
  const terminal = startProcess<SlopeTasks>(join(import.meta.dirname, 'terminal-process.ts'))
  const end = async () => {
    await terminal[Symbol.asyncDispose]()
    await cluster[Symbol.asyncDispose]()
  }
  try {
    return { ...(await grow(cluster, terminal, orders)), [Symbol.asyncDispose]: end }
  } catch (error) {
    await end()
    throw error
  }
}

async function grow(
  cluster: TestCluster,
  terminal: TaskProcess<SlopeTasks>,
  orders: number,
): Promise<Omit<GrownCluster, keyof AsyncDisposable>> {
  const namespace = cluster.freshNamespace()
  const bareNamespace = cluster.freshNamespace()
  const venue = cluster.connection(namespace)
  await writeSoldOrders(venue, orders)
  const { endpoints } = cluster
  await terminal.ask('start', { endpoints, namespace, bareNamespace })
  const eventId = 'evening'
  const bareRevision = await openArena(cluster.connection(bareNamespace), eventId, capacity)
  const arena: BenchEvent = { eventId, revision: await openArena(venue, eventId, capacity), bareRevision }
  const members = await venue.members()
  return {
    orders,
    dbSizeBytes: Math.max(...members.map(member => (member.answers && member.dbSizeBytes) || 0)),
    commits: count => terminal.ask('commits', { arena, count }),
  }
}
