import { z } from 'zod'

const reason = z.enum([
  /** The customer waits for this performance already, or has an open offer. */
  'listed',
  /** The customer has neither telephone nor email, and is not in the foyer. */
  'unreachable',
  /** No ticket that is on sale could ever fit the wish. */
  'no-ticket',
  /** The wish or its offer is no longer as the screen showed it. */
  'changed',
])
export type WaitingReason = z.infer<typeof reason>

export const waitingRefusals = {
  WAITING_REFUSED: { status: 409, data: z.looseObject({ reason }) },
} as const
