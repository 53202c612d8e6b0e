import type { App } from '../../application/startup'
import type { BrowserHost } from '.'
import { openAppWindow, type Showing } from './app-window'
import { sayAddress } from './say'

/**
 * How long a page can be disconnected before it is considered closed. In a browser that we do not control, it may just be
 * reloading.
 */
const closedAfterMs = { ownBrowser: 500, otherBrowser: 5_000 }

export const forever = (): Promise<never> => new Promise(() => {})

/** Opens a window, and resolves when the last window is closed and the application can exit. */
export async function showUntilClosed(
  how: Showing,
  { address, pages }: BrowserHost,
  app: Pick<App, 'afterLastWindow'>,
  closing: AbortSignal,
): Promise<void> {
  for (let next: ReturnType<App['afterLastWindow']> = 'ask'; next !== 'end'; next = app.afterLastWindow()) {
    const before = pages.seen
    const window = next === 'ask' ? await openAppWindow(how, address, closing) : undefined
    if (typeof window === 'string') return sayAddress(window, address).then(forever)
    const hasFailed = await window?.ended
    if (hasFailed && pages.seen === before && !closing.aborted)
      return sayAddress('browserFailed', address).then(forever)
    // A browser that exits without showing a page has handed the window to another process.
    const wasOwn = window?.isOwn && pages.seen > before
    await pages.moreThan(before)
    await pages.gone(wasOwn ? closedAfterMs.ownBrowser : closedAfterMs.otherBrowser)
    if (closing.aborted) return
  }
}
