import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import type { DownloadItem, Session, WebContents } from 'electron'
import type { Log } from '../../platform/logging/log'
import { readFile, rm } from '../../platform/os/file-system'
import { offer, tell } from './dialogs'
import { type DocumentFolders, documentFolders } from './document-folders'
import { allowedFile } from './download-rule'
import { openPath } from './open-path'
import { saveAs } from './save-as'
import { desktopText } from './users-choice'

/**
 * Handles files downloaded by pages (renderer/ui/documents.ts). A document opens in the system viewer, which can print
 * and save it. For an export, the user is asked where to save the file. Any failure or rejection is shown in a dialog.
 *
 * @returns a function that deletes the documents; call it when the application exits
 */
export function openDocuments(
  session: Session,
  dataDir: string,
  isOurs: (url: string) => boolean,
  log: Log,
): () => void {
  const folders = documentFolders(dataDir)
  session.on('will-download', async (event, item, page) => {
    const url = item.getURL()
    const file = allowedFile(url, item.getMimeType(), isOurs)
    const message = desktopText().notSaved(file?.name ?? item.getFilename())
    if (!file) {
      event.preventDefault()
      log.warn(
        { 'event.action': 'page-denied', 'event.reason': 'download', 'url.full': url.split('#')[0] },
        'refused a download',
      )
      return tell(page, {
        message,
        detail: desktopText().savesOnlyOwn,
      })
    }
    let path: string
    try {
      path = await receive(item, file.name, folders)
    } catch (error) {
      log.error({ 'event.action': 'file-not-saved', err: error }, 'a file was not saved')
      return tell(page, { message, detail: desktopText().cannotWrite(tmpdir()) })
    }
    if (file.purpose === 'shown') return show(page, path, log)
    await saveAs(page, basename(path), await readFile(path), log)
    await rm(dirname(path), { recursive: true, force: true }).catch(() => {})
  })
  return folders.removeAll
}

/** Writes the download into a folder of its own. @returns the file's path */
function receive(item: DownloadItem, name: string, folders: DocumentFolders): Promise<string> {
  return new Promise((resolve, reject) => {
    try {
      const path = join(folders.add(), name)
      item.setSavePath(path)
      item.once('done', (_event, state) => (state === 'completed' ? resolve(path) : reject(new Error(state))))
    } catch (error) {
      item.cancel()
      reject(error)
    }
  })
}

async function show(page: WebContents, path: string, log: Log): Promise<void> {
  if (await openPath(path)) return
  log.error({ 'event.action': 'document-not-opened' }, 'a document was not opened')
  const saying = {
    message: desktopText().notOpened(basename(path)),
    detail: desktopText().noPdfProgram,
  }
  // The document might be an original, so keep offering to save it until the user explicitly declines.
  while (await offer(page, saying, desktopText().saveIt))
    if (await saveAs(page, basename(path), await readFile(path), log)) return
}
