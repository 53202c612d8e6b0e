import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { amountMinor, currency } from '../base/money'
import { instant } from '../events/event'
import { stripeCharge } from '../orders/stripe-charge'

const ofOrder = { orderId: id, number: z.string(), amountMinor, currency, at: instant }

/** An open invitation to pay for a reserved order on Stripe's page. The order does not expire while it has one. */
export const paymentRequest = z.looseObject({
  ...ofOrder,
  requestId: id,
  /** The id of the Payment Link, or of the Checkout Session if there is a `checkout`. */
  stripeId: z.string(),
  url: z.string(),
  /** For an order from the online shop. A gift card pays `giftMinor` on top of the card's amount. */
  checkout: z
    .looseObject({ giftCode: z.string().optional(), giftMinor: amountMinor, wantsNewsletter: z.boolean() })
    .optional(),
  /** The till that made the request, and so is the first to look after it. */
  terminalId: id,
})
export type PaymentRequest = z.infer<typeof paymentRequest>

/** A refund that its order records as paid, but that Stripe has not completed yet. */
export const queuedRefund = z.looseObject({
  ...ofOrder,
  refundId: z.string(),
  intentId: stripeCharge.shape.intentId,
  /** Set once Stripe has the refund, which may wait for money in the venue's balance or for approval in the dashboard. */
  waitsFor: z.enum(['funds', 'approval', 'stripe']).optional(),
  /** The till that recorded the refund, and so is the first to send it. */
  terminalId: id,
})
export type QueuedRefund = z.infer<typeof queuedRefund>

/**
 * Something at Stripe that a manager must know about. `no-order`: money was taken, but no order records it.
 * `not-received`: an order records a payment that Stripe has cancelled.
 */
export const paymentAlert = z.looseObject({
  ...ofOrder,
  intentId: stripeCharge.shape.intentId,
  kind: z.enum(['disputed', 'refunded', 'refund-failed', 'no-order', 'not-received']),
  /** Stripe's reason for a failed refund. */
  reason: z.string().optional(),
  respondBy: instant.optional(),
  dismissed: z.looseObject({ by: nameId, at: instant }).optional(),
})
export type PaymentAlert = z.infer<typeof paymentAlert>
