import type { BrowserWindow } from 'electron'
import type { Log } from '../logging/log'

/** Even a slow computer has drawn the page by then. */
const drawnWithinMs = 60_000
/** A page that breaks down more often than this is given up. */
const breakdowns = { atMost: 3, withinMs: 60_000 }

/**
 * Loads the page, shows the window when the page is drawn, and loads the page again when its process dies. The window keeps
 * its session storage, from which the page takes up its sign-in and its sale.
 *
 * @param giveUp is told, in a sentence, why the page cannot be drawn
 */
export function keepDrawn(
  window: BrowserWindow,
  url: string,
  show: () => void,
  giveUp: (why: string) => void,
  log: Log,
): void {
  const page = window.webContents
  const late = setTimeout(giveUp, drawnWithinMs, 'The page was not drawn within a minute.')
  window.once('closed', () => clearTimeout(late))
  window.once('ready-to-show', () => {
    clearTimeout(late)
    show()
  })
  // `did-fail-load` and `render-process-gone` tell what went wrong.
  const load = () => void page.loadURL(url).catch(() => {})
  let recent: number[] = []
  const brokeDown = (reason: string, again: () => void) => {
    log.error({ 'event.action': 'page-broke-down', 'event.reason': reason }, 'a page broke down')
    const now = performance.now()
    recent = [...recent.filter(at => now - at < breakdowns.withinMs), now]
    if (recent.length > breakdowns.atMost) giveUp(`The page keeps breaking down (${reason}).`)
    else setTimeout(() => window.isDestroyed() || again(), 100)
  }
  page.on('render-process-gone', (_event, { reason }) => {
    brokeDown(reason, () => (page.getURL() ? page.reload() : load()))
  })
  page.on('did-fail-load', (_event, _code, reason, _url, isMainFrame) => {
    if (isMainFrame && reason !== 'ERR_ABORTED') brokeDown(reason, () => page.reload())
  })
  load()
}
