import { access, mkdtemp, rmdir } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { Refusal } from '#shared/contract/refusals'
import { mkdir } from '../os/file-system'

/**
 * Creates a user-specified folder if it is missing, and checks that it is writable. Never creates parent folders, because
 * a mistyped path or a disconnected drive would then put the folder on the local disk.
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

/** The first missing folder in a path. */
async function firstMissing(path: string): Promise<string> {
  const parent = dirname(path)
  if (parent === path) return path
  return access(parent).then(
    () => path,
    () => firstMissing(parent),
  )
}
