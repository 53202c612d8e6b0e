import { app, BrowserWindow, Menu } from 'electron'
import { platform } from '../../platform/os'
import { tell } from './dialogs'
import { isEnding } from './ending'
import { setMenu } from './menu'
import { desktopText } from './users-choice'
import { type DesktopWindowOptions, openWindow } from './window'

/**
 * Opens the first window, and another whenever the menu, a link or a second launch requests one.
 *
 * @param giveUp called with the reason when windows can no longer be rendered
 * @returns a function that opens another window
 */
export function openWindows(
  options: DesktopWindowOptions,
  giveUp: (why: string) => void,
): (url?: string) => void {
  const { dataDir, isKiosk } = options
  function open(url = options.url): void {
    if (isEnding()) return
    const window = openWindow({ ...options, url }, why => {
      const other = BrowserWindow.getAllWindows().find(one => one !== window)
      if (!other) return giveUp(why)
      window.destroy()
      void tell(other.webContents, {
        message: desktopText().windowClosed,
        detail: desktopText().checkPayment,
      })
    })
  }
  // The menu would let a customer open the data folder.
  if (isKiosk) Menu.setApplicationMenu(null)
  else
    setMenu({
      platform: platform.name,
      dataDir,
      openWindow: () => open(),
      developing: !app.isPackaged,
    })
  // A launch with --window never opens a staff window. The second process reports the reason.
  app.on('second-instance', (_event, args = []) => args.includes('--window') === isKiosk && open())
  // On a Mac, clicking the Dock icon does not start a second process.
  app.on('activate', () => BrowserWindow.getAllWindows().length === 0 && open())
  open()
  return open
}
