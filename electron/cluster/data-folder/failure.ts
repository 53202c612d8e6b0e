import { existsSync, mkdirSync } from 'node:fs'
import { userInfo } from 'node:os'
import { dirname } from 'node:path'
import type { Message } from '#shared/base/message'
import { coded, MessageError } from '#shared/languages/coded'

/** The data folder cannot be used. The message is one sentence for the person who started the application. */
export class DataFolderFailure extends MessageError {
  override readonly name = 'DataFolderFailure'
}

/** Converts a file system error into a failure that explains what is wrong with the folder at `path`. */
export function dataFolderFailure(path: string, error: unknown): DataFolderFailure {
  return new DataFolderFailure(sentenceFor(path, reasonOf(error as NodeJS.ErrnoException)), { cause: error })
}

/** Turns a start-up error into a one-sentence failure if the data folder's disk or permissions caused it. */
export function startFailure(dataDir: string, error: unknown): unknown {
  const { code = '', path = '' } = (error ?? {}) as NodeJS.ErrnoException
  const isDisk = ['ENOSPC', 'EDQUOT', 'EROFS'].includes(code)
  const isShut = ['EACCES', 'EPERM', 'EBUSY'].includes(code) && path.startsWith(dataDir)
  return isDisk || isShut ? dataFolderFailure(dataDir, error) : error
}

/**
 * Recursive mkdir reports "no such file" if the disk rejects new folders. Creating only the first missing folder reveals
 * the real error.
 */
function reasonOf(error: NodeJS.ErrnoException): NodeJS.ErrnoException {
  const { code, syscall, path } = error
  if (code !== 'ENOENT' || syscall !== 'mkdir' || path === undefined) return error
  let missing = path
  // On a missing drive, none of the parent folders exists.
  while (dirname(missing) !== missing && !existsSync(dirname(missing))) missing = dirname(missing)
  try {
    mkdirSync(missing, { mode: 0o700 })
    return error
  } catch (reason) {
    return reason as NodeJS.ErrnoException
  }
}

function sentenceFor(path: string, { code, message, syscall, ...error }: NodeJS.ErrnoException): Message {
  // If writing worked and linking failed, the file system has no hard links, as with exFAT.
  if (syscall === 'link') return coded.start.folderUnsupported(path)
  switch (code) {
    case 'EACCES':
    case 'EPERM':
      return coded.start.folderDenied(path, userInfo().username)
    case 'EBUSY':
      return coded.start.fileInUse(('dest' in error ? String(error.dest) : error.path) ?? path)
    case 'EROFS':
      return coded.start.folderReadOnly(path)
    case 'EEXIST':
    case 'ENOTDIR':
      return coded.start.notAFolder(path)
    case 'ENOSPC':
    case 'EDQUOT':
      return coded.start.diskFull(path)
    default:
      return coded.start.folderUnusable(path, message)
  }
}
