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
 * its name; the desktop application opens our downloads in the system's viewer (electron/desktop/documents.ts).
 */
export function showDocument({ fileName, base64 }: MadeDocument): void {
  const bytes = Uint8Array.from(atob(base64), letter => letter.charCodeAt(0))
  const address = URL.createObjectURL(new File([bytes], fileName, { type: 'application/pdf' }))
  setTimeout(() => URL.revokeObjectURL(address), keptMs)
  // A browser allows a new tab only for a few seconds after a key or a click, so a slow document is blocked.
  const tab = 'ticketcd' in window ? null : window.open(address, '_blank')
  if (!tab) download(address, fileName)
}

/** Downloads a file under this name; the desktop application asks where to save it. */
export function saveFile(content: Blob, fileName: string): void {
  const address = URL.createObjectURL(content)
  setTimeout(() => URL.revokeObjectURL(address), keptMs)
  download(address, fileName)
}

function download(address: string, fileName: string): void {
  const link = document.createElement('a')
  link.href = address
  link.download = fileName
  link.click()
}
