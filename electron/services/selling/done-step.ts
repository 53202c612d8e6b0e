import type { Order, Place } from '#shared/orders/order'

/**
 * A sale, or a step on an order, that this till has carried out. It is reported again when a page retries the step, so
 * a listener must not act twice. A step that is only found done at a restart is not reported.
 */
export interface DoneStep {
  /** The order as it stands after the step. */
  order: Order
  /** Absent for the sale that made the order. */
  operationId?: string
  /** No customer stands at the counter for it. */
  isUnattended?: boolean
  /** The places that a swap has given to each of its two orders. */
  swapped?: readonly { orderId: string; place: Place }[]
}
