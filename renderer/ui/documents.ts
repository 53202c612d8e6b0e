import {
  downloadAddress,
  endingOf,
  type FileName,
  type FilePurpose,
  fileTypes,
} from '#shared/base/saved-files'

/** A PDF that the terminal made. */
export interface MadeDocument {
  /** Such as `tickets-T01-000123.pdf`. */
  fileName: string
  base64: string
}

/** How long the object URL is kept. A viewer has loaded the document long before, and no longer needs the URL. */
const keptMs = 10 * 60_000

/**
 * Opens a document in its own tab, for reading, printing and saving. If no tab opens, the document is downloaded under
 * its name; the desktop application opens that download in the system's viewer (electron/hosts/desktop/documents.ts).
 */
export function showDocument({ fileName, base64 }: MadeDocument): void {
  const bytes = Uint8Array.from(atob(base64), letter => letter.charCodeAt(0))
  const address = addressOf(new File([bytes], fileName, { type: fileTypes.pdf }))
  // A browser allows a new tab only for a few seconds after a key or a click, so a slow document is blocked.
  const tab = 'ticketcd' in window ? null : window.open(address, '_blank')
  if (!tab) download(address, 'shown', fileName)
}

/** Downloads a file, whose ending decides its type. The desktop application asks where to save it. */
export function saveFile(content: BlobPart, fileName: FileName): void {
  download(addressOf(new Blob([content], { type: fileTypes[endingOf(fileName)] })), 'saved', fileName)
}

function addressOf(content: Blob): string {
  const address = URL.createObjectURL(content)
  setTimeout(() => URL.revokeObjectURL(address), keptMs)
  return address
}

function download(address: string, purpose: FilePurpose, fileName: string): void {
  const link = document.createElement('a')
  link.href = downloadAddress(address, purpose, fileName)
  link.download = fileName
  link.click()
}
