import type { Order } from '#shared/domain/order'
import type { Uses } from '../uses'
import { certainMs, type PrintJournal, piecesOf } from './journal'

/** The newest receipt of an order: that of its last payment or refund. The paper shows the earlier ones too. */
export function lastReceipt({ payments, refunds }: Order): { number: string; at: string } | undefined {
  return [...payments, ...refunds]
    .flatMap(({ receipt, at }) => (receipt ? [{ number: receipt, at }] : []))
    .sort((one, other) => Date.parse(one.at) - Date.parse(other.at))
    .at(-1)
}

/**
 * Only the till that numbered a receipt gives out its original, and only once. A paper without a number is no copy.
 * @param isRefund the paper is a refund's own, which the customer signs: no other paper uses up its original
 */
export function isReceiptCopy(
  { journal, terminalId, clock }: Uses<'terminalId' | 'clock'> & { journal: PrintJournal },
  order: Order,
  isRefund: boolean,
): boolean {
  const last = lastReceipt(order)
  if (!last) return false
  const wasOut = [...journal.jobs.values()].some(
    ({ job, sent }) =>
      job.receiptNumber === last.number && (job.isRefund || !isRefund) && sent >= piecesOf(job),
  )
  return wasOut || !last.number.startsWith(`${terminalId}-`) || clock.now() - Date.parse(last.at) >= certainMs
}
