import { setTimeout as delay } from 'node:timers/promises'
import { newId } from '#shared/base/ids'
import type { Connection } from '../../cluster/etcd/model'
import { put, remove } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'

type Follower = { reached(revision: number): Promise<void> }

/** Waits until a replica or a loader has everything that the cluster has acknowledged. */
export async function caughtUp(connection: Connection, follower: Follower): Promise<void> {
  const { revision } = await connection.range('', '\0', { limit: 1 })
  await withHeartbeat(connection, follower.reached(revision))
}

/**
 * Simulates a till's heartbeat, by writing and deleting a key, while `reached` waits for a revision. Otherwise the watch
 * would never deliver a revision that came from a lease expiring in another test's namespace.
 */
export async function withHeartbeat(connection: Connection, reached: Promise<void>): Promise<void> {
  const isReached = reached.then(() => true)
  while (!(await Promise.race([isReached, delay(3_000, false, { ref: false })]))) {
    const key = keyspace.step.key(newId())
    // A test may have cut this connection. The caller finds out through `reached`.
    for (const op of [put(key, keyspace.step.encode({ terminalId: 'T00', n: 1 })), remove(key)])
      await connection.txn({ compare: [], success: [op] }).catch(() => {})
  }
}
