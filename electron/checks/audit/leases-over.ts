import { setTimeout as pause } from 'node:timers/promises'
import type { Connection } from '../../cluster/etcd/model'
import type { Facts } from './reading/facts'

/** etcd deletes an expired lease and its keys within this time. Keys that stay longer are a violation. */
const patienceMs = 5_000

/**
 * Finds expired leases whose baskets or holds still exist. A lease that expired after the keys were read, and whose keys
 * were deleted with it, is not a violation.
 */
export async function findLeasesOver(
  connection: Connection,
  { baskets, claims }: Facts,
): Promise<Set<string>> {
  const hanging = new Map<string, string>()
  for (const [key, { leaseId }] of [...baskets, ...claims])
    if (leaseId !== undefined) hanging.set(leaseId, key)
  const over = new Set<string>()
  for (const [leaseId, key] of hanging) if (await isOver(connection, leaseId, key)) over.add(leaseId)
  return over
}

async function isOver(connection: Connection, leaseId: string, key: string): Promise<boolean> {
  for (const giveUpAt = performance.now() + patienceMs; ; await pause(250)) {
    if ((await connection.leases.timeToLive(leaseId)) > 0) return false
    if ((await connection.get(key))?.leaseId !== leaseId) return false
    if (performance.now() >= giveUpAt) return true
  }
}
