import { app, BaseWindow, dialog, powerMonitor } from 'electron'
import type { Message } from '#shared/base/message'
import { inSystemLanguage } from '#shared/languages/all'
import { englishOf, messageIn } from '#shared/languages/coded'
import { platform } from '../../platform/os'
import { applicationName } from './dialogs'

/** A page that hangs gets this long to let its window close. */
const pagesPatienceMs = 3_000

const firstSteps: (() => unknown)[] = []
const steps: (() => unknown)[] = []
let status = 0
let failure: Message | undefined
let hasBegun = false
let usersQuit: () => unknown = end

/** Whether the application is ending. From then on it asks nothing, and opens no window. */
export const isEnding = (): boolean => hasBegun

/** Adds work that is started as soon as the application begins to end. */
export const beforeEnd = (step: () => unknown): void => void firstSteps.push(step)

/** Adds work that is done when the windows are closed, before the process exits. */
export const atEnd = (step: () => unknown): void => void steps.push(step)

/** Ends the application with this exit status and without a question, unless it is ending already. */
export function end(wanted = 0): void {
  if (hasBegun) return
  hasBegun = true
  status = wanted
  for (const step of firstSteps) step()
  setTimeout(() => {
    for (const window of BaseWindow.getAllWindows()) window.destroy()
  }, pagesPatienceMs)
  app.quit()
}

/**
 * Hands the user's ways to quit to `quit`, which may ask first: the menu, Cmd+Q and the Dock. Electron reports a signal
 * and a shutdown in the same way as these, so it is told to end at those directly.
 * Call this when Electron is ready: until then, it would put its own signal handlers back.
 */
export function onUsersQuit(quit: () => unknown): void {
  platform.session.onEnd(() => end())
  powerMonitor.on('shutdown', () => end())
  usersQuit = quit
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

/** Makes every way to quit an orderly one. */
export function endInOrder(): void {
  app.on('browser-window-created', (_event, window) => window.on('session-end', () => end()))
  app.on('before-quit', event => {
    if (hasBegun) return
    event.preventDefault()
    // Electron must be done with this quit before another begins.
    setImmediate(() => hasBegun || usersQuit())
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
