import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { mkdir, rename, syncFolder } from '../../platform/os/file-system'

/** The files and folders that belong to the application on this computer, not to a venue. */
const ofApplication = [
  'claims',
  'run.json',
  'logs',
  'browser-host.json',
  'browser',
  'desktop',
  'window.json',
  'versions',
]
/** System folders at the root of a drive, which cannot be moved. */
const ofSystem =
  /^(System Volume Information|\$RECYCLE\.BIN|lost\+found|\.(Trashes|fseventsd|Spotlight-V100))$/i
const asidePrefix = 'house-until-'

/**
 * Moves all of a venue's files, including its backups, into a subfolder, so that a new venue can start in the data
 * folder. Nothing is deleted.
 * @returns that subfolder
 */
export async function putVenueAside(dataDir: string, at: Date): Promise<string> {
  const aside = join(dataDir, `${asidePrefix}${at.toISOString().slice(0, 19).replaceAll(':', '-')}`)
  await mkdir(aside, { recursive: true, mode: 0o700 })
  for (const name of await readdir(dataDir)) {
    if (ofApplication.includes(name) || ofSystem.test(name) || name.startsWith(asidePrefix)) continue
    await rename(join(dataDir, name), join(aside, name))
  }
  await syncFolder(dataDir)
  return aside
}
