import { randomUUID } from 'node:crypto'
import type { BackupFile } from '#shared/backups/restoring'
import type { Connection, Op } from '../../cluster/etcd/model'
import { absent, put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { type Replica, settingOf } from '../../data/replica'

const setting = keyspace.config.backupOwner

/** The venue's id according to the replica; undefined before the cluster's first backup. */
export function knownOwnerId({ state }: Replica): string | undefined {
  return settingOf(state, 'backupOwner')?.ownerId
}

/** The venue's id, generated on first use. @throws ClusterFailure */
export async function ownerIdOf(connection: Connection, replica: Replica): Promise<string> {
  // A cluster that no longer accepts writes must still be backed up.
  const known = knownOwnerId(replica)
  if (known !== undefined) return known
  for (;;) {
    const kv = await connection.get(setting.key())
    if (kv) return setting.read(kv).ownerId
    await connection.txn({ compare: [absent(setting.key())], success: [writing(randomUUID().slice(0, 8))] })
  }
}

const writing = (ownerId: string): Op => put(setting.key(), setting.encode({ ownerId }))

/** Keeps the venue's id after a restore, since the backup might predate the id. A backup from another venue keeps its own id. */
export function ownerStays(replica: Replica, backup: BackupFile): Op[] {
  const ownerId = knownOwnerId(replica)
  return ownerId === undefined || (backup.ownerId ?? ownerId) !== ownerId ? [] : [writing(ownerId)]
}
