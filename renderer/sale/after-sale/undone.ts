import { z } from 'zod'
import { id } from '#shared/base/ids'
import { currency } from '#shared/base/money'
import { moneyBack } from '../payment/sale'

/**
 * The undo of the last sale. The cashier confirms it once (`asking`). It has one id, so it is never done twice. The
 * money to return stays on the screen until the cashier has returned it.
 */
export const undone = z.object({
  orderId: id,
  operationId: id,
  number: z.string(),
  /** What was sold, in a few words. */
  about: z.string().default(''),
  currency,
  is: z.enum(['asking', 'sending', 'done']),
  /** The money to return to the customer, shown before the cashier confirms. */
  back: z.array(moneyBack),
})

export type Undo = z.infer<typeof undone>
