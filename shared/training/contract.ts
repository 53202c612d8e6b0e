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
  /** `why` is a sentence, such as that the disk is full. */
  z.looseObject({ is: z.literal('not-started'), why: message }),
])
export type PreparedTraining = z.infer<typeof prepared>

/** Practice on a throw-away copy of the venue. Nothing here changes the venue's cluster. */
export const trainingContract = {
  /** Makes this till's copy, unless it has one. The connection stays with the real venue. */
  prepare: reads('cashier').output(prepared),
  /**
   * From now on, and for as long as it lasts, this connection talks to the copy. A page calls it before anything else.
   * `token` is the user's real session. `NOT_FOUND`: that training is over.
   */
  join: reads('anyone')
    .input(z.strictObject({ trainingId: id, token: z.string().max(200) }))
    .output(z.looseObject({}))
    .errors(refusing('NOT_FOUND')),
  /** The copy is deleted when its last window has left. */
  leave: reads('anyone').output(z.looseObject({})),
  /** The user's exercises, now and at each change. */
  sheet: reads('cashier').output(eventIterator(sheet)).errors(refusing('NOT_FOUND')),
}
