import type { Order } from '#shared/orders/order'
import { type EntryTime, wasPaid } from './entries'
import { paidBackIn } from './money'

/** What an order paid into the drawers and the bank (`net`), and what it took from gift cards and vouchers (`spent`). */
export function* receivedEntries(order: Order) {
  for (const payment of order.payments) {
    const { method, status, amountMinor, roundingMinor = 0, isDeposit } = payment
    if (status === 'pending' || status === 'declined') continue
    const hasBought = status === 'captured' && (isDeposit || wasPaid(order))
    yield entry(hasBought ? (payment.methodName ?? method) : 'in-error', amountMinor, payment)
    yield entry('rounding', roundingMinor, payment)
    if (status === 'refunded') yield entry('in-error', -amountMinor, paidBackIn(payment, order) ?? payment)
  }
  for (const refund of order.refunds.filter(({ status }) => status !== 'due')) {
    yield entry(refund.methodName ?? refund.method, -refund.amountMinor, refund)
    yield entry('rounding', -(refund.roundingMinor ?? 0), refund)
  }
}

function entry(row: string, minor: number, at: EntryTime) {
  const spent = ['gift', 'voucher', 'donation', 'before', 'agency'].includes(row) ? minor : 0
  return { row, amounts: { net: minor - spent, spent }, at }
}
