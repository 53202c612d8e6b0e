/**
 * Checks a backup in a separate, low-priority process, so that restoring and auditing a large venue does not slow down
 * sales. The process exits after one backup, or when the application does.
 */
import { MessageError, messageIn } from '#shared/languages/coded'
import { BackupFailure } from '../../cluster/etcd/backup/failure'
import { connect } from '../../cluster/etcd/connection'
import { log, workFor } from '../../platform/processes/within'
import { checkBackup } from './check-backup'
import type { CheckAnswer, CheckQuestion } from './checker-process'
import { givingWay } from './giving-way'

// No cleanup is needed: the temporary node ends with this process.
const tell = workFor<CheckQuestion, CheckAnswer>(
  async backup => tell(await answer(backup)),
  async () => {},
)

async function answer({ beside, ...backup }: CheckQuestion): Promise<CheckAnswer> {
  const selling = beside && connect({ ...beside, seed: `check-${process.pid}`, log })
  try {
    const {
      revision,
      keys,
      orders,
      violations,
      house: venue,
    } = await checkBackup(backup, log, {
      giveWay: selling && givingWay(selling),
    })
    return { found: { revision, keys, orders, violations: violations.length, house: venue } }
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
