import { isAction } from '#shared/contract/actions'
import { isSameShift } from '#shared/drawers/shift'
import { unchanged } from '../../../cluster/etcd/txn'
import type { Uses } from '../../../terminal/uses'
import { joinShift, posted } from '../../selling'
import { lostMoney, lostSteps, type OrderStates } from './records'

/**
 * Rebooks a lost sale or step to its original shift, since the cash went through that shift's drawer. Call this from
 * within the audit log's queue. Nothing is booked if the shift is closed or was also lost, or if the money moved in
 * several shifts.
 * @returns the parts to add to the transaction
 */
export async function bookedAgain(
  options: Uses<'connection' | 'replica' | 'auditLog' | 'terminalId' | 'clock'>,
  states: OrderStates,
) {
  const { before, after } = states
  const { sequences, modRevision } = await options.auditLog.latest()
  const { payments, refunds } = lostMoney(states)
  const shifts = [
    ...payments.flatMap(payment => [payment, ...(payment.corrected ?? [])]),
    ...refunds,
    ...lostSteps(states).filter(({ action }) =>
      isAction(action, 'payment-corrected', 'paid-back', 'exchange'),
    ),
  ].map(({ shift }) => shift)
  const [first] = shifts
  const isPlain = first && shifts.every(shift => isSameShift(first, shift))
  const { shift, other } = await joinShift(options, sequences, isPlain ? first : undefined)
  if (!shift) return undefined
  const booked = posted(options, sequences, { ...(before && { before }), after, shift, hasReceipt: false })
  return {
    shift,
    posting: booked.posting,
    sequences: { running: booked.sequences.running },
    compare: [
      unchanged(options.auditLog.key, modRevision),
      ...(other ? [unchanged(other.key, other.modRevision)] : []),
    ],
    success: other?.ops ?? [],
  }
}
