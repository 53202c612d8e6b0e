import { app, BaseWindow, powerMonitor } from 'electron'
import type { Message } from '#shared/base/message'
import { englishOf, messageIn } from '#shared/languages/coded'
import { platform } from '../../platform/os'

/** How long to wait for an unresponsive page to let its window close. */
const pagesPatienceMs = 3_000

const firstSteps: (() => unknown)[] = []
const steps: (() => unknown)[] = []
let status = 0
let failure: Message | undefined
let hasBegun = false
let usersQuit: () => unknown = end
let lastWindowClosed: () => unknown = end

/** Whether the application is shutting down. If so, it shows no prompts and opens no windows. */
export const isEnding = (): boolean => hasBegun

/** Registers a step to run as soon as shutdown begins. */
export const beforeEnd = (step: () => unknown): void => void firstSteps.push(step)

/** Registers a step to run after the windows close and before the process exits. */
export const atEnd = (step: () => unknown): void => void steps.push(step)

/** Exits with this status without prompting, unless shutdown has already begun. */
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
 * Routes quit requests from the menu, Cmd+Q and the Dock to `quit`, which can ask for confirmation. Electron also reports
 * signals and system shutdown as quit requests, so those are handled separately and exit directly. Call this after
 * Electron is ready, or Electron will reinstall its own signal handlers.
 */
export function onUsersQuit(quit: () => unknown): void {
  platform.session.onEnd(() => end())
  powerMonitor.on('shutdown', () => end())
  usersQuit = quit
}

/** Sets what happens when the last window closes. By default, the application exits. */
export function onLastWindow(closed: () => unknown): void {
  lastWindowClosed = closed
}

/** Exits and reports the error. Errors that occur during shutdown are ignored. */
export function fail(error: unknown): void {
  if (hasBegun) return
  note(error)
  end(1)
}

function note(error: unknown): void {
  failure = messageIn(error)
  process.stderr.write(`${englishOf(failure)}\n`)
}

/** Ensures an orderly shutdown, however the application is quit. */
export function endInOrder(): void {
  app.on('browser-window-created', (_event, window) => window.on('session-end', () => end()))
  app.on('window-all-closed', () => hasBegun || lastWindowClosed())
  app.on('before-quit', event => {
    if (hasBegun) return
    event.preventDefault()
    // Let Electron finish handling this quit before starting another.
    setImmediate(() => hasBegun || usersQuit())
  })
  // Close the terminal first, or Electron could exit in the middle of a sale.
  app.on('will-quit', event => event.preventDefault())
  app.once('will-quit', () => void finish())
}

/** Whether a person or a script is reading stderr, because this process was started by `npm start` or from the command line. */
const isInTerminal = () => process.send !== undefined && !process.env.TICKETCD_FROM_MENU

/** The dialogs need every language, which is too much to load before the nodes start. */
const showLate = async (why: Message) => (await import('./dialogs')).showFailure(why)

async function finish(): Promise<void> {
  try {
    for (const step of steps) await step()
  } catch (error) {
    note(error)
    status = 1
  }
  // The dialog blocks until it is dismissed, so the data folder is released first.
  if (failure !== undefined && !isInTerminal()) {
    app.releaseSingleInstanceLock()
    await app.whenReady()
    await showLate(failure).catch(note)
  }
  app.exit(status)
}
