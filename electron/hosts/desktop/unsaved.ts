import { setTimeout as delay } from 'node:timers/promises'
import type { BrowserWindow } from 'electron'
import { offer } from './dialogs'
import { isEnding } from './ending'
import { desktopText } from './users-choice'

/** When asked to close, the page saves a hall plan immediately. This is enough time for that on a healthy cluster. */
const savingMs = 1_000

const question = () => ({
  message: desktopText().unsaved,
  detail: desktopText().whatIsKept,
})

/**
 * Asks for confirmation before closing or reloading a page with an unsaved form or hall plan. Otherwise Electron would
 * silently block the action. There is no prompt during shutdown.
 * @returns a function that reports whether the user has chosen to leave
 */
export function askAboutUnsaved(window: BrowserWindow): () => boolean {
  const page = window.webContents
  let isClosing = false
  let step: 'save' | 'ask' | 'waiting' | 'leave' = 'save'
  window.on('close', () => {
    isClosing = true
  })
  page.on('did-navigate', () => {
    step = 'save'
  })
  page.on('will-prevent-unload', async event => {
    if (step === 'leave' || isEnding()) return event.preventDefault()
    const tryAgain = isClosing ? () => window.close() : () => page.reload()
    isClosing = false
    if (step === 'waiting') return
    const mustAsk = step === 'ask'
    step = 'waiting'
    if (mustAsk)
      step = (await offer(page, question(), desktopText().leaveUnsaved, { isRisky: true })) ? 'leave' : 'save'
    else step = await delay(savingMs, 'ask' as const)
    if (step !== 'save' && !window.isDestroyed()) tryAgain()
  })
  return () => step === 'leave'
}
