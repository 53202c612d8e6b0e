import { setTimeout as delay } from 'node:timers/promises'
import { app, BrowserWindow, nativeTheme } from 'electron'
import { leavingMs } from '#shared/base/leaving'
import type { Log } from '../../platform/logging/log'
import { platform } from '../../platform/os'
import { applicationName } from './dialogs'
import { keepDrawn } from './drawing'
import { isEnding } from './ending'
import { icon } from './icon'
import { offerEditing } from './menu'
import { askAboutUnsaved } from './unsaved'
import { nextPlace, rememberPlace, SMALLEST } from './window-place'

export interface DesktopWindowOptions {
  url: string
  preload: string
  dataDir: string
  /** Runs the window as a full-screen kiosk that customers cannot exit. */
  isKiosk: boolean
  log: Log
}

/** The page's own colours (renderer/ui/tokens.css), so that the window does not flash before the page is drawn. */
const BACKGROUND = { light: '#f1f3f6', dark: '#0c0f14' }

/** The window stays hidden until its page has rendered. If that fails, `giveUp` is called with the reason. */
export function openWindow(
  { url, preload, dataDir, isKiosk, log }: DesktopWindowOptions,
  giveUp: (why: string) => void,
): BrowserWindow {
  const { bounds, maximized } = nextPlace(dataDir)
  const window = new BrowserWindow({
    ...bounds,
    minWidth: SMALLEST.width,
    minHeight: SMALLEST.height,
    ...(isKiosk && { kiosk: true }),
    show: false,
    title: applicationName,
    ...(platform.name === 'linux' && { icon }),
    backgroundColor: nativeTheme.shouldUseDarkColors ? BACKGROUND.dark : BACKGROUND.light,
    webPreferences: {
      preload,
      sandbox: true,
      contextIsolation: true,
      nodeIntegration: false,
      nodeIntegrationInWorker: false,
      nodeIntegrationInSubFrames: false,
      webSecurity: true,
      webviewTag: false,
      navigateOnDragDrop: false,
      spellcheck: false,
      devTools: !app.isPackaged,
    },
  })
  const isDecided = askAboutUnsaved(window)
  if (!isKiosk) {
    rememberPlace(window, dataDir, log)
    offerEditing(window)
    letPageLeave(window, isDecided)
  }
  const show = () => {
    if (maximized && !isKiosk) window.maximize()
    window.show()
  }
  keepDrawn(window, url, show, giveUp, log)
  return window
}

/**
 * Lets the page park its basket before the window closes. The page cannot tell by itself whether it is closing or
 * reloading.
 * @param isDecided whether the user has chosen to discard unsaved changes. Until then, a page with unsaved changes keeps
 * its basket
 */
function letPageLeave(window: BrowserWindow, isDecided: () => boolean): void {
  let hasLeft = false
  window.on('close', async event => {
    if (event.defaultPrevented || hasLeft || isEnding()) return
    event.preventDefault()
    const left = window.webContents
      .executeJavaScript(`window.beforeClosing?.(${isDecided()})`)
      .catch(() => {})
    await Promise.race([left, delay(leavingMs)])
    hasLeft = true
    if (!window.isDestroyed()) window.close()
    hasLeft = false
  })
}
