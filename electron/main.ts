import { join } from 'node:path'
import { app, dialog, Menu, protocol, session } from 'electron'
import { inSystemLanguage } from '#shared/languages/all'
import { version } from '../package.json'
import { type RunRecord, startFailure } from './data-folder'
import { openDocuments } from './desktop/documents'
import { guardPages } from './desktop/guard'
import { setMenu } from './desktop/menu'
import { isOfPage, PAGE_SCHEME, PAGE_URL, servePageFiles } from './desktop/page-origin'
import { drawPages } from './desktop/page-pdf'
import { handOutPorts } from './desktop/page-ports'
import { systemPrinters } from './desktop/printers'
import { systemSecrets } from './desktop/secrets'
import { answerStarter } from './desktop/starter'
import { keepUserDataIn } from './desktop/user-data'
import { openWindow, type WindowOptions } from './desktop/window'
import { answerTo, type Flags, parseFlags } from './hosting/flags'
import { type Launch, launch } from './hosting/launch'
import { forAudience, pageFiles } from './hosting/page-files'
import { restartStatus } from './installation'
import { noLog } from './logging'
import { servePages } from './router/serve'

const bundle = import.meta.dirname
let exitCode = 0
let ending = false
/** Ends what this process has started so far. */
let close = async () => {}
let forgetDocuments = () => {}
/** Only closing the last window may ask for confirmation. Other ways to quit, such as a system shutdown, do not. */
let lastWindowClosed = () => app.quit()

/** The desktop host: the application in Electron. */
async function run(flags: Flags): Promise<void> {
  const launched = await launch(flags, 'desktop', version, systemSecrets, systemPrinters)
  if (launched.outcome === 'running') return showRunning(flags, launched.record)
  close = launched.close
  return runOwned(flags, launched)
}

/** Runs the application in this process, which owns the data folder. */
async function runOwned(flags: Flags, launched: Launch): Promise<void> {
  const { dataDir } = flags
  const { log } = launched
  const files = await pageFiles(join(bundle, '..', 'renderer'))
  const terminal = launched.start(files)
  await app.whenReady()
  servePageFiles(flags.window ? forAudience(files) : files)
  guardPages(session.defaultSession, isOfPage, log)
  forgetDocuments = openDocuments(session.defaultSession, dataDir, isOfPage, log)
  handOutPorts(servePages(terminal, log), log)
  drawPages(log)
  const preload = join(bundle, '..', 'preload', 'preload.cjs')
  const open = openWindows({ url: PAGE_URL, preload, dataDir, isKiosk: flags.window, log })
  lastWindowClosed = () => {
    const next = terminal.afterLastWindow()
    if (next === 'end') app.quit()
    if (next === 'ask') open()
  }
  void terminal.endWanted.then(wish => {
    if (wish === 'restart') exitCode = restartStatus
    app.quit()
  })
  await terminal.ready
}

/** A browser host already runs the application, so this process only opens a window on it. */
async function showRunning({ dataDir, window: isKiosk }: Flags, { address, pid }: RunRecord): Promise<void> {
  if (address === undefined)
    throw new Error(`Process ${pid} is already using ${dataDir}: use its window, or close it.`)
  const { origin } = new URL(address)
  await app.whenReady()
  const isOurs = (url: string) => url.startsWith(`${origin}/`)
  guardPages(session.defaultSession, isOurs, noLog)
  forgetDocuments = openDocuments(session.defaultSession, dataDir, isOurs, noLog)
  openWindows({ url: address, dataDir, isKiosk, log: noLog })
}

/**
 * Opens the first window, and another whenever the menu or a second start asks for one.
 * @returns a function that opens another window
 */
function openWindows(options: WindowOptions): () => void {
  const open = () => void openWindow(options)
  const { dataDir, isKiosk } = options
  // The menu would let a visitor open the data folder.
  if (isKiosk) Menu.setApplicationMenu(null)
  else setMenu({ platform: process.platform, dataDir, openWindow: open, developing: !app.isPackaged })
  // A start with --window never opens a window of the staff's.
  app.on('second-instance', (_event, args = []) => args.includes('--window') === isKiosk && open())
  open()
  return open
}

function tell(error: unknown): void {
  exitCode = 1
  const sentence = error instanceof Error ? error.message : String(error)
  process.stderr.write(`${sentence}\n`)
  dialog.showErrorBox('TickETCD Box Office', inSystemLanguage(sentence))
}

function fail(error: unknown): void {
  // Shutting down makes unfinished work fail. The user need not see those errors.
  if (ending) return
  tell(error)
  app.quit()
}

// This call would take `--no-sandbox` back, without which Chromium does not run as root.
if (!app.commandLine.hasSwitch('no-sandbox')) app.enableSandbox()
answerStarter()
protocol.registerSchemesAsPrivileged([PAGE_SCHEME])
app.on('window-all-closed', () => lastWindowClosed())
// Close the terminal first, or Electron could exit in the middle of a sale.
app.once('will-quit', event => {
  event.preventDefault()
  ending = true
  forgetDocuments()
  close()
    .catch(tell)
    .finally(() => app.exit(exitCode))
})

function start(args: readonly string[]): void {
  const flags = parseFlags(args, 'ignored')
  keepUserDataIn(flags.dataDir)
  // If another instance has the lock, that instance opens a new window.
  if (!app.requestSingleInstanceLock()) app.quit()
  else run(flags).catch(error => fail(startFailure(flags.dataDir, error)))
}

try {
  const args = process.argv.slice(1)
  const answer = answerTo(args)
  if (answer === undefined) start(args)
  else process.stdout.write(`${answer}\n`, () => app.exit(0))
} catch (error) {
  fail(error)
}
