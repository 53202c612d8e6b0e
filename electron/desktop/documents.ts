import { basename, join } from 'node:path'
import { dialog, type Session, shell } from 'electron'
import { inSystemLanguage } from '#shared/languages/all'
import type { Log } from '../logging/log'
import { documentFolders } from './document-folders'

/** A file that a page wants to save, as its download describes it. */
interface Download {
  url: string
  mimeType: string
  fileName: string
}

const nameOfOurs = /^(tickets|receipt|invoice|drawer)-[\w., -]{1,200}\.pdf$/
/** The MIME types of exported reports and plans, by file extension. */
const exportTypes: Record<string, string | undefined> = {
  xlsx: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
  csv: 'text/csv',
  json: 'application/json',
  parquet: 'application/vnd.apache.parquet',
  png: 'image/png',
  pdf: 'application/pdf',
}
const nameOfExport = /^(?:report|plan)-[\w-]{1,200}\.(\w+)$/

/**
 * Returns the file name under which a download is opened. Returns undefined unless it is a PDF that our own page made,
 * with one of this application's document names: a page must not pass other files to the disk or to other programs.
 */
function documentName({ url, mimeType, fileName }: Download, isOurs: (url: string) => boolean) {
  const made = url.startsWith('blob:') && isOurs(url.slice('blob:'.length))
  return made && mimeType === 'application/pdf' && nameOfOurs.test(fileName) ? basename(fileName) : undefined
}

/** Whether the download is an export that our own page made, with a MIME type that matches its extension. */
function isExport({ url, mimeType, fileName }: Download, isOurs: (url: string) => boolean) {
  const made = url.startsWith('blob:') && isOurs(url.slice('blob:'.length))
  const [, ending = ''] = nameOfExport.exec(fileName) ?? []
  return made && exportTypes[ending] === mimeType.split(';', 1)[0]
}

/**
 * Opens the documents that pages hand over (renderer/ui/documents.ts) in the computer's viewer, which can print and
 * save them. For an export, the user is asked where to save it. Every other download is cancelled.
 *
 * @returns a function that deletes the documents; call it when the application ends
 */
export function openDocuments(
  session: Session,
  dataDir: string,
  isOurs: (url: string) => boolean,
  log: Log,
): () => void {
  const folders = documentFolders(dataDir)
  session.on('will-download', (event, item) => {
    const url = item.getURL()
    const download = { url, mimeType: item.getMimeType(), fileName: item.getFilename() }
    // Without a save path, Electron asks the user where to save the file.
    if (isExport(download, isOurs)) return
    const name = documentName(download, isOurs)
    if (!name) {
      event.preventDefault()
      log.warn(
        { 'event.action': 'page-denied', 'event.reason': 'download', 'url.full': url },
        'refused a download',
      )
      return
    }
    const path = join(folders.add(), name)
    item.setSavePath(path)
    item.once('done', async (_event, state) => {
      const problem = state === 'completed' ? await shell.openPath(path) : state
      if (!problem) return
      log.error(
        { 'event.action': 'document-not-opened', 'event.reason': problem },
        'a document was not opened',
      )
      // If no program opens the document, at least show it in its folder.
      if (state === 'completed') shell.showItemInFolder(path)
      else dialog.showErrorBox(name, inSystemLanguage('The document could not be written to this computer.'))
    })
  })
  return folders.removeAll
}
