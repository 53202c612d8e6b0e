import type { BackupProblem } from '#shared/backups/backups'
import type { Message } from '#shared/base/message'
import { coded, MessageError } from '#shared/languages/coded'

/** Backup functions reject with this error or with a `ClusterFailure`. The message is user-facing. */
export class BackupFailure extends MessageError {
  override readonly name = 'BackupFailure'
  constructor(
    readonly reason: BackupProblem,
    message: Message,
    options?: ErrorOptions,
  ) {
    super(message, options)
  }
}

const reasons: Record<string, [reason: BackupProblem, message: (path: string) => Message] | undefined> = {
  ENOENT: ['missing', coded.backup.missing],
  ENOTDIR: ['missing', coded.backup.missing],
  EISDIR: ['missing', coded.backup.isFolder],
  EACCES: ['denied', coded.backup.denied],
  EPERM: ['denied', coded.backup.denied],
  EROFS: ['denied', coded.backup.readOnly],
  EIO: ['failed', coded.backup.driveFailed],
  ENODEV: ['failed', coded.backup.driveFailed],
  ENOSPC: ['full', coded.backup.diskFull],
  EDQUOT: ['full', coded.backup.diskFull],
}

/** Turns a file system error into a `BackupFailure`. Other errors are returned unchanged. */
export function fileFailure(path: string, error: unknown): unknown {
  const code = (error as NodeJS.ErrnoException).code
  if (typeof code !== 'string') return error
  const [reason, message] = reasons[code] ?? ['failed', () => coded.backup.unusable(path, code)]
  return new BackupFailure(reason, message(path), { cause: error })
}
