import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { defaultNamespace, keyspace } from '../../electron/data/keyspace'
import { commandOf } from '../../electron/tools/bench/harness'
import type { TestCluster } from '../../electron/tools/testing/cluster'

export const lastDay = '2025-12-31'

/** Fills a cluster with five years of orders up to `lastDay`. A smaller venue has fewer events and customers too. */
export async function populate(
  checkout: string,
  { endpoints }: TestCluster,
  orders: number,
  dataDir: string,
): Promise<void> {
  const scaled = (full: number, least: number) => Math.max(least, Math.round((full * orders) / 142_000))
  const flags = {
    events: scaled(1_500, 20),
    users: scaled(10_000, 1_000),
    purchases: orders,
    seed: 5,
    from: '2021-01-01',
    to: lastDay,
    endpoints: endpoints.join(),
    'data-dir': dataDir,
  }
  const args = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`)
  await promisify(execFile)(process.execPath, [commandOf(checkout), 'populate', ...args])
}

/** The username of the venue's admin, whose password is `populate`. */
export async function adminOf(cluster: TestCluster): Promise<string> {
  for await (const { kvs } of cluster.connection(defaultNamespace).pages(keyspace.user.prefix())) {
    const admin = kvs.find(kv => keyspace.user.read(kv).role === 'admin')
    if (admin) return admin.key.slice(keyspace.user.prefix().length)
  }
  throw new Error('The venue has no admin.')
}
