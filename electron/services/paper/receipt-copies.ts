import type { Order } from '#shared/orders/order'
import { hostOf } from '../../terminal/hosted'
import type { Uses } from '../../terminal/uses'
import { certainMs, type PrintJournal, piecesOf } from './journal'

/** Selects a refund receipt by number, defaulting to the last one. */
export type OfRefund = { number?: string | undefined }

/** The receipt with this number. Defaults to the receipt for the order's last payment or refund. */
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
 * Only the till that numbered a receipt issues the original, and only once. A till also issues the originals for its
 * unattended terminal, which prints nothing itself. A document without a number is never marked as a copy.
 * @param refund set for a refund receipt, which the customer signs. Issuing any other document does not count as issuing
 * the refund receipt's original.
 */
export function isReceiptCopy(
  {
    journal,
    terminalId,
    clock,
    replica,
  }: Uses<'terminalId' | 'clock' | 'replica'> & { journal: PrintJournal },
  order: Order,
  refund: OfRefund | undefined,
): boolean {
  const last = lastReceipt(order, refund?.number)
  if (!last) return false
  const wasOut = [...journal.jobs.values()].some(
    ({ job, sent }) =>
      job.receiptNumber === last.number && (job.isRefund || !refund) && sent >= piecesOf(job),
  )
  const isOwn = [terminalId, ...replica.state.terminals.keys()].some(
    one => hostOf(replica.state, one) === terminalId && last.number.startsWith(`${one}-`),
  )
  return wasOut || !isOwn || clock.now() - Date.parse(last.at) >= certainMs
}
