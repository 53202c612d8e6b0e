import { existsSync } from 'node:fs'
import { mkdtemp, readFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { type ElectronApplication, expect, type Page, test } from '@playwright/test'
import { desktopOf } from './desktop'
import { keptInMain } from './in-main'

/** A file saved from the page. */
export interface SavedFile {
  name: string
  path: string
  bytes: Buffer
}

/** Returns the file that `act` saves. On the desktop, accepts the name that the save dialog suggests. */
export async function savedFile(page: Page, act: () => Promise<unknown>): Promise<SavedFile> {
  const app = desktopOf(page)
  if (app) return fileAt(await savedOnDesktop(app, act))
  const [download] = await Promise.all([page.waitForEvent('download'), act()])
  return fileAt(await download.path(), download.suggestedFilename())
}

export async function fileAt(path: string, name = basename(path)): Promise<SavedFile> {
  return { name, path, bytes: await readFile(path) }
}

/** Creates a folder in the current test's output directory. */
export const testFolder = (prefix: string): Promise<string> => mkdtemp(test.info().outputPath(prefix))

async function savedOnDesktop(app: ElectronApplication, act: () => Promise<unknown>): Promise<string> {
  const folder = await testFolder('saved-')
  const seen = await keptInMain(
    app,
    ({ dialog, session }, folder) => {
      const { basename, join } = process.getBuiltinModule('node:path')
      const seen = { name: '', received: '' }
      session.defaultSession.once('will-download', (_event, item) => (seen.received = item.getSavePath()))
      const own = dialog.showSaveDialog
      dialog.showSaveDialog = async (...args: unknown[]) => {
        dialog.showSaveDialog = own
        seen.name = basename((args.at(-1) as { defaultPath: string }).defaultPath)
        return { canceled: false, filePath: join(folder, seen.name) }
      }
      return seen
    },
    folder,
  )
  await act()
  await expect.poll(() => seen(({ name }) => name), 'a save dialog').not.toBe('')
  const { name, received } = await seen(seen => seen)
  // The application deletes its temporary copy once the user's file is complete.
  await expect.poll(() => existsSync(received)).toBe(false)
  return join(folder, name)
}
