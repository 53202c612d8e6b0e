import { contextBridge, ipcRenderer } from 'electron'

/** The parts of the page's `window` that are used here. The rest of the Electron code has no DOM. */
declare const window: {
  location: { origin: string; protocol: string }
  document: { querySelector(selector: string): { textContent: string | null } | null }
  print(): void
  postMessage(message: string, targetOrigin: string, transfer: readonly unknown[]): void
}

// Only `window.postMessage` can transfer a port to the page.
ipcRenderer.on('ticketcd:port', ({ ports }) => {
  window.postMessage('ticketcd:port', window.location.origin, ports)
})

const textOf = (selector: string) => window.document.querySelector(selector)?.textContent ?? ''

// A PDF is named after the page's heading and the period printed below it. Electron's own `print` can fail silently, even
// on a computer that has printers.
contextBridge.executeInMainWorld({
  func: (print: () => void) => {
    window.print = print
  },
  args: [
    () => void ipcRenderer.invoke('ticketcd:print', `${textOf('main h1')} ${textOf('main h1 + p.hidden')}`),
  ],
})

// A window that is opened on a running browser host connects to the terminal in the same way as a browser.
if (window.location.protocol === 'app:')
  contextBridge.exposeInMainWorld('ticketcd', {
    /** The reply is a `ticketcd:port` message to the window, carrying one MessagePort. */
    requestPort: () => ipcRenderer.send('ticketcd:request-port'),
    /** Returns the page as a PDF, as it would be printed. On failure, the user is shown the error and the result is undefined. */
    pageAsPdf: () => ipcRenderer.invoke('ticketcd:page-as-pdf'),
    /** Shows the system's picker. Returns the chosen path, or undefined if the user cancels. */
    pickPath: (request: unknown) => ipcRenderer.invoke('ticketcd:pick-path', request),
    /** Reports the page's language and theme, for use in menus and dialogs. */
    showsAs: (choice: unknown) => ipcRenderer.send('ticketcd:shows-as', choice),
  })
