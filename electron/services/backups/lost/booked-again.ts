import { lostMoney } from '#shared/backups/lost-money'
import { isAction } from '#shared/contract/actions'
import { turnoverMinor } from '#shared/drawers/figures'
import type { Posting } from '#shared/drawers/posting'
import { isSameShift } from '#shared/drawers/shift'
import type { ShiftMark } from '#shared/drawers/shift-mark'
import { put, unchanged } from '../../../cluster/etcd/txn'
import { drawerKey, formatVersions, keyspace } from '../../../data/keyspace'
import { emptySequences } from '../../../terminal/audit-log'
import { reaches } from '../../../terminal/format-version'
import type { Uses } from '../../../terminal/uses'
import { orderIn, orderKey, requireEditable, writeOrder } from '../../orders'
import { joinShift, posted } from '../../selling'
import { originOf } from './origin'
import { lostSteps, type OrderStates } from './records'

type BookingOptions = Uses<'connection' | 'replica' | 'auditLog' | 'terminalId' | 'clock'>

/** The shift whose drawer a lost sale's or step's cash went through, and its posting. Empty if there were several. */
export function lostPosting(
  options: BookingOptions,
  states: OrderStates,
): { shift?: ShiftMark; posting?: Posting | undefined } {
  const { before, after } = states
  const { payments, refunds } = lostMoney(states)
  const shifts = [
    ...payments.flatMap(payment => [payment, ...(payment.corrected ?? [])]),
    ...refunds,
    ...lostSteps(states).filter(({ action }) =>
      isAction(action, 'payment-corrected', 'paid-back', 'exchange'),
    ),
  ].map(({ shift }) => shift)
  const [shift] = shifts
  if (!shift || !shifts.every(other => isSameShift(shift, other))) return {}
  const { posting } = posted(options, emptySequences, {
    ...(before && { before }),
    after,
    shift,
    hasReceipt: false,
  })
  // An older till's audit would report a different seller, or a wrong running total.
  const { state } = options.replica
  const origin = {
    ...originOf(states),
    ...(reaches(state, formatVersions.entries) && { isOutsideTotal: true }),
  }
  return {
    shift,
    posting: posting && { ...posting, ...(reaches(state, formatVersions.changes) && { origin }) },
  }
}

/**
 * Books a lost posting to its original shift. Call this from within the audit log's queue.
 * @returns the parts to add to the transaction; undefined unless the shift is open
 */
export async function bookedAgain(
  options: BookingOptions,
  { shift: original, posting }: ReturnType<typeof lostPosting>,
) {
  const { sequences, modRevision } = await options.auditLog.latest()
  const { shift, other } = await joinShift(options, sequences, original)
  if (!shift) return undefined
  const running = { ...sequences.running }
  if (posting && !posting.origin?.isOutsideTotal)
    running[posting.currency] = (running[posting.currency] ?? 0) + turnoverMinor(posting)
  return {
    shift,
    posting: posting && {
      ...posting,
      runningMinor: running[posting.currency] ?? 0,
      cancelledMinor: sequences.cancelled?.[posting.currency],
    },
    sequences: { running },
    compare: [
      unchanged(options.auditLog.key, modRevision),
      ...(other ? [unchanged(other.key, other.modRevision)] : []),
    ],
    success: other?.ops ?? [],
  }
}

/** Books the sales that were recovered before their shift was. Their tickets could not wait for it. */
export async function bookUnposted(options: BookingOptions): Promise<void> {
  const { connection, replica, auditLog, terminalId: actor } = options
  for (const [key, { orderId, unposted }] of replica.state.lostSales) {
    const shift = unposted?.posting.shift
    if (!shift || !isSameShift(shift, replica.state.drawers.get(drawerKey(shift.drawer))?.shift)) continue
    await auditLog.inTurn(async () => {
      const [lostKv, kv] = await Promise.all([connection.get(key), connection.get(orderKey(orderId))])
      const [lost, order] = [lostKv && keyspace.lost.edit(lostKv), orderIn(kv)]
      const booked = await bookedAgain(options, { shift, posting: unposted.posting })
      if (!lostKv || !lost?.unposted || !lost.settled || !kv || !order || !booked) return
      requireEditable({ kv })
      const settled = { ...lost.settled, isUnbooked: undefined, left: undefined }
      const steps = order.steps?.map(step =>
        step.operationId === unposted.operationId ? { ...step, shift, unbooked: [] } : step,
      )
      await auditLog.administerInTurn({
        compare: [...booked.compare, unchanged(key, lostKv.modRevision), unchanged(kv.key, kv.modRevision)],
        success: [
          ...booked.success,
          put(key, keyspace.lost.encode({ ...lost, settled, unposted: undefined })),
          ...writeOrder(order, { ...order, steps }),
        ],
        entry: {
          actor,
          action: 'lost-sale-booked',
          subject: kv.key,
          detail: { number: order.number },
          posting: booked.posting,
        },
      })
    })
  }
}
