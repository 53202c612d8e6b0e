import { z } from 'zod'
import { amountMinor, currency } from '../base/money'
import { isCalledOff } from '../cancelling/called-off'
import { amountOf } from '../drawers/figures'
import type { Order } from '../orders/order'

/** A refund that the cashier must key into the card terminal. */
export const refundByHand = z.looseObject({
  orderId: z.string(),
  number: z.string(),
  /** The id of the step that created the refund. If the card was charged but the sale did not complete, this is the order's id. */
  only: z.string(),
  amountMinor,
  currency,
})
export type RefundByHand = z.infer<typeof refundByHand>

/** The card refund due as a result of a step, if it has not been confirmed yet. */
export function refundByHandOf(order: Order, only: string): RefundByHand | undefined {
  const { orderId, number, currency, payments, refunds } = order
  const due =
    only === orderId
      ? payments.filter(payment => payment.status === 'refund-due')
      : refunds
          .filter(
            refund => refund.operationId === only && refund.method === 'card' && refund.status === 'due',
          )
          // After a cancellation or postponement, the customer may still choose a gift card or another date.
          .filter(refund => !isCalledOff(order, refund))
  const amountMinor = amountOf(due.filter(({ stripe }) => !stripe))
  return amountMinor > 0 ? { orderId, number, only, amountMinor, currency } : undefined
}
