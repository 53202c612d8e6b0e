import { z } from 'zod'
import { amountMinor, currency } from '../base/money'
import { isCalledOff } from '../cancelling/called-off'
import { amountOf } from '../drawers/figures'
import type { Order } from '../orders/order'

/** Money that the cashier must key into the card terminal. */
export const refundByHand = z.looseObject({
  orderId: z.string(),
  number: z.string(),
  /** The step that made it due, or the order if it was charged and not sold. */
  only: z.string(),
  amountMinor,
  currency,
})
export type RefundByHand = z.infer<typeof refundByHand>

/** What a step has made due to cards, if nobody has confirmed it yet. */
export function refundByHandOf(order: Order, only: string): RefundByHand | undefined {
  const { orderId, number, currency, payments, refunds } = order
  const due =
    only === orderId
      ? payments.filter(payment => payment.status === 'refund-due')
      : refunds
          .filter(refund => refund.operationId === only && refund.method === 'card' && refund.status === 'due')
          // The guest of a performance that was called off may still choose a gift card or another date.
          .filter(refund => !isCalledOff(order, refund))
  const amountMinor = amountOf(due)
  return amountMinor > 0 ? { orderId, number, only, amountMinor, currency } : undefined
}
