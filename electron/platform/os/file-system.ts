/**
 * The file operations that need care on Windows. Most of them wait for a file that another program has open.
 * The linter keeps the application from importing Node's own.
 */

import type { MakeDirectoryOptions } from 'node:fs'
import * as fs from 'node:fs/promises'
import { dirname, resolve } from 'node:path'
import { platform } from '.'

const waiting = <Operation extends (...args: never[]) => Promise<unknown>>(operation: Operation) =>
  ((...args) => platform.files.whenReleased(() => operation(...args))) as Operation

export const copyFile = waiting(fs.copyFile)
export const open = waiting(fs.open)
export const readFile = waiting(fs.readFile)
export const rename = waiting(fs.rename)
export const rm = waiting(fs.rm)

/** Accepts the root of a drive that is there, for which Windows answers "access denied". */
export async function mkdir(path: string, options?: MakeDirectoryOptions): Promise<string | undefined> {
  const isRoot = dirname(resolve(path)) === resolve(path)
  if (!isRoot) return fs.mkdir(path, options)
  await fs.access(path)
  return undefined
}

export const { syncFolder } = platform.files
