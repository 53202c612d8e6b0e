import { setTimeout as delay } from 'node:timers/promises'
import type { BrowserWindow } from 'electron'
import { leavingMs } from '#shared/base/leaving'
import { isEnding } from './ending'

/**
 * Lets the page put its basket aside before its window closes. A page cannot tell that from a reload by itself.
 * @param isDecided whether the user has chosen to leave unsaved changes. Until then, a page with some keeps its basket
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
