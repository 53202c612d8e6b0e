import { access, mkdtemp, rmdir } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { Refusal } from '#shared/contract/refusals'
import { mkdir } from '../os/file-system'

/**
 * Makes a folder that a person has named, if it is missing, and tries to write to it. It never makes the parents:
 * a mistyped path, or one on a drive that is not connected, would end up on the computer's own disk.
 * @throws Refusal `FOLDER_UNWRITABLE`
 */
export async function requireWritable(folder: string): Promise<void> {
  try {
    await mkdir(folder, { mode: 0o700 }).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'EEXIST') throw error
    })
    await rmdir(await mkdtemp(join(folder, '.trial-')))
  } catch (cause) {
    const isMissing = (cause as NodeJS.ErrnoException).code === 'ENOENT'
    const missing = isMissing ? await firstMissing(folder) : undefined
    throw new Refusal('FOLDER_UNWRITABLE', { folder, missing }, { cause })
  }
}

/** Where a path that does not exist leaves the folders that do. */
async function firstMissing(path: string): Promise<string> {
  const parent = dirname(path)
  if (parent === path) return path
  return access(parent).then(
    () => path,
    () => firstMissing(parent),
  )
}
