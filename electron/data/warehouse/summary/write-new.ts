import { access } from 'node:fs/promises'
import { isAbsolute, join } from 'node:path'
import type { SummaryProblem } from '#shared/reports/summaries-contract'
import { open, rename, rm } from '../../../platform/os/file-system'

/**
 * Writes a file atomically into an existing folder. Never overwrites, because another till might write summaries for the
 * same days to the same folder.
 * @param by distinguishes the partial files of different tills
 */
export async function writeNew(folder: string, name: string, content: Uint8Array, by: string): Promise<void> {
  if (!isAbsolute(folder)) throw Object.assign(new Error(`${folder} is no folder here`), { code: 'ENOENT' })
  const path = join(folder, name)
  if (await isThere(path)) return
  const partial = join(folder, `.${name}.${by}.part`)
  try {
    const file = await open(partial, 'w')
    try {
      await file.writeFile(content)
      await file.sync()
    } finally {
      await file.close()
    }
    // Check again, because the file might have been created in the meantime, and a rename in a network folder always
    // overwrites.
    if (!(await isThere(path))) return await rename(partial, path)
  } catch (error) {
    await rm(partial, { force: true }).catch(() => {})
    throw error
  }
  await rm(partial, { force: true })
}

async function isThere(path: string): Promise<boolean> {
  try {
    await access(path)
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return false
    throw error
  }
}

const problems: Record<string, SummaryProblem | undefined> = {
  ENOENT: 'missing',
  ENOTDIR: 'missing',
  EACCES: 'denied',
  EPERM: 'denied',
  EROFS: 'denied',
  ENOSPC: 'full',
  EDQUOT: 'full',
}

/** Turns a write error into a problem that the user can fix. */
export const problemOf = (error: unknown): SummaryProblem =>
  problems[String((error as NodeJS.ErrnoException).code)] ?? 'failed'
