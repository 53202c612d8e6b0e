import { setTimeout as delay } from 'node:timers/promises'
import type { BrowserWindow } from 'electron'
import { leavingMs } from '#shared/base/leaving'
import { isEnding } from './ending'

/**
 * Lets the page park its basket before the window closes. The page alone cannot distinguish closing from a reload.
 * @param isDecided whether the user has chosen to discard unsaved changes. Until then, a page with unsaved changes keeps
 * its basket
 */
export function letPageLeave(window: BrowserWindow, isDecided: () => boolean): void {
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
