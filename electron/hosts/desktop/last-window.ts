import { app, BaseWindow, BrowserWindow } from 'electron'
import type { App } from '../../application/startup'
import { offer } from './dialogs'
import { end, isEnding } from './ending'
import { desktopText } from './users-choice'

/** The till that runs the nodes asks in its last window, before that closes, so that keeping it open loses nothing. */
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

/** Quits as if the user had closed every window, except that the till asks its question before any of them closes. */
export async function quitByClosing(terminal: App, isKiosk: boolean, open: () => void): Promise<void> {
  const windows = BrowserWindow.getAllWindows()
  if (windows.length === 0) return afterLastWindow(terminal, isKiosk, open)
  if (isKiosk || !terminal.askBeforeClosing()) closeWindows()
  // The Dock can quit an application whose windows are hidden or minimised.
  else if (!BrowserWindow.getFocusedWindow()) windows[0]?.show()
}

/** Ends the application or leaves it in the background. If nobody has been asked yet, it opens a window that asks. */
export async function afterLastWindow(terminal: App, isKiosk: boolean, open: () => void): Promise<void> {
  const next = terminal.afterLastWindow()
  if (next === 'end') end()
  if (next !== 'ask') return
  // The staff's page asks by itself. The audience's may not end a till.
  const question = {
    message: desktopText().stopsEveryTill,
    detail: desktopText().othersSell,
  }
  if (isKiosk && (await offer(undefined, question, desktopText().stopEveryTill, { isRisky: true }))) end()
  else open()
}
