/**
 * Checks a backup in a separate, low-priority process, so that restoring and auditing a large house does not slow down
 * selling. The process ends after one backup, or with the application.
 */
import { MessageError, messageIn } from '#shared/languages/coded'
import { BackupFailure } from '../cluster/backup/failure'
import { log, workFor } from '../own-process/within'
import { type BackupToCheck, checkBackup } from './check-backup'
import type { CheckAnswer } from './checker-process'

// No cleanup is needed: the temporary node ends with this process.
const tell = workFor<BackupToCheck, CheckAnswer>(
  async backup => tell(await answer(backup)),
  async () => {},
)

async function answer(backup: BackupToCheck): Promise<CheckAnswer> {
  try {
    const { revision, keys, orders, violations, house } = await checkBackup(backup, log)
    return { found: { revision, keys, orders, violations: violations.length, house } }
  } catch (error) {
    if (error instanceof BackupFailure)
      return { problem: { reason: error.reason, message: messageIn(error) } }
    return {
      problem: {
        reason: 'failed',
        message: error instanceof MessageError ? messageIn(error) : String(error),
      },
    }
  }
}
