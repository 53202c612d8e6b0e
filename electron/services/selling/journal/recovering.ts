import { isRefusal } from '#shared/contract/refusals'
import type { Connection } from '../../../cluster/etcd/model'
import { keyspace } from '../../../data/keyspace'
import { type Clock, instantOf } from '../../../platform/clock'
import type { Log } from '../../../platform/logging/log'
import type { AuditLog } from '../../../terminal/audit-log'
import type { Journal } from '.'
import type { Begun } from './journal-memory'

/**
 * Settles one order from an earlier run. If this build cannot read the order, because a newer build wrote it or it is
 * damaged, it stays open until the next start. The till carries on selling, and the admin screens list the key.
 */
export async function unlessIllegible(log: Log, orderId: string, settle: () => Promise<void>): Promise<void> {
  try {
    await settle()
  } catch (error) {
    if (!isRefusal(error, 'UNREADABLE') && !isRefusal(error, 'UPDATE_NEEDED')) throw error
    log.error(
      { 'event.action': 'order-illegible', 'order.id': orderId, err: error },
      'could not read an order to recover it; the next start will try again',
    )
  }
}

/**
 * Finds sales made under written-ahead ids whose journal lines were lost in a power cut. The terminal's sequences are
 * fenced first, so a late message cannot create an order that is found to be absent. No tombstone is needed, and a window
 * can still use such an id.
 */
export async function findSalesAhead(
  journal: Journal,
  { connection, auditLog, clock }: { connection: Connection; auditLog: AuditLog; clock: Clock },
): Promise<void> {
  if (journal.ahead.size === 0) return
  await auditLog.fenceOff()
  const made: Begun[] = []
  for (const orderId of journal.ahead)
    if (await connection.get(keyspace.order.key(orderId))) made.push({ orderId, at: instantOf(clock) })
  journal.settleAhead(made)
}
