import type { BrowserWindow } from 'electron'
import type { Log } from '../../platform/logging/log'

/** Long enough for even a slow computer to render the page. */
const drawnWithinMs = 60_000
/** Stop reloading a page that crashes more often than this. */
const breakdowns = { atMost: 3, withinMs: 60_000 }
const pauseMs = 250

/**
 * Loads the page, shows the window once it has rendered, and reloads the page if its process dies. The window keeps its
 * session storage, from which the page restores its sign-in and its sale.
 *
 * @param giveUp called with a message explaining why the page cannot be rendered
 */
export function keepDrawn(
  window: BrowserWindow,
  url: string,
  show: () => void,
  giveUp: (why: string) => void,
  log: Log,
): void {
  const page = window.webContents
  const deadline = () => setTimeout(giveUp, drawnWithinMs, 'The page was not drawn within a minute.')
  let late = deadline()
  let nextTry: NodeJS.Timeout | undefined
  let isShown = false
  let recent: number[] = []

  // Load failures are reported by the events below.
  const load = () => (page.getURL() ? page.reload() : void page.loadURL(url).catch(() => {}))

  /** One crash may fire several events but is counted only once. */
  function brokeDown(reason: string): void {
    if (nextTry || window.isDestroyed()) return
    log.error({ 'event.action': 'page-broke-down', 'event.reason': reason }, 'a page crashed')
    const now = performance.now()
    recent = [...recent.filter(at => now - at < breakdowns.withinMs), now]
    clearTimeout(late)
    late = deadline()
    nextTry = setTimeout(() => {
      nextTry = undefined
      if (recent.length > breakdowns.atMost) giveUp(`The page keeps breaking down (${reason}).`)
      else load()
    }, pauseMs)
  }

  page.on('render-process-gone', (_event, { reason }) => brokeDown(reason))
  page.on('did-fail-load', (_event, code, reason, _url, isMainFrame) => {
    if (isMainFrame && reason !== 'ERR_ABORTED') brokeDown(reason || `error ${code}`)
  })
  // If the process dies before it takes over the page, it is possible that neither of the events above fires.
  page.on('did-stop-loading', () => {
    if (page.isDestroyed()) return
    if (page.isCrashed() || !page.getURL()) brokeDown('not started')
    else if (isShown && !nextTry) clearTimeout(late)
  })
  window.once('ready-to-show', () => {
    isShown = true
    clearTimeout(late)
    show()
  })
  window.once('closed', () => {
    clearTimeout(late)
    clearTimeout(nextTry)
  })
  load()
}
