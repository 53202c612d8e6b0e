import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { dirname, extname, join } from 'node:path'
import { app, dialog, type WebContents } from 'electron'
import type { Log } from '../logging/log'
import { offer, windowOf } from './dialogs'

/** Where the last file was saved. The next dialog opens there. */
let lastFolder: string | undefined

/** Asks where to keep a file, until it is written or the user cancels. */
export async function saveAs(page: WebContents, name: string, content: Buffer, log: Log): Promise<void> {
  for (;;) {
    const target = await askWhere(page, name)
    if (target === undefined) return
    try {
      await writeFile(target, content)
      lastFolder = dirname(target)
      return
    } catch (error) {
      log.warn({ 'event.action': 'file-not-saved', err: error }, 'a file was not saved')
      const saying = { message: `${name} was not saved.`, detail: whyNot(error, dirname(target)) }
      if (!(await offer(page, saying, 'Choose another place…'))) return
    }
  }
}

async function askWhere(page: WebContents, name: string): Promise<string | undefined> {
  const ending = extname(name).slice(1)
  const options: Electron.SaveDialogOptions = {
    defaultPath: join(lastFolder ?? app.getPath('downloads'), name),
    filters: [{ name: ending.toUpperCase(), extensions: [ending] }],
    properties: ['createDirectory', 'showOverwriteConfirmation'],
  }
  const window = windowOf(page)
  const answer = await (window ? dialog.showSaveDialog(window, options) : dialog.showSaveDialog(options))
  if (answer.canceled) return undefined
  // Linux's dialog adds no ending. It has not asked about a file that has one, so such a file must not be replaced.
  const withEnding = `${answer.filePath}.${ending}`
  return extname(answer.filePath) === '' && !existsSync(withEnding) ? withEnding : answer.filePath
}

function whyNot(error: unknown, folder: string): string {
  const { code } = error as NodeJS.ErrnoException
  if (code === 'EBUSY') return 'Another program has the file open.'
  if (code === 'ENOSPC' || code === 'EDQUOT') return `There is no space left in ${folder}.`
  return `Nothing can be written to ${folder}.`
}
