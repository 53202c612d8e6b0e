import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { id } from '../base/ids'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'

/** Why the second cashier stopped: it served a shift's worth of customers, nothing is left to sell, or an error occurred. */
const stoppedBecause = z.enum(['enough', 'few-left', 'failed'])
export type StoppedBecause = z.infer<typeof stoppedBecause>

const secondCashierState = z.looseObject({
  isOn: z.boolean(),
  name: z.string(),
  /** Tickets sold since the second cashier was last switched on. */
  tickets: z.number(),
  /** The most recent sale. */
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

/** The demo's simulated second cashier, which sells on its own terminal. A real venue refuses all these procedures. */
export const secondCashierContract = {
  /** Streams the cashier's state. While a page is subscribed, the cashier prefers the event shown on that page. */
  state: reads('cashier')
    .input(z.strictObject({ eventInView: id.optional() }))
    .output(eventIterator(secondCashierState))
    .errors(refusing('DEMONSTRATION_ONLY')),
  /** Switching off returns immediately. The cashier then releases its holds and closes its shift. */
  turn: writes('cashier')
    .input(z.strictObject({ isOn: z.boolean() }))
    .output(z.looseObject({}))
    .errors(refusing('DEMONSTRATION_ONLY', 'ACCOUNT_DISABLED')),
}
