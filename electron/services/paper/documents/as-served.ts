import type { Order } from '#shared/orders/order'
import type { ReplicaState } from '../../../data/replica'

/**
 * The order with the person who took the payment that dates its receipt as its seller: the one that settled it, or else its last
 * deposit. A reservation may be made by one and paid to another.
 */
export function asServed({ staff }: Pick<ReplicaState, 'staff'>, order: Order): Order {
  const paid = order.payments.filter(({ receipt }) => receipt)
  const { paymentId = '' } = paid.find(({ isDeposit }) => !isDeposit) ?? paid.at(-1) ?? {}
  const by =
    order.steps?.find(({ operationId }) => paymentId.startsWith(`${operationId}.`))?.by ?? order.seller
  return by === order.seller && !order.elsewhere ? order : { ...order, sellerName: staff.get(by)?.name ?? by }
}
