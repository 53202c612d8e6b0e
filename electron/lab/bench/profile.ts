import { loadavg } from 'node:os'
import { newId } from '#shared/base/ids'
import type { Invocation } from '../../cli/command'
import { put } from '../../cluster/txn'
import { keyspace, prefixEnd } from '../../keyspace'
import { createCustomers } from '../../services/customers/service'
import { seededRandom } from '../../services/demonstration/house/random'
import { createPasswordKeeper } from '../../services/users/password-keeper'
import { createBook } from '../../terminal/book'
import { systemClock as clock } from '../../terminal/clock'
import { startCluster } from '../../testing/cluster'
import { quietLog as log } from '../../testing/log'
import { percentile } from './latencies'

const count = 100_000
/** The customers who are asked for have bought often. All others have bought once. */
const asked = { customers: 200, purchases: 20 }

/** `cli bench profile`: times profile and purchases of one customer after another, on a till that has read nobody yet. */
export async function benchProfile({ flags, io }: Invocation): Promise<number> {
  await using cluster = await startCluster({ nodes: 1 })
  const connection = cluster.connection()
  const random = seededRandom(1)
  const usernames = Array.from({ length: count }, () => newId())
  const regulars = new Set(Array.from({ length: asked.customers }, () => random.pick(usernames)))
  const puts = usernames.flatMap(username => keysOf(username, regulars.has(username) ? asked.purchases : 1))
  while (puts.length > 0) await connection.txn({ compare: [], success: puts.splice(-128) })

  const book = createBook({ connection, terminalId: 'T01', clock })
  const customers = createCustomers({ connection, book, clock, log, passwords: createPasswordKeeper(clock) })
  const ms = { ours: [] as number[], raw: [] as number[] }
  for (const username of regulars) {
    const from = keyspace.purchase.prefix(username)
    ms.ours.push(await msOf(() => [customers.read({ username }), customers.purchases(username)]))
    ms.raw.push(
      await msOf(() => [
        connection.get(keyspace.user.key(username)),
        connection.range(from, prefixEnd(from)),
      ]),
    )
  }
  const at = (all: number[], share: number) => Number(percentile(all, share).toFixed(1))
  const told = {
    customers: count,
    p95Ms: at(ms.ours, 0.95),
    maxMs: at(ms.ours, 1),
    rawP95Ms: at(ms.raw, 0.95),
    load: loadavg()[0],
  }
  io.out(
    flags.json
      ? JSON.stringify(told)
      : `One among ${count} customers: ${told.p95Ms} ms at p95, at most ${told.maxMs} ms; the two bare reads ${told.rawP95Ms} ms (load ${told.load}).`,
  )
  return 0
}

function keysOf(username: string, purchases: number) {
  const { user, purchase } = keyspace
  const bought = {
    number: 'T01-000001',
    status: 'sold',
    at: new Date().toISOString(),
    totalMinor: 40_00,
    currency: 'EUR',
  } as const
  const tickets = [{ ticketType: 'stalls', priceType: 'adult', quantity: 2 }]
  return [
    put(user.key(username), user.encode({ username, name: 'Zoë Quist', role: 'customer', state: 'active' })),
    ...Array.from({ length: purchases }, () => newId()).map(orderId =>
      put(purchase.key(username, 'recital', orderId), purchase.encode({ ...bought, orderId, tickets })),
    ),
  ]
}

async function msOf(work: () => Promise<unknown>[]): Promise<number> {
  const startedAt = performance.now()
  await Promise.all(work())
  return performance.now() - startedAt
}
