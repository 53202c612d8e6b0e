import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { id } from '../base/ids'
import { message } from '../base/message'
import { reads } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { sheet } from './sheet'

const prepared = z.discriminatedUnion('is', [
  z.looseObject({ is: z.literal('ready'), trainingId: z.string() }),
  z.looseObject({ is: z.literal('nothing-on-sale') }),
  /** `why` is a message, for example that the disk is full. */
  z.looseObject({ is: z.literal('not-started'), why: message }),
])
export type PreparedTraining = z.infer<typeof prepared>

/** Practice on a throw-away copy of the venue. Nothing here changes the venue's cluster. */
export const trainingContract = {
  /** Creates this till's training copy if it has none. The page stays connected to the real venue. */
  prepare: reads('cashier').output(prepared),
  /**
   * Switches this connection to the training copy for the rest of its lifetime. A page calls this before anything else.
   * `token` is the user's real session. Fails with `NOT_FOUND` if the training session has ended.
   */
  join: reads('anyone')
    .input(z.strictObject({ trainingId: id, token: z.string().max(200) }))
    .output(z.looseObject({}))
    .errors(refusing('NOT_FOUND')),
  /** The copy is deleted when the last window leaves training mode. */
  leave: reads('anyone').output(z.looseObject({})),
  /** The current state of the user's exercises, followed by each change. */
  sheet: reads('cashier').output(eventIterator(sheet)).errors(refusing('NOT_FOUND')),
}
