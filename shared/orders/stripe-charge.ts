import { z } from 'zod'
import { amountMinor } from '../base/money'
import { instant } from '../events/event'

/** Identifies a card payment at the venue's Stripe account. Stored from format version 6. */
export const stripeCharge = z.looseObject({
  intentId: z.string().regex(/^pi_\w{1,76}$/),
  /** An Interac card can be refunded only while it is presented to a reader. */
  isInterac: z.boolean().optional(),
})
export type StripeCharge = z.infer<typeof stripeCharge>

/** A payment that was disputed, or refunded in Stripe's dashboard. No till sends a refund to it again. */
export const frozenCharge = z.looseObject({
  why: z.enum(['disputed', 'refunded']),
  /** Everything that has gone back to the card, including the tills' own refunds and lost disputes. */
  returnedMinor: amountMinor,
  /** For an open dispute: Stripe's deadline for evidence. */
  respondBy: instant.optional(),
})
export type FrozenCharge = z.infer<typeof frozenCharge>
