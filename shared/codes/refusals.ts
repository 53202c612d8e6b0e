import { z } from 'zod'

/** Gift cards and vouchers. */
export const codeRefusals = {
  /** The gift card's balance is too low, or it cannot be used for this `reason`. */
  GIFT_TOO_LOW: {
    status: 409,
    data: z.looseObject({
      code: z.string(),
      balanceMinor: z.number(),
      reason: z.enum(['unknown', 'unpaid', 'cancelled', 'other-currency', 'ended', 'blocked']).optional(),
    }),
  },
  VOUCHER_UNUSABLE: {
    status: 409,
    data: z.looseObject({
      code: z.string(),
      reason: z.enum(['unknown', 'used-up', 'not-yet', 'ended', 'other-event']),
    }),
  },
  /** The gift card to be refunded has already been used. */
  GIFT_SPENT: { status: 409, data: z.looseObject({ code: z.string() }) },
  /** A gift card that was paid for must be refunded rather than cancelled. */
  GIFT_IS_SOLD: { status: 409, data: z.looseObject({ code: z.string() }) },
  /** Another gift card has this code. */
  CODE_TAKEN: { status: 409, data: z.looseObject({ code: z.string() }) },
} as const
