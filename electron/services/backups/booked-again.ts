import { isSameShift } from '#shared/drawers/shift'
import type { Order } from '#shared/orders/order'
import { unchanged } from '../../cluster/txn'
import type { Uses } from '../../terminal/uses'
import { joinShift, posted } from '../selling'

/**
 * Books a lost sale into its shift again, since its cash is still in that tray. Call it in the book's turn. Nothing is
 * booked if the shift is closed or was lost too, if the order's money moved in several shifts, or if it was corrected.
 * @returns the parts that the transaction needs for it
 */
export async function bookedAgain(
  options: Uses<'connection' | 'replica' | 'book' | 'terminalId' | 'clock'>,
  order: Order,
) {
  const { ledger, modRevision } = await options.book.latest()
  const money = [...order.payments, ...order.refunds].filter(({ receipt }) => receipt !== undefined)
  const first = money[0]?.shift
  const isPlain =
    first && money.every(own => isSameShift(first, own.shift)) && !order.payments.some(own => own.corrected)
  const { shift, other } = await joinShift(options, ledger, isPlain ? first : undefined)
  if (!shift) return undefined
  const booked = posted(options, ledger, { after: order, shift, hasReceipt: false })
  return {
    shift,
    posting: booked.posting,
    ledger: { running: booked.ledger.running },
    compare: [
      unchanged(options.book.key, modRevision),
      ...(other ? [unchanged(other.key, other.modRevision)] : []),
    ],
    success: other?.ops ?? [],
  }
}
