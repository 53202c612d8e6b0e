import type { BackupProblem } from '#shared/backups/backups'
import type { Message } from '#shared/base/message'
import { BackupFailure } from '../../cluster/etcd/backup/failure'
import type { Connection } from '../../cluster/etcd/model'
import type { Log } from '../../platform/logging/log'
import { askProcess } from '../../platform/processes/ask-process'
import type { BackupToCheck } from './check-backup'
import type { VenueInBackup } from './venue-marks'

/** What was in a backup that could be restored; `violations` counts the rules' findings in it. */
export interface CheckedBackup {
  revision: number
  keys: number
  orders: number
  violations: number
  house: VenueInBackup
}

export interface CheckQuestion extends BackupToCheck {
  /** The venue to whose sales the check gives way. */
  beside?: Connection['access'] | undefined
}

/** What the process answers. */
export type CheckAnswer = { found: CheckedBackup } | { problem: { reason: BackupProblem; message: Message } }

/**
 * Tries a backup out in a process of its own.
 * @param signal ends that process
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
