import type { BackupProblem } from '#shared/backups/backups'
import type { Message } from '#shared/base/message'
import { MessageError, messageIn } from '#shared/languages/coded'
import { BackupFailure } from '../../cluster/etcd/backup/failure'
import { ClusterFailure } from '../../cluster/etcd/model'

/** What an admin sees when a backup or restore fails. */
export function problemOf(error: unknown): { reason: BackupProblem; detail: Message } {
  if (error instanceof BackupFailure) return { reason: error.reason, detail: messageIn(error) }
  // Only root can back up a cluster that has users.
  if (error instanceof ClusterFailure && error.reason === 'permission-denied')
    return { reason: 'not-root', detail: '' }
  if (error instanceof ClusterFailure && error.reason === 'no-space')
    return { reason: 'store-full', detail: '' }
  if (error instanceof ClusterFailure && error.kind === 'unavailable')
    return { reason: 'no-answer', detail: '' }
  return { reason: 'failed', detail: error instanceof MessageError ? messageIn(error) : String(error) }
}
