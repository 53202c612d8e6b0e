import { type RefundByHand, refundByHandOf } from '#shared/cards/refund-by-hand'
import { isAction, orderActionNames } from '#shared/contract/actions'
import { isRefusal } from '#shared/contract/refusals'
import type { AuditRecord } from '../../data/keyspace'
import { lastRecords } from '../../terminal/last-records'
import type { Uses } from '../../terminal/uses'
import { orderIdIn, readOrder } from '../orders'
import { keptMs } from './journal'

/** A card is normally refunded within moments of the step. Many records can follow only if the step's response was lost. */
const recordsRead = 200

/** This till's most recent audit records since it switched to its current type of card device. */
export async function recordsWithThisDevice(options: Uses<'auditLog' | 'connection' | 'terminalId'>) {
  const records = await lastRecords(options, recordsRead)
  return records.slice(records.findLastIndex(({ action }) => isAction(action, 'card-device-set')) + 1)
}

/** The steps in these records, each with the current state of its order. */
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

/** The unconfirmed card refunds that became due through the steps in these records. */
export async function unconfirmedIn(...asked: Parameters<typeof stepsIn>): Promise<RefundByHand[]> {
  const refunds: RefundByHand[] = []
  for await (const { order, operationId, action } of stepsIn(...asked)) {
    const refund = refundByHandOf(order, isAction(action, 'payment-refund-due') ? order.orderId : operationId)
    if (refund) refunds.push(refund)
  }
  return refunds
}

/** A single missing or unreadable order must not prevent the till from starting. */
function unlessRefused(error: unknown): undefined {
  if (!isRefusal(error, 'NOT_FOUND') && !isRefusal(error, 'UNREADABLE')) throw error
}
