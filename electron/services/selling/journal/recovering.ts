import { isRefusal } from '#shared/contract/refusals'
import type { Connection } from '../../../cluster/etcd/model'
import { keyspace } from '../../../data/keyspace'
import { type Clock, instantOf } from '../../../platform/clock'
import type { Log } from '../../../platform/logging/log'
import type { AuditLog } from '../../../terminal/audit-log'
import type { Journal } from '.'
import type { Begun } from './journal-memory'

/**
 * Settles one order of an earlier run. An order that this build cannot read, because a newer one wrote it or because it
 * is damaged, stays open for the next start: the till sells, and the screens of the admin name the key.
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
 * Finds sales made under ids written ahead, whose journal lines a power cut lost. The ledger is fenced first, so no
 * late message can create an absent order. No tombstone is needed, and a window can still use such an id.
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
