import { z } from 'zod'

/** What the kiosk does not do. */
export const audienceRefusals = {
  /** `busy`: a payment is under way. No money was taken. */
  WINDOW_CANNOT: {
    status: 409,
    data: z.looseObject({ why: z.enum(['no-card-terminal', 'no-paper', 'busy']) }),
  },
  /** The limit `of` one basket, of one guest's reservations, or of all guests of an event together. `reserved`: the guest's so far. */
  TOO_MANY_PLACES: {
    status: 409,
    data: z.looseObject({
      of: z.enum(['basket', 'guest', 'event']),
      limit: z.number(),
      reserved: z.number().optional(),
    }),
  },
  /** `collected`: the tickets are out already. `over`: the order has no tickets any more. `staff-only`: all else. */
  ASK_AT_COUNTER: {
    status: 409,
    data: z.looseObject({ why: z.enum(['collected', 'over', 'staff-only']), number: z.string() }),
  },
} as const
