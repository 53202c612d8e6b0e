import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { chosen } from '../backups/rescue-contract'
import { id } from '../base/ids'
import { message } from '../base/message'
import { reads } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { instant } from '../events/event'
import { sheet } from './sheet'

const prepared = z.discriminatedUnion('is', [
  z.looseObject({ is: z.literal('ready'), trainingId: z.string() }),
  z.looseObject({ is: z.literal('nothing-on-sale') }),
  /** `why` is a message, for example that the disk is full. */
  z.looseObject({ is: z.literal('not-started'), why: message }),
])
export type PreparedTraining = z.infer<typeof prepared>

/** `key` is needed for an encrypted backup. */
const backupToTest = chosen.extend({ key: z.string().max(100).optional() })
export type BackupToTest = z.infer<typeof backupToTest>

/** `token` is a session in the copy. Without it, the user signs in with an account from the backup. */
const openedTest = z.looseObject({ trainingId: z.string(), takenAt: instant, token: z.string().optional() })
export type OpenedTest = z.infer<typeof openedTest>

/** Practice on a throw-away copy of the venue. Nothing here changes the venue's cluster. */
export const trainingContract = {
  /** Creates this till's training copy if it has none. The page stays connected to the real venue. */
  prepare: reads('cashier').output(prepared),
  /** Opens a backup as a test copy, which a page then joins. Whoever may restore a backup may also test one. */
  testBackup: reads('anyone')
    .input(backupToTest)
    .output(openedTest)
    .errors(refusing('RESCUE_FAILED', 'NOT_FOUND')),
  /**
   * Switches this connection to the training copy for the rest of its lifetime. A page calls this before anything else.
   * `token` is the user's real session, or any session in a test copy. Fails with `NOT_FOUND` if the training session has ended.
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
