import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'

export const versionPattern = /^\d+\.\d+\.\d+$/

const byVersion = new Intl.Collator('en', { numeric: true }).compare

export const isNewer = (version: string, than: string): boolean => byVersion(version, than) > 0

/** The updates that a till has installed in `folder`, newest first. */
export async function installedVersions(folder: string): Promise<string[]> {
  const names = await readdir(folder).catch(() => [])
  return names.filter(name => versionPattern.test(name)).sort((one, other) => byVersion(other, one))
}

/** The folder of an installed update that is newer than `version`. Another user's files are never run. */
export async function newerInstalled(folder: string, version: string): Promise<string | undefined> {
  const [newest] = await installedVersions(folder)
  if (newest === undefined || !isNewer(newest, version)) return undefined
  const path = join(folder, newest)
  const isOwn = !process.getuid || (await stat(path)).uid === process.getuid()
  return isOwn ? path : undefined
}
