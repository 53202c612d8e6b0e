import { z } from 'zod'
import { none } from '../base/refusal-data'

/** Drawers and their shifts. */
export const drawerRefusals = {
  /** Cash needs a tray in this till. `day-over`: the tray's shift belongs to an earlier business day. */
  NO_SHIFT: { status: 409, data: z.looseObject({ why: z.enum(['none', 'day-over']) }) },
  /** `over`: its business day has ended. `terminalId`: the till that the tray is in. */
  SHIFT_IS: {
    status: 409,
    data: z.looseObject({
      drawer: z.number(),
      state: z.enum(['open', 'paused', 'counting', 'closed', 'over']),
      terminalId: z.string().optional(),
    }),
  },
  /** The books have less cash there. The sum stays unsaid, because the cashier counts blind. */
  HOLDS_LESS: { status: 409, data: z.looseObject({ isSafe: z.boolean() }) },
  WITNESS_NEEDED: { status: 403, data: none },
} as const
