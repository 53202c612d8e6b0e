import { z } from 'zod'
import { id } from '#shared/base/ids'
import { currency } from '#shared/base/money'
import { moneyBack } from '../payment/sale'

/**
 * The state of undoing the last sale. The cashier confirms the undo once (`asking`). A fixed id makes the undo
 * idempotent. The refund stays on screen until the cashier has handed it over.
 */
export const undone = z.object({
  orderId: id,
  operationId: id,
  number: z.string(),
  /** A short description of what was sold. */
  about: z.string().default(''),
  currency,
  is: z.enum(['asking', 'sending', 'done']),
  /** The money to return to the customer, shown before the cashier confirms. */
  back: z.array(moneyBack),
})

export type Undo = z.infer<typeof undone>
