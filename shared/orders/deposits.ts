import type { Order } from './order'
import { stateOf } from './order-states'

/** An order's deposits, net of refunds, in minor units. Collecting the order does not reduce this amount. */
export function depositedMinor({ payments, refunds }: Pick<Order, 'payments' | 'refunds'>): number {
  const sumOf = (parts: readonly { isDeposit?: boolean | undefined; amountMinor: number }[]) =>
    parts.reduce((sum, { isDeposit, amountMinor }) => (isDeposit ? sum + amountMinor : sum), 0)
  return sumOf(payments.filter(({ status }) => status === 'captured')) - sumOf(refunds)
}

/** What the customer has yet to pay: the total of a reservation or an invoice, less its deposits. */
export const restMinor = (order: Pick<Order, 'status' | 'totalMinor' | 'payments' | 'refunds'>): number =>
  stateOf(order).owes ? order.totalMinor - depositedMinor(order) : 0

/** When a reservation expires or expired. A reservation with a deposit never expires. */
export const runsOutAt = (
  order: Pick<Order, 'status' | 'reservedUntil' | 'payments' | 'refunds'>,
): string | undefined =>
  order.status === 'reserved' && depositedMinor(order) > 0 ? undefined : order.reservedUntil
