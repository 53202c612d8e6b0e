import { isDatedAhead } from '#shared/backups/backups'
import type { Backup } from '#shared/backups/contract'
import type { Connection, Op } from '../../cluster/etcd/model'
import { absent, put, unchanged } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'

const setting = keyspace.config.backup
const key = setting.key()

export const lastVerified = (backup: Parameters<typeof setting.encode>[0]): Op =>
  put(key, setting.encode(backup))

/** @param backups this venue's backups in the folder, newest first */
export function lastVerifiedIn(folder: string, backups: readonly Backup[]) {
  const last = backups.find(({ found }) => found?.violations === 0)
  if (!last?.found) return undefined
  const { takenAt, terminalId, bytes } = last
  const { revision, keys } = last.found
  return { takenAt, terminalId, folder, revision, bytes, keys, oldestAt: backups.at(-1)?.takenAt }
}

/**
 * Announces a verified backup to every till, unless the cluster already records a backup that is at least as recent. A
 * manually restored cluster has no record of the backup that it came from, because a backup is recorded after its
 * snapshot is taken. A record that is dated in the future is replaced.
 * @throws ClusterFailure
 */
export async function tellLastVerified(
  connection: Pick<Connection, 'get' | 'txn'>,
  backup: NonNullable<ReturnType<typeof lastVerifiedIn>>,
  nowMs: number,
): Promise<void> {
  const known = await connection.get(key)
  const last = known && setting.read(known)
  if (last && last.takenAt >= backup.takenAt && !isDatedAhead(last, nowMs)) return
  await connection.txn({
    compare: [known ? unchanged(key, known.modRevision) : absent(key)],
    success: [lastVerified(backup)],
  })
}
