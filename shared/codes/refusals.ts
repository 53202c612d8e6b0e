import { z } from 'zod'

/** Gift cards and vouchers. */
export const codeRefusals = {
  /** The gift card's balance is too low, or it cannot be used for this `reason`. */
  GIFT_TOO_LOW: {
    status: 409,
    data: z.looseObject({
      code: z.string(),
      balanceMinor: z.number(),
      reason: z.enum(['unknown', 'unpaid', 'cancelled', 'other-currency', 'ended']).optional(),
    }),
  },
  VOUCHER_UNUSABLE: {
    status: 409,
    data: z.looseObject({
      code: z.string(),
      reason: z.enum(['unknown', 'used-up', 'not-yet', 'ended', 'other-event']),
    }),
  },
  /** A gift card that is to be refunded has paid for something. */
  GIFT_SPENT: { status: 409, data: z.looseObject({ code: z.string() }) },
  /** A gift card that was paid for is not cancelled, but refunded. */
  GIFT_IS_SOLD: { status: 409, data: z.looseObject({ code: z.string() }) },
  /** Another gift card has this code. */
  CODE_TAKEN: { status: 409, data: z.looseObject({ code: z.string() }) },
} as const
