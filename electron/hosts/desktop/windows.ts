import { app, BrowserWindow, Menu } from 'electron'
import { platform } from '../../platform/os'
import { tell } from './dialogs'
import { isEnding } from './ending'
import { setMenu } from './menu'
import { desktopText } from './users-choice'
import { openWindow, type DesktopWindowOptions } from './window'

/**
 * Opens the first window, and another whenever the menu, a link or a second start asks for one.
 *
 * @param giveUp is told why no window can be drawn any more
 * @returns a function that opens another window
 */
export function openWindows(options: DesktopWindowOptions, giveUp: (why: string) => void): (url?: string) => void {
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
  // The menu would let a guest open the data folder.
  if (isKiosk) Menu.setApplicationMenu(null)
  else
    setMenu({
      platform: platform.name,
      dataDir,
      openWindow: () => open(),
      developing: !app.isPackaged,
    })
  // A start with --window never opens a window of the staff's. That start says why.
  app.on('second-instance', (_event, args = []) => args.includes('--window') === isKiosk && open())
  // On a Mac, a click on the Dock starts no second process.
  app.on('activate', () => BrowserWindow.getAllWindows().length === 0 && open())
  open()
  return open
}
