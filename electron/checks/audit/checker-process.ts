import type { BackupProblem } from '#shared/backups/backups'
import type { Message } from '#shared/base/message'
import { BackupFailure } from '../../cluster/etcd/backup/failure'
import type { Connection } from '../../cluster/etcd/model'
import type { Log } from '../../platform/logging/log'
import { askProcess } from '../../platform/processes/ask-process'
import type { BackupToCheck } from './check-backup'
import type { VenueInBackup } from './venue-marks'

/** The contents of a restorable backup. `violations` is the number of rule violations found in it. */
export interface CheckedBackup {
  revision: number
  keys: number
  orders: number
  violations: number
  house: VenueInBackup
}

export interface CheckQuestion extends BackupToCheck {
  /** The live venue, whose sales take priority over the check. */
  beside?: Connection['access'] | undefined
}

/** The response from the checker process. */
export type CheckAnswer = { found: CheckedBackup } | { problem: { reason: BackupProblem; message: Message } }

/**
 * Verifies a backup in a separate process.
 * @param signal stops that process
 * @throws BackupFailure
 */
export const checkBackupAside = (
  backup: CheckQuestion,
  log: Log,
  signal: AbortSignal,
): Promise<CheckedBackup> =>
  askProcess({
    script: 'backup-checker',
    source: import.meta.dirname,
    log,
    question: backup,
    signal,
    read(answer: CheckAnswer) {
      if ('found' in answer) return answer.found
      throw new BackupFailure(answer.problem.reason, answer.problem.message)
    },
    failure: how => new BackupFailure('failed', `The process that verifies backups ${how}.`),
  })
