import { app, BrowserWindow, nativeTheme } from 'electron'
import type { Log } from '../logging/log'
import { nextPlace, rememberPlace, SMALLEST } from './window-place'

export interface WindowOptions {
  /** The page's address. `preload` gives the page its port; omit it if the page reaches its terminal another way. */
  url: string
  preload?: string
  dataDir: string
  /** The window fills the screen and cannot be left, for the audience. */
  isKiosk: boolean
  log: Log
}

/** The page's own colours (renderer/ui/tokens.css), so that nothing flashes before it is drawn. */
const BACKGROUND = { light: '#f1f3f6', dark: '#0c0f14' }
/** A page that crashes again within this time is not reloaded, to avoid an endless loop. */
const BREAKDOWN_PAUSE_MS = 10_000

/** Opens a window of this terminal. The window stays hidden until its page is drawn. */
export function openWindow({ url, preload, dataDir, isKiosk, log }: WindowOptions): BrowserWindow {
  const { bounds, maximized } = nextPlace(dataDir)
  const window = new BrowserWindow({
    ...bounds,
    minWidth: SMALLEST.width,
    minHeight: SMALLEST.height,
    ...(isKiosk && { kiosk: true }),
    show: false,
    title: 'TickETCD Box Office',
    backgroundColor: nativeTheme.shouldUseDarkColors ? BACKGROUND.dark : BACKGROUND.light,
    webPreferences: {
      ...(preload === undefined ? {} : { preload }),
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
  if (!isKiosk) rememberPlace(window, dataDir, log)
  window.once('ready-to-show', () => {
    if (maximized && !isKiosk) window.maximize()
    window.show()
  })
  reloadAfterBreakdown(window, log)
  window.loadURL(url).catch(error => {
    log.error({ 'event.action': 'page-not-loaded', err: error }, 'the page could not be loaded')
  })
  return window
}

function reloadAfterBreakdown(window: BrowserWindow, log: Log): void {
  let last = Number.NEGATIVE_INFINITY
  window.webContents.on('render-process-gone', (_event, { reason, exitCode }) => {
    if (reason === 'clean-exit') return
    log.error(
      { 'event.action': 'page-broke-down', 'event.reason': reason, 'process.exit_code': exitCode },
      'a page broke down',
    )
    const now = performance.now()
    if (now - last > BREAKDOWN_PAUSE_MS) window.webContents.reload()
    last = now
  })
}
