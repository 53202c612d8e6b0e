import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { id } from '../base/ids'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'

/** Why she stopped by herself: she has served a shift's customers, has nothing left to sell, or cannot go on. */
const stoppedBecause = z.enum(['enough', 'few-left', 'failed'])
export type StoppedBecause = z.infer<typeof stoppedBecause>

const secondCashierState = z.looseObject({
  isOn: z.boolean(),
  name: z.string(),
  /** Since she was last switched on. */
  tickets: z.number(),
  /** Her last sale. */
  last: z
    .looseObject({
      terminalId: z.string(),
      eventName: z.string(),
      eventStart: z.string().optional(),
      tickets: z.number(),
    })
    .optional(),
  stopped: stoppedBecause.optional(),
})
export type SecondCashierState = z.infer<typeof secondCashierState>

/** The demo's second cashier, who sells at a terminal of her own. A real venue refuses all of this. */
export const secondCashierContract = {
  /** Her state, now and at each change. While a page reads it, she prefers the event that the page shows. */
  state: reads('cashier')
    .input(z.strictObject({ eventInView: id.optional() }))
    .output(eventIterator(secondCashierState))
    .errors(refusing('DEMONSTRATION_ONLY')),
  /** Switching her off answers at once. She then gives back what she holds, and closes her shift. */
  turn: writes('cashier')
    .input(z.strictObject({ isOn: z.boolean() }))
    .output(z.looseObject({}))
    .errors(refusing('DEMONSTRATION_ONLY', 'ACCOUNT_DISABLED')),
}
