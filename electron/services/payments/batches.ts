import { lossesAt } from '#shared/cancelling/called-off'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { Input } from '#shared/contract/service'
import { owedIn } from '#shared/orders/gift-credit'
import { put, remove, unchanged } from '../../cluster/etcd/txn'
import { keyspace, type RefundBatch } from '../../data/keyspace'
import { keptOf, type ReplicaState } from '../../data/replica'
import type { Actor } from '../../terminal/audit-log'
import { caughtUp } from '../../terminal/caught-up'
import { editRecord, found } from '../../terminal/edit-record'
import { keyHolders, stripeModeOf } from '../stripe'
import { idFor, type PaymentParts } from './parts'

/* Refunding all the Stripe payments for a cancelled or postponed performance. */

const { refundBatch, queuedRefund, event: eventKind } = keyspace

/** The order has been dealt with in another way, or its refund stays on the list of refunds due. */
const skipped = ['ORDER_IS', 'NOT_FOUND', 'CANNOT_REFUND_CARD', 'LOCKED_AFTER_RESTORE', 'UNREADABLE'] as const

const readEvent = async ({ connection }: PaymentParts, eventId: string) =>
  eventKind.read(found(await connection.get(eventKind.key(eventId)), 'event', eventId))

/** Stores the manager's instruction. Any till that has the key carries it out, even if this one stops. */
export async function startBatch(
  parts: PaymentParts,
  by: Actor,
  { eventId, operationId, orderIds }: Input<'payments', 'refundPerformance'>,
): Promise<void> {
  const { replica, stripe, terminalId } = parts
  const { name } = await readEvent(parts, eventId)
  if (!stripe.hasKey() && keyHolders(replica.state).length === 0)
    throw new Refusal('STRIPE_FAILED', { why: stripeModeOf(replica.state) ? 'no-key' : 'not-set-up' })
  const edit = { kind: refundBatch, key: refundBatch.key(eventId), by, what: name }
  await editRecord(parts, edit, now => {
    if (now?.operationId === operationId) return { value: now }
    const all = [...new Set([...(now?.orderIds.slice(now.booked) ?? []), ...orderIds])]
    const value = { eventId, operationId, orderIds: all, booked: 0, by: by.username, terminalId }
    return { value, action: 'refunds-started', detail: { orders: orderIds.length } }
  })
}

/** How many of the batch's orders Stripe has answered for. */
export function doneOf(state: ReplicaState, { orderIds, booked }: RefundBatch): number {
  const unsent = new Set(
    [...keptOf(state, queuedRefund).values()].flatMap(one => (one.waitsFor ? [] : one.orderId)),
  )
  return orderIds.slice(0, booked).filter(orderId => !unsent.has(orderId)).length
}

/** Records the refunds of the next orders, which queues them, or removes the batch once it is complete. */
export async function advanceBatch(parts: PaymentParts, eventId: string): Promise<void> {
  const { connection } = parts
  const kv = await connection.get(refundBatch.key(eventId))
  if (!kv) return
  const batch = refundBatch.edit(kv)
  const { orderIds, booked, operationId, by: username } = batch
  const compare = [unchanged(kv.key, kv.modRevision)]
  if (booked === orderIds.length) {
    if (doneOf(await caughtUp(parts), batch) === booked)
      await connection.txn({ compare, success: [remove(kv.key)] })
    return
  }
  const [event, steps] = [await readEvent(parts, eventId), await parts.steps()]
  const next = orderIds.slice(booked, booked + Math.max(10, Math.ceil(orderIds.length / 25)))
  for (const orderId of next)
    await steps
      .refundThroughStripe(
        { username, name: username, approvedBy: username },
        {
          orderId,
          operationId: idFor(operationId, orderId),
          lostIn: order => lossesAt(order, event).flatMap(loss => loss.refunds.map(owedIn)),
        },
      )
      .catch((error: unknown) => {
        if (!skipped.some(code => isRefusal(error, code))) throw error
      })
  await connection.txn({
    compare,
    success: [put(kv.key, refundBatch.encode({ ...batch, booked: booked + next.length }))],
  })
}
