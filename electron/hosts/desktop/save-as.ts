import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { basename, dirname, extname, join } from 'node:path'
import { app, dialog, type WebContents } from 'electron'
import type { Log } from '../../platform/logging/log'
import { platform } from '../../platform/os'
import { note, offer, windowOf } from './dialogs'
import { desktopText } from './users-choice'

/** Where the last file was saved. The next dialog opens there. */
let lastFolder: string | undefined

/**
 * Asks where to save a file, and asks again until the file is written or the user cancels. The page shows the outcome,
 * because pressing Enter can cancel GTK's dialog.
 * @returns whether the file was written
 */
export async function saveAs(page: WebContents, name: string, content: Buffer, log: Log): Promise<boolean> {
  for (;;) {
    const target = await askWhere(page, name)
    if (target === undefined) {
      note(page, desktopText().notSaved(name))
      return false
    }
    const { path, wasAsked } = target
    if (!wasAsked && existsSync(path) && !(await agreesToReplace(page, path))) continue
    try {
      await writeFile(path, content)
      lastFolder = dirname(path)
      note(page, desktopText().saved(basename(path), lastFolder))
      return true
    } catch (error) {
      log.warn({ 'event.action': 'file-not-saved', err: error }, 'a file was not saved')
      const saying = { message: desktopText().notSaved(basename(path)), detail: whyNot(error, dirname(path)) }
      if (!(await offer(page, saying, desktopText().chooseAnotherPlace))) return false
    }
  }
}

/** @returns the chosen path with the right extension, and whether the system has already confirmed overwriting it */
async function askWhere(page: WebContents, name: string) {
  const ending = extname(name).slice(1)
  const options: Electron.SaveDialogOptions = {
    defaultPath: join(lastFolder ?? app.getPath('downloads'), name),
    filters: [{ name: ending.toUpperCase(), extensions: [ending] }],
    properties: ['createDirectory'],
  }
  const window = windowOf(page)
  const answer = await (window ? dialog.showSaveDialog(window, options) : dialog.showSaveDialog(options))
  if (answer.canceled) return undefined
  // Linux dialogs do not add an extension, and not all of them ask before overwriting a file.
  const hasEnding = answer.filePath.toLowerCase().endsWith(`.${ending}`)
  return {
    path: hasEnding ? answer.filePath : `${answer.filePath}.${ending}`,
    wasAsked: hasEnding && platform.name !== 'linux',
  }
}

function agreesToReplace(page: WebContents, path: string): Promise<boolean> {
  const saying = {
    message: desktopText().exists(basename(path)),
    detail: desktopText().contentIsLost,
  }
  return offer(page, saying, desktopText().replace, { isRisky: true })
}

function whyNot(error: unknown, folder: string): string {
  const { code } = error as NodeJS.ErrnoException
  if (code === 'EBUSY') return desktopText().fileIsOpen
  if (code === 'ENOSPC' || code === 'EDQUOT') return desktopText().noSpace(folder)
  return desktopText().cannotWrite(folder)
}
