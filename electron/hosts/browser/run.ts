import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { messageIn } from '#shared/languages/coded'
import { version } from '../../../package.json'
import { type PagePort, servePages } from '../../application/router/serve'
import type { App } from '../../application/startup'
import { forAudience, pageFiles } from '../../application/web/serving/page-files'
import { type RunRecord, startFailure } from '../../cluster/data-folder'
import { restartStatus } from '../../platform/installation'
import { platform } from '../../platform/os'
import { FlagFailure, type Flags, parseFlags, USAGE } from '../launch/flags'
import { type Launch, launch } from '../launch/launch'
import type { BrowserHost } from '.'
import { openAppWindow, type Showing } from './app-window'
import { startAtOwnAddress } from './own-address'
import { print, say, sayAddress, sayOnDesktop } from './say'

/** How long a page must be disconnected to count as closed. In a browser that we do not control, it might be reloading. */
const closedAfterMs = { ownBrowser: 500, otherBrowser: 5_000 }

const forever = (): Promise<never> => new Promise(() => {})

/** Opens a window, and resolves when the last window is closed and the application can exit. */
async function showUntilClosed(
  how: Showing,
  { address, pages }: BrowserHost,
  app: Pick<App, 'afterLastWindow'>,
  closing: AbortSignal,
): Promise<void> {
  for (let next: ReturnType<App['afterLastWindow']> = 'ask'; next !== 'end'; next = app.afterLastWindow()) {
    const before = pages.seen
    const window = next === 'ask' ? await openAppWindow(how, address, closing) : undefined
    if (typeof window === 'string') return sayAddress(window, address).then(forever)
    const hasFailed = await window?.ended
    if (hasFailed && pages.seen === before && !closing.aborted)
      return sayAddress('browserFailed', address).then(forever)
    // A browser that exits without showing a page has handed the window to another process.
    const wasOwn = window?.isOwn && pages.seen > before
    await pages.moreThan(before)
    await pages.gone(wasOwn ? closedAfterMs.ownBrowser : closedAfterMs.otherBrowser)
    if (closing.aborted) return
  }
}

/** The browser host, which runs the application on plain Node and shows its page in a local browser. @returns the exit status */
export async function runHost(args: readonly string[]): Promise<number> {
  try {
    if (args.includes('--version')) await print(version)
    else if (args.includes('--help')) await print(USAGE)
    else return await run(parseFlags(args))
    return 0
  } catch (error) {
    const sentence = error instanceof Error ? error.message : String(error)
    say(sentence)
    if (error instanceof FlagFailure) say(USAGE)
    else if (!args.includes('--headless')) await sayOnDesktop(messageIn(error))
    return error instanceof FlagFailure ? 2 : 1
  }
}

async function run(flags: Flags): Promise<number> {
  const launched = await launch(flags, 'browser', version)
  if (launched.outcome === 'owned') return runOwned(flags, launched)
  await showRunning(flags, launched.record)
  return 0
}

/**
 * The build puts this module into `out/main`, or into a folder of chunks below it. Under `npm run dev` it runs from
 * source, and uses the last build if there is one.
 */
function pageFolder(): string {
  const at = (folder: string) => join(import.meta.dirname, folder)
  const places = ['../renderer', '../../renderer', '../../../out/renderer', '../../../renderer']
  return places.map(at).find(existsSync) ?? at('../../renderer')
}

/** Runs the application in this process, which owns the data folder. */
async function runOwned(flags: Flags, launched: Launch): Promise<number> {
  const { log, folder } = launched
  try {
    const files = await pageFiles(pageFolder())
    // The server starts first, so that a browser can load the page while the cluster comes up.
    const host = await startAtOwnAddress(flags.dataDir, flags.port, {
      files: flags.window ? forAudience(files) : files,
      servePage: (port: PagePort) => servePage(port),
      log,
    })
    const signal = new Promise<void>(platform.session.onEnd)
    const app = launched.start(files)
    const servePage = servePages(app, log)
    const closing = new AbortController()
    try {
      await folder.publish({ address: host.address })
      const shown = flags.headless ? forever() : showUntilClosed(flags, host, app, closing.signal)
      const announced = app.endpoints.then(async endpoints => {
        if (flags.headless) await announce(host.address, endpoints)
      })
      const failed = Promise.all([announced, app.ready]).then(forever)
      return (await Promise.race([signal, shown, app.endWanted, failed])) === 'restart' ? restartStatus : 0
    } finally {
      await launched.sayEnding()
      closing.abort()
      await host.close()
    }
  } catch (error) {
    log.error(
      { 'event.action': 'host-failed', err: error },
      'the application is stopping because of a failure',
    )
    throw startFailure(flags.dataDir, error)
  } finally {
    await launched.close()
  }
}

/** Another process already runs the application, so this process only opens a window on it. */
async function showRunning(flags: Flags, running: RunRecord): Promise<void> {
  if (running.address === undefined)
    throw new Error(
      `The desktop application (process ${running.pid}) is already using ${flags.dataDir}. Switch to its window, or close it.`,
    )
  say(`TickETCD Box Office is already running (process ${running.pid}).`)
  if (flags.headless) return announce(running.address, running.endpoints ?? [])
  const window = await openAppWindow(flags, running.address)
  await (typeof window === 'string' ? sayAddress(window, running.address) : window.ended)
}

/** Prints the line that scripts wait for. */
function announce(url: string, endpoints: readonly string[]): Promise<void> {
  return print(JSON.stringify({ url, endpoints }))
}
