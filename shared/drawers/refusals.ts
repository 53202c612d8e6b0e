import { z } from 'zod'
import { none } from '../base/refusal-data'
import { wrongNumber } from './paper-numbers'

/** Refusals related to drawers and shifts. */
export const drawerRefusals = {
  /** Handling cash requires a tray in this till. `day-over`: the tray's shift belongs to another business day. */
  NO_SHIFT: { status: 409, data: z.looseObject({ why: z.enum(['none', 'day-over']) }) },
  /** `over` means that the shift's business day has ended. `terminalId` is the till that the tray is in. */
  SHIFT_IS: {
    status: 409,
    data: z.looseObject({
      drawer: z.number(),
      state: z.enum(['open', 'paused', 'counting', 'closed', 'over']),
      terminalId: z.string().optional(),
    }),
  },
  /** The expected balance is too low. The amount is withheld because cashiers do blind counts. */
  HOLDS_LESS: { status: 409, data: z.looseObject({ isSafe: z.boolean() }) },
  WITNESS_NEEDED: { status: 403, data: none },
  /** After a restore, a till that is switched off may have issued numbers unknown to the cluster. */
  PAPER_NUMBERS_NEEDED: { status: 409, data: none },
  PAPER_NUMBER_WRONG: { status: 422, data: wrongNumber },
} as const
