import { originOf } from '#shared/orders/elsewhere'
import type { Order } from '#shared/orders/order'
import type { ReplicaState } from '../../../data/replica'

/**
 * Returns the order with its seller set to whoever took the payment shown on the receipt: the final payment, or else the
 * last deposit. The cashier who took it may not be the one who made the reservation.
 */
export function asServed({ staff }: Pick<ReplicaState, 'staff'>, order: Order): Order {
  const paid = order.payments.filter(({ receipt }) => receipt)
  const { paymentId = '' } = paid.find(({ isDeposit }) => !isDeposit) ?? paid.at(-1) ?? {}
  const by =
    order.steps?.find(({ operationId }) => paymentId.startsWith(`${operationId}.`))?.by ?? order.seller
  return by === order.seller && originOf(order).till
    ? order
    : { ...order, sellerName: staff.get(by)?.name ?? by }
}
