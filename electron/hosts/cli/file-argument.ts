import { statSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { CommandFailure, type Invocation } from './command'

/** @returns the absolute path of the command's single file argument */
export function fileOf(command: string, { positionals }: Pick<Invocation, 'positionals'>): string {
  const [path, ...more] = positionals
  if (!path || more.length > 0) throw new CommandFailure(`${command} takes one FILE.`, 2)
  return resolve(path)
}

/** Checks that a file can be created at `path`. Call it before starting a cluster. @throws CommandFailure */
export function checkTarget(path: string): void {
  const folder = dirname(path)
  if (!isFolder(folder))
    throw new CommandFailure(`${path} cannot be written: the folder ${folder} does not exist.`)
  if (isFolder(path)) throw new CommandFailure(`${path} is a folder. Specify a file inside it.`)
}

function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory()
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EACCES') return false
    throw new CommandFailure(`${path} cannot be written: ${whyNot(error)}.`, 1, { cause: error })
  }
}

const reasons: Record<string, string | undefined> = {
  ENOENT: 'it does not exist',
  ENOTDIR: 'it does not exist',
  EISDIR: 'it is a folder',
  EACCES: 'you do not have permission',
  EPERM: 'you do not have permission',
  EROFS: 'the disk is read-only',
  ENOSPC: 'the disk is full',
}

/** Why a file could not be read or written, phrased to complete a sentence. */
export function whyNot(error: unknown): string {
  const { code = '', message } = error as NodeJS.ErrnoException
  return reasons[code] ?? message
}
