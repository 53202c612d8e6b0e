import { ClusterFailure } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { formatVersions, keyspace } from '../../data/keyspace'
import { auditPart } from '../../data/keyspace/audit-chain'
import { instantOf } from '../../platform/clock'
import { readFormatVersion } from '../../terminal/format-version'
import type { Uses } from '../../terminal/uses'
import { erasedMark } from '../customers'
import { changeMailing, putMailing, readSetup } from './mailing'

const { audit, ledger: sequences, config } = keyspace

/** The time allowed for running tills' watches to catch up before the history is compacted. */
export const historyKeptMs = 60_000

/** Whether this till wrote the given revision. Checked by a binary search of its audit trail for a record with that revision. */
export async function wasSavedHere(
  { connection, terminalId }: Uses<'connection' | 'terminalId'>,
  revision: number,
): Promise<boolean> {
  const numbers = await connection.get(sequences.key(terminalId))
  let [first, last] = [1, numbers ? sequences.read(numbers).lastAudit : 0]
  while (first <= last) {
    const middle = Math.floor((first + last) / 2)
    const written = (await connection.get(audit.key(terminalId, auditPart(middle))))?.modRevision ?? 0
    if (written === revision) return true
    if (written < revision) first = middle + 1
    else last = middle - 1
  }
  return false
}

/**
 * Below format version 5, all tills share the password through the cluster. After an upgrade, this removes the password
 * in two steps: first from the setting and new backups, then from the history. Any till can perform either step.
 * @returns the delay before the next step
 */
export async function removeSharedPassword({
  connection,
  clock,
}: Uses<'connection' | 'clock'>): Promise<number> {
  const { server, mailing, unchanged } = await readSetup(connection)
  if (server?.mailPassword && (await readFormatVersion(connection)) >= formatVersions.changes) {
    const at = instantOf(clock)
    await connection.txn({
      compare: unchanged,
      success: [
        put(config.mail.key(), config.mail.encode({ ...server, mailPassword: undefined })),
        putMailing({ ...mailing, passwordLeftAt: at }),
        erasedMark(at),
      ],
    })
    return 0
  }
  if (!mailing.passwordLeftAt) return Number.POSITIVE_INFINITY
  const leftMs = Date.parse(mailing.passwordLeftAt) + historyKeptMs - clock.now()
  if (leftMs > 0) return leftMs
  const mark = await connection.get(config.erased.key())
  await connection.compact(mark?.modRevision ?? 1).catch((error: unknown) => {
    if (!(error instanceof ClusterFailure) || error.reason !== 'compacted') throw error
  })
  await changeMailing(connection, () => ({ passwordLeftAt: undefined }))
  return Number.POSITIVE_INFINITY
}
