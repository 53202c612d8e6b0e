import type { Order } from '../orders/order'

/** The payments and refunds whose receipts are in the journals' order (`after`), but not in the cluster's (`before`). */
export function lostMoney({ before, after }: { before: Order | undefined; after: Order }) {
  const known = new Set(before && [...before.payments, ...before.refunds].map(({ receipt }) => receipt))
  const isLost = ({ receipt }: { receipt?: string | undefined }) =>
    receipt !== undefined && !known.has(receipt)
  return { payments: after.payments.filter(isLost), refunds: after.refunds.filter(isLost) }
}
