import { isRefusal } from '#shared/errors/refusals'
import type { Connection } from '../../../cluster/model'
import { keyspace } from '../../../keyspace'
import type { Log } from '../../../logging/log'
import type { Book } from '../../book'
import { type Clock, instantOf } from '../../clock'
import type { Journal } from '.'
import type { Begun } from './journal-memory'

/**
 * Settles one order of an earlier life. One that this build cannot read, because a newer one wrote it or because it is
 * damaged, stays open for the next start: the till sells, and the screens of the admin name the key.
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
 * Finds the sales that were made under ids written ahead, and whose own lines a power cut has taken. The ledger moves first, so
 * an order that is absent then stays absent. That takes no tombstone, and a window that still has such an id sells under it.
 */
export async function findSalesAhead(
  journal: Journal,
  { connection, book, clock }: { connection: Connection; book: Book; clock: Clock },
): Promise<void> {
  if (journal.ahead.size === 0) return
  await book.fenceOff()
  const made: Begun[] = []
  for (const orderId of journal.ahead)
    if (await connection.get(keyspace.order.key(orderId))) made.push({ orderId, at: instantOf(clock) })
  journal.settleAhead(made)
}
