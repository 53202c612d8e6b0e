import type { BackupProblem } from '#shared/backups/backups'
import { BackupFailure } from '../../cluster/backup/failure'
import { LocalClusterFailure } from '../../cluster/local'
import { ClusterFailure } from '../../cluster/model'

/** What an admin sees when a backup or restore fails. */
export function problemOf(error: unknown): { reason: BackupProblem; detail: string } {
  if (error instanceof BackupFailure) return { reason: error.reason, detail: error.message }
  // Only root may copy a cluster that has users.
  if (error instanceof ClusterFailure && error.reason === 'permission-denied')
    return { reason: 'not-root', detail: '' }
  const isTold = error instanceof LocalClusterFailure || error instanceof ClusterFailure
  return { reason: 'failed', detail: isTold ? error.message : String(error) }
}
