import { writeAll } from '../../cluster/etcd/bulk'
import type { Connection } from '../../cluster/etcd/model'
import { keyspace, prefixEnd } from '../../data/keyspace'
import { createPopulation, type Population } from '../../hosts/cli/populate/population'
import { completeSettings } from '../../hosts/cli/populate/settings'

/** The same length as a real password hash. A bench never signs in with it. */
const placeholderHash = `$argon2id$v=19$m=19456,t=2,p=1$${'A'.repeat(22)}$${'A'.repeat(43)}`

/** The data that `cli populate` writes with these settings. The same settings produce the same keys on any day. */
export const populationOf = (settings: Record<string, unknown>): Population =>
  createPopulation(completeSettings(settings, '2026-11-20'), placeholderHash)

/**
 * Writes a venue with `orders` orders of about two tickets, spread over events that are not sold out.
 * @throws Error unless the cluster has all the orders
 */
export async function writeSoldOrders(connection: Connection, orders: number): Promise<void> {
  const population = populationOf({
    purchases: orders,
    users: 1_000,
    events: Math.max(10, Math.ceil(orders / 2_500)),
    seatedProbability: 0,
    ticketsMin: 10_000,
    ticketsMax: 20_000,
  })
  await writeAll({ connection, entries: population.entries() })
  const prefix = keyspace.order.prefix()
  const { count } = await connection.range(prefix, prefixEnd(prefix), { countOnly: true })
  if (count !== orders) throw new Error(`${orders} orders were to be sold, and the cluster has ${count}`)
}
