import { app, BaseWindow, dialog } from 'electron'
import type { Message } from '#shared/base/message'
import { inSystemLanguage } from '#shared/languages/all'
import { englishOf, messageIn } from '#shared/languages/coded'
import { applicationName } from './dialogs'

/** A page that hangs gets this long to let its window close. */
const pagesPatienceMs = 3_000

const steps: (() => unknown)[] = []
let status = 0
let failure: Message | undefined
let hasBegun = false

/** Whether the application is ending. From then on it asks nothing, and opens no window. */
export const isEnding = (): boolean => hasBegun

/** Adds work that is done when the windows are closed, before the process exits. */
export const atEnd = (step: () => unknown): void => void steps.push(step)

/** Ends the application with this exit status, unless it is ending already. */
export function end(wanted = 0): void {
  if (hasBegun) return
  status = wanted
  app.quit()
}

/** Ends the application and says why. Work that fails only because the application is ending is no failure. */
export function fail(error: unknown): void {
  if (hasBegun) return
  note(error)
  end(1)
}

function note(error: unknown): void {
  failure = messageIn(error)
  process.stderr.write(`${englishOf(failure)}\n`)
}

/** Makes every way to quit an orderly one. Electron itself quits at a signal, and when macOS or Linux shuts down. */
export function endInOrder(): void {
  app.on('browser-window-created', (_event, window) => window.on('session-end', () => end()))
  app.once('before-quit', () => {
    hasBegun = true
    setTimeout(() => {
      for (const window of BaseWindow.getAllWindows()) window.destroy()
    }, pagesPatienceMs)
  })
  // Close the terminal first, or Electron could exit in the middle of a sale.
  app.on('will-quit', event => event.preventDefault())
  app.once('will-quit', () => void finish())
}

/** Whether a person or a script reads stderr: `npm start` or a typed command has started this process. */
const isInTerminal = () => process.send !== undefined && !process.env.TICKETCD_FROM_MENU

async function finish(): Promise<void> {
  try {
    for (const step of steps) await step()
  } catch (error) {
    note(error)
    status = 1
  }
  // The box waits for a person, so the data folder has been given back before.
  if (failure !== undefined && !isInTerminal()) {
    app.releaseSingleInstanceLock()
    await app.whenReady()
    dialog.showErrorBox(applicationName, inSystemLanguage(failure))
  }
  app.exit(status)
}
