import { isRefusal } from '#shared/contract/refusals'
import type { Connection } from '../../../cluster/etcd/model'
import { keyspace } from '../../../data/keyspace'
import { type Clock, instantOf } from '../../../platform/clock'
import type { Log } from '../../../platform/logging/log'
import type { AuditLog } from '../../../terminal/audit-log'
import type { Journal } from '.'
import type { Begun } from './journal-memory'

/**
 * Settles one order from an earlier run. If the order is damaged or was written by a newer build, it cannot be read and
 * stays open until the next startup. The till carries on selling, and the admin screens list the key.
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
 * Finds sales whose ids were written ahead but whose other journal lines were lost in a power cut. The terminal's
 * sequences are fenced first, so a late request cannot create an order after the lookup has found it absent. No tombstone
 * is needed, so a window can still use such an id.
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
