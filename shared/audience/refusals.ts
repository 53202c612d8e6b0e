import { z } from 'zod'

/** The kiosk's refusals. */
export const audienceRefusals = {
  /** `busy`: a payment is under way. No money was taken. */
  WINDOW_CANNOT: {
    status: 409,
    data: z.looseObject({ why: z.enum(['no-card-terminal', 'no-paper', 'busy']) }),
  },
  /**
   * `of` says which limit was reached: the one for a basket, for a customer's reservations, or for all self-service
   * customers of an event. `reserved` counts the places that this customer has already reserved.
   */
  TOO_MANY_PLACES: {
    status: 409,
    data: z.looseObject({
      of: z.enum(['basket', 'guest', 'event']),
      limit: z.number(),
      reserved: z.number().optional(),
    }),
  },
  /** `collected`: the tickets were already collected. `over`: the order has no tickets left. `staff-only`: any other reason. */
  ASK_AT_COUNTER: {
    status: 409,
    data: z.looseObject({ why: z.enum(['collected', 'over', 'staff-only']), number: z.string() }),
  },
} as const
