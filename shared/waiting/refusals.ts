import { z } from 'zod'

const reason = z.enum([
  /** The customer is already waiting for this performance, or has an open offer. */
  'listed',
  /** The customer has no telephone number or email address, and is not in the foyer. */
  'unreachable',
  /** No ticket on sale could ever satisfy the request. */
  'no-ticket',
  /** The entry or its offer has changed since it was displayed. */
  'changed',
])
export type WaitingReason = z.infer<typeof reason>

export const waitingRefusals = {
  WAITING_REFUSED: { status: 409, data: z.looseObject({ reason }) },
} as const
