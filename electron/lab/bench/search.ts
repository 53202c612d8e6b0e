import { loadavg } from 'node:os'
import type { Invocation } from '../../cli/command'
import { put } from '../../cluster/txn'
import { keyspace } from '../../keyspace'
import { openDirectory } from '../../services/customers/directory'
import { seededRandom } from '../../services/demonstration/house/random'
import { startCluster } from '../../testing/cluster'
import { quietLog } from '../../testing/log'
import { percentile } from './latencies'

const customers = 100_000
const firstNames = ['Søren', 'Łucja', 'Siobhán', 'Anne-Marie', 'Işıl', 'Tom', 'José', 'Mary']
const lastNames = ['O’Connor', 'Fitz-Gerald', 'Weiß', 'Đorđević', 'van der Berg', 'Smith', 'Kjær']
const searches = ['soren oconnor', 'fitzgerald', 'weiss lucja', '087 5504321', 'nobody at all']

/** `cli bench search`: times every prefix of some searches, as a cashier types them. */
export async function benchSearch({ flags, io }: Invocation): Promise<number> {
  await using cluster = await startCluster({ nodes: 1 })
  const connection = cluster.connection()
  const random = seededRandom(1)
  const people = Array.from({ length: customers }, (_, n) => ({
    username: `c${n}`,
    name: `${random.pick(firstNames)} ${random.pick(lastNames)}`,
    email: `c${n}@example.org`,
    phone: `+353 87 ${5_500_000 + n}`,
    role: 'customer' as const,
    state: 'active' as const,
    createdAt: new Date().toISOString(),
  }))
  const puts = people.map(own => put(keyspace.user.key(own.username), keyspace.user.encode(own)))
  while (puts.length > 0) await connection.txn({ compare: [], success: puts.splice(-100) })
  const directory = openDirectory({ connection, log: quietLog })
  await directory.ready
  const typed = searches.flatMap(text => [...text].map((_, n) => text.slice(0, n + 1)))
  const pairs = [...typed, ...typed, ...typed].map(text => ({
    ours: msOf(() => directory.find(text, 20)),
    raw: msOf(() => people.filter(({ name }) => name.includes(text))),
  }))
  const p95 = (side: 'ours' | 'raw') =>
    Number(
      percentile(
        pairs.map(pair => pair[side]),
        0.95,
      ).toFixed(1),
    )
  const told = { customers: directory.size, p95Ms: p95('ours'), rawP95Ms: p95('raw'), load: loadavg()[0] }
  directory.close()
  io.out(
    flags.json
      ? JSON.stringify(told)
      : `Among ${told.customers} customers: ${told.p95Ms} ms at p95, a plain scan ${told.rawP95Ms} ms (load ${told.load}).`,
  )
  return 0
}

function msOf(work: () => unknown): number {
  const startedAt = performance.now()
  work()
  return performance.now() - startedAt
}
