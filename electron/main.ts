import { join } from 'node:path'
import { app, protocol, session } from 'electron'
import { version } from '../package.json'
import { servePages } from './application/router/serve'
import { forAudience, pageFiles } from './application/web/serving/page-files'
import { type RunRecord, startFailure } from './cluster/data-folder'
import { openDocuments } from './hosts/desktop/documents'
import { atEnd, beforeEnd, end, endInOrder, fail, isEnding, onUsersQuit } from './hosts/desktop/ending'
import { guardPages } from './hosts/desktop/guard'
import { afterLastWindow, askInLastWindow, closeWindows, quitByClosing } from './hosts/desktop/last-window'
import { giveUpWindows } from './hosts/desktop/no-window'
import { keepChromiumOffline } from './hosts/desktop/offline'
import { isOnlyInstance } from './hosts/desktop/only-instance'
import { isOfPage, PAGE_SCHEME, PAGE_URL, servePageFiles } from './hosts/desktop/page-origin'
import { handOutPorts } from './hosts/desktop/page-ports'
import { printPages } from './hosts/desktop/page-printing'
import { offerPathPicker } from './hosts/desktop/path-picker'
import { systemPrinters } from './hosts/desktop/printers'
import { keepKeyringEntry, systemSecrets } from './hosts/desktop/secrets'
import { answerStarter } from './hosts/desktop/starter'
import { keepUserDataIn } from './hosts/desktop/user-data'
import { followUsersChoice } from './hosts/desktop/users-choice'
import { openWindows } from './hosts/desktop/windows'
import { answerTo, type Flags, ownArguments, parseFlags } from './hosts/launch/flags'
import { type Launch, launch } from './hosts/launch/launch'
import { preferOwnEtcd, restartStatus } from './platform/installation'
import { noLog } from './platform/logging'
import type { Log } from './platform/logging/log'

const bundle = import.meta.dirname
const args = process.argv.slice(1)
let lastWindowClosed: () => unknown = end

/** The desktop host: the application in Electron. */
async function run(flags: Flags): Promise<void> {
  if (!(await isOnlyInstance(flags))) return end()
  const launched = await launch(flags, 'desktop', version, systemSecrets, systemPrinters)
  return launched.outcome === 'owned' ? runOwned(flags, launched) : showRunning(flags, launched.record)
}

/** Runs the application in this process, which owns the data folder. */
async function runOwned(flags: Flags, launched: Launch): Promise<void> {
  const { log } = launched
  atEnd(launched.close)
  // From here on, a new launch waits for this run to end instead of asking it for a window.
  beforeEnd(() => launched.sayEnding().then(() => app.releaseSingleInstanceLock()))
  const files = await pageFiles(join(bundle, '..', 'renderer'))
  const terminal = launched.start(files)
  await app.whenReady()
  servePageFiles(flags.window ? forAudience(files) : files)
  handOutPorts(servePages(terminal, log), log)
  if (!flags.window) {
    askInLastWindow(terminal)
    offerPathPicker()
  }
  const open = showPage(PAGE_URL, isOfPage, flags, log)
  lastWindowClosed = () => afterLastWindow(terminal, flags.window, open)
  onUsersQuit(() => quitByClosing(terminal, flags.window, open))
  void terminal.endWanted.then(request => end(request === 'restart' ? restartStatus : 0))
  await terminal.ready
}

/** A browser host already runs the application, so this process only opens a window on it. */
async function showRunning(flags: Flags, { address, pid }: RunRecord): Promise<void> {
  if (address === undefined)
    throw new Error(`Process ${pid} is already using ${flags.dataDir}. Switch to its window, or close it.`)
  const { origin } = new URL(address)
  await app.whenReady()
  showPage(address, url => url.startsWith(`${origin}/`), flags, noLog)
  onUsersQuit(closeWindows)
}

/**
 * Opens the first window and handles the page's links, printing and downloads.
 * @returns a function that opens another window
 */
function showPage(url: string, isOurs: (url: string) => boolean, flags: Flags, log: Log): () => void {
  const { dataDir, window: isKiosk } = flags
  const { defaultSession } = session
  guardPages(defaultSession, isOurs, link => isKiosk || open(url + new URL(link).hash), log)
  printPages(isOurs, log)
  followUsersChoice()
  atEnd(openDocuments(defaultSession, dataDir, isOurs, log))
  app.once('will-quit', () => defaultSession.flushStorageData())
  const preload = join(bundle, '..', 'preload', 'preload.cjs')
  const browserHost = [join(bundle, 'host.js'), ...ownArguments(args)]
  const open = openWindows({ url, preload, dataDir, isKiosk, log }, why =>
    giveUpWindows(why, browserHost, log),
  )
  return open
}

// This call would override `--no-sandbox`, which Chromium needs to run as root.
if (!app.commandLine.hasSwitch('no-sandbox')) app.enableSandbox()
answerStarter()
preferOwnEtcd(bundle)
keepChromiumOffline()
keepKeyringEntry()
endInOrder()
protocol.registerSchemesAsPrivileged([PAGE_SCHEME])
app.on('window-all-closed', () => isEnding() || lastWindowClosed())

try {
  const answer = answerTo(args)
  if (answer === undefined) {
    const flags = parseFlags(args, 'ignored')
    keepUserDataIn(flags.dataDir)
    run(flags).catch(error => fail(startFailure(flags.dataDir, error)))
  } else process.stdout.write(`${answer}\n`, () => app.exit(0))
} catch (error) {
  fail(error)
}
