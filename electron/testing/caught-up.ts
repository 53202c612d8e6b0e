import { setTimeout as delay } from 'node:timers/promises'
import { newId } from '#shared/domain/ids'
import type { Connection } from '../cluster/model'
import { put, remove } from '../cluster/txn'
import { keyspace } from '../keyspace'

/**
 * Waits until a replica or a loader has everything that the cluster has acknowledged. The cluster's last revision may
 * belong to another test's namespace, in which a lease has run out. The watch never brings that revision, and a loader
 * stores a revision without rows only at a later change. So while it waits, this writes a key and removes it again.
 */
export async function caughtUp(
  connection: Connection,
  follower: { reached(revision: number): Promise<void> },
): Promise<void> {
  const { revision } = await connection.range('', '\0', { limit: 1 })
  const reached = follower.reached(revision).then(() => true)
  while (!(await Promise.race([reached, delay(3_000, false, { ref: false })]))) {
    const key = keyspace.step.key(newId())
    for (const op of [put(key, keyspace.step.encode({ terminalId: 'T00', n: 1 })), remove(key)])
      await connection.txn({ compare: [], success: [op] })
  }
}
