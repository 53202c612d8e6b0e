import type { Order } from '#shared/orders/order'
import type { Uses } from '../../terminal/uses'
import { certainMs, type PrintJournal, piecesOf } from './journal'

/** Asks for a refund's own receipt: that with this number, or the last. */
export type OfRefund = { number?: string | undefined }

/** The receipt with this number, or else an order's newest: that of its last payment or refund. */
export function lastReceipt(
  { payments, refunds }: Order,
  number?: string,
): { number: string; at: string } | undefined {
  return [...payments, ...refunds]
    .flatMap(({ receipt, at }) =>
      receipt && receipt === (number ?? receipt) ? [{ number: receipt, at }] : [],
    )
    .sort((one, other) => Date.parse(one.at) - Date.parse(other.at))
    .at(-1)
}

/**
 * Only the till that numbered a receipt gives out its original, and only once. A paper without a number is no copy.
 * @param refund the paper is a refund's own, which the customer signs: no other paper uses up its original
 */
export function isReceiptCopy(
  { journal, terminalId, clock }: Uses<'terminalId' | 'clock'> & { journal: PrintJournal },
  order: Order,
  refund: OfRefund | undefined,
): boolean {
  const last = lastReceipt(order, refund?.number)
  if (!last) return false
  const wasOut = [...journal.jobs.values()].some(
    ({ job, sent }) =>
      job.receiptNumber === last.number && (job.isRefund || !refund) && sent >= piecesOf(job),
  )
  return wasOut || !last.number.startsWith(`${terminalId}-`) || clock.now() - Date.parse(last.at) >= certainMs
}
