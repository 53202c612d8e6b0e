import { setTimeout as delay } from 'node:timers/promises'
import type { BrowserWindow } from 'electron'
import { offer } from './dialogs'
import { isEnding } from './ending'
import { desktopText } from './users-choice'

/** The page saves a hall plan at once when it is asked to close. A healthy cluster needs less than this. */
const savingMs = 1_000

const question = () => ({
  message: desktopText().unsaved,
  detail: desktopText().whatIsKept,
})

/**
 * Asks before a page with an unsaved form or hall plan is closed or loaded again, which Electron would refuse in silence.
 * When the application ends, nobody is asked.
 * @returns a function that says whether the user has chosen to leave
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
