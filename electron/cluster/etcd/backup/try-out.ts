import type { Connection } from '../model'
import { restoreMembers } from './restore-members'
import { checkSnapshot } from './snapshot-file'
import { type ThrowAwayOptions, withThrowAway } from './throw-away'

/**
 * Restores a snapshot into a temporary one-node cluster and runs `work` on it. Only a restore proves that a snapshot is
 * a usable backup.
 * @throws BackupFailure, LocalClusterFailure, and whatever `work` throws
 */
export async function withRestored<T>(
  snapshot: string,
  options: ThrowAwayOptions,
  work: (connection: Connection) => Promise<T>,
): Promise<T> {
  const { binary } = options
  await checkSnapshot(snapshot)
  return withThrowAway(
    options,
    (cluster, folder) => restoreMembers(snapshot, cluster, folder, { binary }),
    work,
  )
}
