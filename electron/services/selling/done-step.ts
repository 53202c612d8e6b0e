import type { Order, Place } from '#shared/orders/order'

/**
 * A sale, or a step on an order, that this till has completed. It is reported again when a page retries the step, so
 * listeners must be idempotent. A step that is only found to be complete after a restart is not reported.
 */
export interface DoneStep {
  /** The order after the step. */
  order: Order
  /** Absent for the sale that created the order. */
  operationId?: string
  /** No customer is at the counter. */
  isUnattended?: boolean
  /** The places that a swap has given to each of its two orders. */
  swapped?: readonly { orderId: string; place: Place }[]
}
