import type { BackupProblem } from '#shared/backups/backups'
import type { Message } from '#shared/base/message'
import { BackupFailure } from '../../cluster/etcd/backup/failure'
import type { Connection } from '../../cluster/etcd/model'
import type { Log } from '../../platform/logging/log'
import { askProcess } from '../../platform/processes/ask-process'
import type { Taker } from './folder'

export interface BackupToSave {
  folder: string
  mountPoint?: string | undefined
  name: string
  taker: Taker
  access: Connection['access']
  /** The timeout for each operation on the folder. */
  patienceMs: number
}

/** The process reports its progress, then the file's size or the reason for the failure. */
export type FromSaver =
  | { share: number }
  | { bytes: number }
  | { problem: { reason: BackupProblem; detail: Message } }

/**
 * Writes a snapshot of the whole cluster to a file, in a separate process.
 * @returns the file size in bytes
 * @throws BackupFailure
 */
export const saveBackupAside = (
  backup: BackupToSave,
  options: { log: Log; signal: AbortSignal; onProgress(share: number): void },
): Promise<number> =>
  askProcess({
    ...options,
    script: 'backup-saver',
    source: import.meta.dirname,
    question: backup,
    read(message: FromSaver) {
      if ('problem' in message) throw new BackupFailure(message.problem.reason, message.problem.detail)
      if ('bytes' in message) return message.bytes
      options.onProgress(message.share)
      return undefined
    },
    failure: how => new BackupFailure('failed', `The process that writes backups ${how}.`),
  })
