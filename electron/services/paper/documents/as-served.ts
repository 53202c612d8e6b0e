import type { Order } from '#shared/orders/order'
import type { ReplicaState } from '../../../replica'

/** The order with the person who took its last payment as its seller. A reservation may be made by one and paid to another. */
export function asServed({ staff }: Pick<ReplicaState, 'staff'>, order: Order): Order {
  const { paymentId = '' } = order.payments.findLast(({ receipt }) => receipt) ?? {}
  const by =
    order.steps?.find(({ operationId }) => paymentId.startsWith(`${operationId}.`))?.by ?? order.seller
  return by === order.seller && !order.elsewhere ? order : { ...order, sellerName: staff.get(by)?.name ?? by }
}
