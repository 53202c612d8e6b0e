import { z } from 'zod'
import { amountMinor } from '../base/money'
import { ownMethodId } from '../orders/order'
import { stripeCharge } from '../orders/stripe-charge'

/** The reference printed by a device or on a gift card. Never a payment card number. */
const reference = z.string().trim().min(1).max(80)

/** One of the venue's own methods. */
const byOwnMethod = z.strictObject({ method: ownMethodId, reference: reference.optional() })

export const cardTender = z.strictObject({
  method: z.literal('card'),
  amountMinor,
  reference: reference.optional(),
  cardLastFour: z
    .string()
    .regex(/^\d{4}$/)
    .optional(),
})
export const giftTender = z.strictObject({ method: z.literal('gift'), amountMinor, code: reference })
export const transferTender = z.strictObject({
  method: z.literal('transfer'),
  amountMinor,
  reference: reference.optional(),
})

/** One part of a payment. The parts add up to the amount due; excess cash is given back as change. */
export const tender = z.union([
  z.strictObject({ method: z.literal('cash'), amountMinor, tenderedMinor: amountMinor }),
  cardTender.extend({ stripe: stripeCharge.optional() }),
  giftTender,
  byOwnMethod.extend({ amountMinor }),
])

/** A reserved or invoiced order may also be paid by bank transfer. */
export const collectTender = z.union([...tender.options, transferTender])

/** A refund method. The money can also be credited to a gift card, donated to the venue, or refunded by the agency that took it. */
export const refundMethod = z.union([
  z.strictObject({ method: z.literal('cash') }),
  z.strictObject({ method: z.literal('card'), reference: reference.optional() }),
  z.strictObject({ method: z.literal('gift'), code: reference }),
  z.strictObject({ method: z.literal('transfer'), reference: reference.optional() }),
  z.strictObject({ method: z.literal('donation') }),
  z.strictObject({ method: z.literal('agency') }),
  byOwnMethod,
])
export type RefundMethod = z.infer<typeof refundMethod>
