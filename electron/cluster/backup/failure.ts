import type { BackupProblem } from '#shared/backups/backups'

/** Backup functions reject with this or with a `ClusterFailure`. The message is a sentence for a person. */
export class BackupFailure extends Error {
  override readonly name = 'BackupFailure'
  constructor(
    readonly reason: BackupProblem,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options)
  }
}

const reasons: Record<string, [reason: BackupProblem, sentence: string] | undefined> = {
  ENOENT: ['missing', 'does not exist'],
  ENOTDIR: ['missing', 'does not exist'],
  EISDIR: ['missing', 'is a folder'],
  EACCES: ['denied', 'cannot be accessed by this application'],
  EPERM: ['denied', 'cannot be accessed by this application'],
  EROFS: ['denied', 'is on a read-only disk'],
  ENOSPC: ['full', 'does not fit: the disk is full'],
  EDQUOT: ['full', 'does not fit: the disk is full'],
}

/** Turns a file system error into a `BackupFailure`. Other errors are returned unchanged. */
export function fileFailure(path: string, error: unknown): unknown {
  const code = (error as NodeJS.ErrnoException).code
  if (typeof code !== 'string') return error
  const [reason, sentence] = reasons[code] ?? ['failed', `cannot be used (${code})`]
  return new BackupFailure(reason, `${path} ${sentence}.`, { cause: error })
}
