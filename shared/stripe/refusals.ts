import { z } from 'zod'
import { stripePermission, stripeTrouble } from './stripe'

export const stripeRefusals = {
  /** For `rejected`, `code` and `message` are Stripe's own. */
  STRIPE_FAILED: {
    status: 502,
    data: z.looseObject({ why: stripeTrouble, code: z.string().optional(), message: z.string().optional() }),
  },
  /** The pasted key was not saved. `needs-live` and `needs-test` mean that it is for the other mode. */
  STRIPE_KEY_REFUSED: {
    status: 400,
    data: z.looseObject({
      why: z.enum(['not-a-key', 'needs-live', 'needs-test', 'other-account', 'not-proven', 'lacks']),
      lacks: z.array(stripePermission).optional(),
    }),
  },
  /** Stripe cannot be disconnected while payment links or refunds are open. */
  STRIPE_IN_USE: { status: 409, data: z.looseObject({ links: z.number(), refunds: z.number() }) },
  BELOW_STRIPE_MINIMUM: {
    status: 409,
    data: z.looseObject({ minimumMinor: z.number(), currency: z.string() }),
  },
  /** Only the PaymentIntent can say whether a reader took the money. */
  CARD_UNDECIDED: { status: 409, data: z.looseObject({}) },
  /** A payment link cannot be sent for a reservation that has expired. */
  RESERVATION_OVERDUE: { status: 409, data: z.looseObject({ number: z.string() }) },
  /** See `obstacleTo`. `leftMinor` is the amount that Stripe has returned but the order does not record yet. */
  CANNOT_REFUND_CARD: {
    status: 409,
    data: z.looseObject({
      why: z.enum(['disputed', 'refunded', 'needs-card']),
      leftMinor: z.number(),
      currency: z.string(),
    }),
  },
} as const
