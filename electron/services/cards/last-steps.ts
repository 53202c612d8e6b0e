import { type RefundByHand, refundByHandOf } from '#shared/cards/refund-by-hand'
import { isAction, orderActionNames } from '#shared/contract/actions'
import { isRefusal } from '#shared/contract/refusals'
import type { AuditRecord } from '../../data/keyspace'
import { lastRecords } from '../../terminal/last-records'
import type { Uses } from '../../terminal/uses'
import { orderIdIn, readOrder } from '../orders'
import { keptMs } from './journal'

/** A card gets its money within moments of the step. Only a step whose answer was lost can have many records after it. */
const recordsRead = 200

/** This till's last audit records, since it got the kind of card device that it has now. */
export async function recordsWithThisDevice(options: Uses<'auditLog' | 'connection' | 'terminalId'>) {
  const records = await lastRecords(options, recordsRead)
  return records.slice(records.findLastIndex(({ action }) => isAction(action, 'card-device-set')) + 1)
}

/** The steps among these records, each with its order as it stands. */
export async function* stepsIn(
  { connection, clock }: Uses<'connection' | 'clock'>,
  records: readonly AuditRecord[],
) {
  for (const { action, at, subject, detail } of records) {
    const { operationId } = detail
    const isStep = isAction(action, ...orderActionNames) && typeof operationId === 'string'
    if (!isStep || Date.parse(at) < clock.now() - keptMs) continue
    const order = await readOrder(connection, orderIdIn(subject)).catch(unlessRefused)
    if (order) yield { order, operationId, action }
  }
}

/** The card refunds that these records' steps have made due, and that nobody has confirmed. */
export async function unconfirmedIn(...asked: Parameters<typeof stepsIn>): Promise<RefundByHand[]> {
  const refunds: RefundByHand[] = []
  for await (const { order, operationId, action } of stepsIn(...asked)) {
    const refund = refundByHandOf(order, isAction(action, 'payment-refund-due') ? order.orderId : operationId)
    if (refund) refunds.push(refund)
  }
  return refunds
}

/** One order that is gone or unreadable must not keep the till from starting. */
function unlessRefused(error: unknown): undefined {
  if (!isRefusal(error, 'NOT_FOUND') && !isRefusal(error, 'UNREADABLE')) throw error
}
