import type { Order } from '#shared/orders/order'
import type { ReplicaState } from '../data/replica'

/** Returns the till whose process runs a terminal. That is the host for an unattended terminal, or else the terminal itself. */
export const hostOf = ({ terminals }: Pick<ReplicaState, 'terminals'>, terminalId: string): string =>
  terminals.get(terminalId)?.hostedBy ?? terminalId

/** Whether an order was paid without a cashier, in which case its tickets were not printed at a counter. */
export function isPaidUnattended(state: Pick<ReplicaState, 'terminals'>, order: Order): boolean {
  const paidAt = order.settledBy ?? order.terminalId
  return order.status === 'sold' && hostOf(state, paidAt) !== paidAt
}
