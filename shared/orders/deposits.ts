import type { Order, PaymentMethod, Refund } from './order'
import { countsAsRevenue, stateOf } from './order-states'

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

/** A change in the deposits that the venue holds for one customer. */
export interface DepositFlow {
  /** `used`: the order was sold. `returned`: the amount is no longer a deposit. `paid-back`: a refund due was paid out. */
  kind: 'taken' | 'used' | 'returned' | 'paid-back'
  /** The change in the deposits that the venue holds. */
  heldMinor: number
  /** A negative amount is a refund that became due, and a positive amount is its payout, as in ticket flows. */
  dueMinor: number
  /** The payment method, or absent if no money changed hands. The amount moved is `heldMinor - dueMinor`. */
  method?: PaymentMethod
  at: string
  /** The step that caused the flow. Undefined for the sale itself, as in ticket flows. */
  operationId?: string | undefined
}

/** All flows of an order's deposits. Their `heldMinor` values add up to 0 once the order is sold or released. */
export function depositFlowsOf(order: Order): DepositFlow[] {
  const taken = order.payments
    .filter(({ isDeposit, status }) => isDeposit && status === 'captured')
    .map(({ amountMinor, method, at, takenIn }): DepositFlow => {
      return { kind: 'taken', heldMinor: amountMinor, dueMinor: 0, method, at, operationId: takenIn }
    })
  if (taken.length === 0) return []
  const returned = order.refunds.flatMap(refund => (refund.isDeposit ? returning(order, refund) : []))
  const usedMinor = countsAsRevenue(order) ? depositedMinor(order) : 0
  const at = order.settledAt ?? order.startedAt
  const used: DepositFlow = { kind: 'used', heldMinor: -usedMinor, dueMinor: 0, at }
  return [...taken, ...returned, ...(usedMinor > 0 ? [used] : [])]
}

function returning({ steps }: Order, refund: Refund): DepositFlow[] {
  const { amountMinor, method, status, at, dueSince = at, operationId } = refund
  const returned = { kind: 'returned', heldMinor: -amountMinor, at: dueSince, operationId } as const
  if (!status) return [{ ...returned, dueMinor: 0, method }]
  const owed = { ...returned, dueMinor: -amountMinor }
  if (status === 'due') return [owed]
  const paying = steps?.find(step => step.at === at && step.action === 'paid-back')?.operationId
  return [owed, { kind: 'paid-back', heldMinor: 0, dueMinor: amountMinor, method, at, operationId: paying }]
}
