import { isRefusal } from '#shared/contract/refusals'
import { coded } from '#shared/languages/coded'
import { BackupFailure } from '../../../cluster/etcd/backup/failure'
import type { NodeAgent } from '../../../cluster/node-agent'

/** Restores a backup in a venue whose computers form the cluster. This computer becomes the primary. @throws BackupFailure */
export const restoreAt = (
  nodeAgent: NodeAgent,
  backup: { path: string; owed: unknown; seen?: number },
): Promise<void> =>
  nodeAgent.ask('restore', backup).catch((cause: unknown) => {
    const why = isRefusal(cause, 'COMPUTERS_REFUSED') ? cause.data.detail || cause.data.reason : String(cause)
    throw new BackupFailure('failed', coded.backup.notRestored(why), { cause })
  })
