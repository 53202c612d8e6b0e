import { app, BaseWindow, BrowserWindow } from 'electron'
import type { App } from '../../application/startup'
import { offer } from './dialogs'
import { end, isEnding } from './ending'
import { desktopText } from './users-choice'

/** If the till runs the nodes, asks for confirmation before its last window closes, so that cancelling loses nothing. */
export function askInLastWindow(terminal: App): void {
  app.on('browser-window-created', (_event, window) =>
    window.on('close', event => {
      const isLast = BaseWindow.getAllWindows().length === 1
      if (isLast && !isEnding() && terminal.askBeforeClosing()) event.preventDefault()
    }),
  )
}

/** Each window may still ask about unsaved changes. */
export function closeWindows(): void {
  for (const window of BrowserWindow.getAllWindows()) window.close()
}

/** Quits as if the user had closed every window, but asks for confirmation before any window closes. */
export async function quitByClosing(terminal: App, isKiosk: boolean, open: () => void): Promise<void> {
  const windows = BrowserWindow.getAllWindows()
  if (windows.length === 0) return afterLastWindow(terminal, isKiosk, open)
  if (isKiosk || !terminal.askBeforeClosing()) closeWindows()
  // The Dock can quit an application whose windows are hidden or minimised.
  else if (!BrowserWindow.getFocusedWindow()) windows[0]?.show()
}

/** Exits or keeps running in the background. If the user has not been asked yet, opens a window to ask. */
export async function afterLastWindow(terminal: App, isKiosk: boolean, open: () => void): Promise<void> {
  const next = terminal.afterLastWindow()
  if (next === 'end') end()
  if (next !== 'ask') return
  // The staff page shows its own prompt. The kiosk page is not allowed to shut down a till.
  const question = {
    message: desktopText().stopsEveryTill,
    detail: desktopText().othersSell,
  }
  if (isKiosk && (await offer(undefined, question, desktopText().stopEveryTill, { isRisky: true }))) end()
  else open()
}
