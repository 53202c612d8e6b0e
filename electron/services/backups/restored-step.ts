import { z } from 'zod'
import { actions } from '#shared/contract/actions'
import type { restoredCluster } from '#shared/domain/backups'
import { id, newId } from '#shared/domain/ids'
import { settleOwed } from '../../cluster/backup/replace-cluster'
import type { Op } from '../../cluster/model'
import { put } from '../../cluster/txn'
import { keyspace, type StoredTerminal } from '../../keyspace'
import type { Book } from '../book'

/** What a restored cluster is owed, as it stands in the data folder until it was told. */
const owedStep = z.object({
  operationId: id,
  success: z.array(z.object({ op: z.literal('put'), key: z.string(), value: z.string() })),
  entry: z.object({
    actor: z.string(),
    action: z.literal('cluster-restored'),
    subject: z.string(),
    detail: actions['cluster-restored'],
  }),
})

/** Says in the cluster itself that it was restored, and in its audit trail. @param more is written with it */
export function restoredStep(
  restored: z.infer<typeof restoredCluster>,
  from: { name: string; revision: number },
  more: readonly Op[] = [],
) {
  const setting = keyspace.config.restored
  const { by, takenAt, aside = null } = restored
  return {
    operationId: newId(),
    success: [put(setting.key(), setting.encode(restored)), ...more],
    entry: {
      actor: by,
      action: 'cluster-restored' as const,
      subject: setting.key(),
      detail: { ...from, takenAt, aside },
    },
  }
}

/**
 * Tills stand where they stand, whatever the backup knows: no new one gets the number of one that is off, and a key that
 * was revoked stays so.
 */
export const asTheyAre = (till: StoredTerminal): Op =>
  put(keyspace.terminal.key(till.terminalId), keyspace.terminal.encode(till))

/**
 * Writes the step that a data folder's cluster is owed since its restore, if any, exactly once.
 * @throws ClusterFailure, LocalClusterFailure
 */
export const tellRestored = (dataDir: string, book: Book): Promise<void> =>
  settleOwed(dataDir, owed => book.administer({ compare: [], ...owedStep.parse(owed) }))
