import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { amountMinor, currency } from '../base/money'
import { instant } from '../events/event'
import { businessDay } from './shift-mark'

/** A refund or cash withdrawal made without a supervisor, pending a manager's approval. */
export const doneAlone = z.looseObject({
  operationId: id,
  day: businessDay,
  at: instant,
  by: nameId,
  /** Absent for a cash withdrawal. */
  order: z.looseObject({ orderId: id, number: z.string() }).optional(),
  amountMinor,
  currency,
  reason: z.string().max(300),
  approved: z.looseObject({ at: instant, by: nameId }).optional(),
})
export type DoneAlone = z.infer<typeof doneAlone>
