import { z } from 'zod'
import { restoredCluster } from '#shared/backups/backups'
import { id, newId } from '#shared/base/ids'
import { actions } from '#shared/contract/actions'
import { settleOwed } from '../../cluster/etcd/backup/replace-cluster'
import type { Op } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace, type StoredTerminal } from '../../data/keyspace'
import type { AuditLog } from '../../terminal/audit-log'

const setting = keyspace.config.restored

/** This computer's till id is known only once the venue is restored. Without `by`, the till is recorded as the user. */
const owedRecord = restoredCluster.partial({ terminalId: true, by: true })

/** The step that records a restore. It is kept in the data folder until it is written to the cluster. */
const owedStep = z.object({
  operationId: id,
  /** Up to 0.10.0, this record was one of the writes in `success`. */
  restored: owedRecord.optional(),
  success: z.array(z.object({ op: z.literal('put'), key: z.string(), value: z.string() })),
  entry: z.object({
    actor: z.string().optional(),
    action: z.literal('cluster-restored'),
    subject: z.string(),
    detail: actions['cluster-restored'],
  }),
})

/**
 * The step that records a restore in the cluster and its audit trail.
 * @param more further writes for the same transaction
 */
export function restoredStep(
  restored: z.infer<typeof owedRecord>,
  from: { name: string; revision: number },
  more: readonly Op[] = [],
) {
  const { by, takenAt, aside = null } = restored
  return {
    operationId: newId(),
    restored,
    success: more,
    entry: {
      actor: by,
      action: 'cluster-restored' as const,
      subject: setting.key(),
      detail: { ...from, takenAt, aside },
    },
  }
}

/**
 * Keeps a till's current record instead of the one in the backup. This stops a new till from getting the number of a till
 * that is off, and ensures that a revoked key stays revoked.
 */
export const asTheyAre = (till: StoredTerminal): Op =>
  put(keyspace.terminal.key(till.terminalId), keyspace.terminal.encode(till))

/**
 * Writes the data folder's pending restore step, if any, to the cluster exactly once.
 * @throws ClusterFailure, LocalClusterFailure
 */
export const tellRestored = (dataDir: string, auditLog: AuditLog, terminalId: string): Promise<void> =>
  settleOwed(dataDir, owed => {
    const { operationId, restored, success, entry } = owedStep.parse(owed)
    const { actor = terminalId } = entry
    const record = restored
      ? [put(setting.key(), setting.encode({ ...restored, by: actor, terminalId }))]
      : []
    return auditLog.administer({
      operationId,
      compare: [],
      success: [...record, ...success],
      entry: { ...entry, actor },
    })
  })
