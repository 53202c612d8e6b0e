import type { Backup } from '#shared/backups/contract'
import type { Connection, Op } from '../../cluster/model'
import { absent, put, unchanged } from '../../cluster/txn'
import { keyspace } from '../../keyspace'

const setting = keyspace.config.backup
const key = setting.key()

export const lastVerified = (backup: Parameters<typeof setting.encode>[0]): Op =>
  put(key, setting.encode(backup))

/**
 * Announces a folder's last good backup to every till, unless the cluster knows one at least as new. A cluster restored
 * by hand does not know the backup that it came from, because a backup is recorded after its snapshot.
 * @param own the folder's backups of this house, the newest first
 * @throws ClusterFailure
 */
export async function tellLastVerified(
  connection: Pick<Connection, 'get' | 'txn'>,
  folder: string,
  own: readonly Backup[],
): Promise<void> {
  const last = own.find(({ found }) => found?.violations === 0)
  if (!last?.found) return
  const known = await connection.get(key)
  const { takenAt, terminalId, bytes } = last
  if (known && setting.read(known).takenAt >= takenAt) return
  const { revision, keys } = last.found
  const oldestAt = own.at(-1)?.takenAt
  await connection.txn({
    compare: [known ? unchanged(key, known.modRevision) : absent(key)],
    success: [lastVerified({ takenAt, terminalId, folder, revision, bytes, keys, oldestAt })],
  })
}
