import { z } from 'zod'
import { id } from '../base/ids'

export const placesAtMost = 20

/** The places that a customer is waiting for. If no ticket type is given, any type will do. */
export const wished = z.object({
  count: z.number().int().min(1).max(placesAtMost),
  ticketType: id.optional(),
  /** One of the seats is a wheelchair space. */
  hasWheelchair: z.boolean().optional(),
  maySitApart: z.boolean().optional(),
})
export type WaitingListRequest = z.infer<typeof wished>

/** The outcome of a call about an offer. */
export const callOutcome = z.enum(['coming', 'no-answer'])

export const offerMinutes = z.number().int().min(5).max(10_080)
