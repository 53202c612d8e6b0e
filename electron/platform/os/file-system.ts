/**
 * File operations that need special handling on Windows. Most of them retry while another program has the file open. A
 * lint rule stops the application from importing Node's versions directly.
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

/** Also succeeds for the root of an existing drive, for which Windows returns "access denied". */
export async function mkdir(path: string, options?: MakeDirectoryOptions): Promise<string | undefined> {
  const isRoot = dirname(resolve(path)) === resolve(path)
  if (!isRoot) return fs.mkdir(path, options)
  await fs.access(path)
  return undefined
}

export const { syncFolder } = platform.files
