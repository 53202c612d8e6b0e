/** The desktop host's windows. Each `bundle` is the folder of the built entry points. */
import { join } from 'node:path'
import { app, session } from 'electron'
import { servePages } from '../../application/router/serve'
import { forAudience, pageFiles } from '../../application/web/serving/page-files'
import type { RunRecord } from '../../cluster/data-folder'
import { restartStatus } from '../../platform/installation'
import type { Log } from '../../platform/logging/log'
import { type Flags, ownArguments } from '../launch/flags'
import type { Launch } from '../launch/launch'
import { openDocuments } from './documents'
import { atEnd, end, isEnding, onLastWindow, onUsersQuit } from './ending'
import { guardPages } from './guard'
import { afterLastWindow, askInLastWindow, closeWindows, quitByClosing } from './last-window'
import { giveUpWindows } from './no-window'
import { isOfPage, PAGE_URL, servePageFiles } from './page-origin'
import { handOutPorts } from './page-ports'
import { printPages } from './page-printing'
import { offerPathPicker } from './path-picker'
import { followUsersChoice } from './users-choice'
import { openWindows } from './windows'

/** Runs the application in this process, which owns the data folder. */
export async function runOwned(flags: Flags, launched: Launch, bundle: string): Promise<void> {
  const { log } = launched
  const files = await pageFiles(join(bundle, '..', 'renderer'))
  await app.whenReady()
  if (isEnding()) return
  const terminal = launched.start(files)
  servePageFiles(flags.window ? forAudience(files) : files)
  handOutPorts(servePages(terminal, log), log)
  if (!flags.window) {
    askInLastWindow(terminal)
    offerPathPicker()
  }
  const open = showPage(PAGE_URL, isOfPage, flags, bundle, log)
  onLastWindow(() => afterLastWindow(terminal, flags.window, open))
  onUsersQuit(() => quitByClosing(terminal, flags.window, open))
  void terminal.endWanted.then(request => end(request === 'restart' ? restartStatus : 0))
  await terminal.ready
}

/** A browser host already runs the application, so this process only opens a window on it. */
export async function showRunning(
  flags: Flags,
  { address, pid }: RunRecord,
  bundle: string,
  log: Log,
): Promise<void> {
  if (address === undefined)
    throw new Error(`Process ${pid} is already using ${flags.dataDir}. Switch to its window, or close it.`)
  const { origin } = new URL(address)
  await app.whenReady()
  showPage(address, url => url.startsWith(`${origin}/`), flags, bundle, log)
  onUsersQuit(closeWindows)
}

/**
 * Opens the first window and handles the page's links, printing and downloads.
 * @returns a function that opens another window
 */
function showPage(
  url: string,
  isOurs: (url: string) => boolean,
  flags: Flags,
  bundle: string,
  log: Log,
): () => void {
  const { dataDir, window: isKiosk } = flags
  const { defaultSession } = session
  guardPages(defaultSession, isOurs, link => isKiosk || open(url + new URL(link).hash), log)
  printPages(isOurs, log)
  followUsersChoice()
  atEnd(openDocuments(defaultSession, dataDir, isOurs, log))
  app.once('will-quit', () => defaultSession.flushStorageData())
  const preload = join(bundle, '..', 'preload', 'preload.cjs')
  const browserHost = [join(bundle, 'host.js'), ...ownArguments(process.argv.slice(1))]
  const open = openWindows({ url, preload, dataDir, isKiosk, log }, why =>
    giveUpWindows(why, browserHost, log),
  )
  return open
}
