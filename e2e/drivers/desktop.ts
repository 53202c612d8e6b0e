import { once } from 'node:events'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { type ElectronApplication, _electron as electron, expect, type Page } from '@playwright/test'
import { installedElectron } from '../../resources/start/runtime.mjs'
import { nodeOptionsFor, shiftClock, shiftOf } from './clock'
import { inMain } from './in-main'
import { flagsOf, type TillDriver, type TillDriverOptions, usualViewport } from './till'

const project = join(import.meta.dirname, '..', '..')

/** A till running in Electron. */
export interface DesktopTill extends TillDriver {
  readonly app: ElectronApplication
}

/** Maps each window opened by a desktop till to its application. */
const apps = new WeakMap<Page, ElectronApplication>()

/** The Electron application that shows `page`; undefined in the browser host. */
export const desktopOf = (page: Page): ElectronApplication | undefined => apps.get(page)

/** Starts the built application in Electron. The first call to `openWindow` returns the window opened at start-up. */
export async function startDesktopTill(dataDir: string, options: TillDriverOptions): Promise<DesktopTill> {
  const runtime = installedElectron()
  if (!runtime) throw new Error("Electron's runtime is not installed: `npm test` fetches it")
  const { now, endsWithLastWindow = false, isAttended = false } = options
  const shiftMs = shiftOf(options)
  const app = await electron.launch({
    executablePath: runtime.command,
    args: [
      ...runtime.args,
      '--require',
      await firstScript(dataDir, shiftMs),
      project,
      ...flagsOf(dataDir, options),
    ],
    // Without this option, Playwright disables the sandbox for every user.
    chromiumSandbox: true,
    env: { ...process.env, LANGUAGE: 'en_GB', TICKETCD_DISCOVERY: 'off', ...options.env },
  })
  const main = app.process()
  const ended = once(main, 'exit')
  const context = app.context()
  let first: Page | undefined = await app.firstWindow()
  if (now !== undefined) await context.clock.setFixedTime(now)
  else if (shiftMs) await context.addInitScript(shiftClock, shiftMs)
  // Keep an empty window open, so that a spec can close all its windows as it does in the browser host.
  if (!endsWithLastWindow) await inMain(app, ({ BaseWindow }) => void new BaseWindow({ show: false }))

  async function nextWindow(): Promise<Page> {
    const page = first
    first = undefined
    if (page) {
      await page.waitForURL(/^app:|^http:/)
      // The page started loading before its clock was set.
      if (shiftMs) await page.reload()
      return page
    }
    const opened = app.waitForEvent('window')
    await inMain(
      app,
      ({ app }, argv) => void app.emit('second-instance', {}, argv),
      flagsOf(dataDir, options),
    )
    return opened
  }

  return {
    app,
    dataDir,
    endpoints: isAttended ? [] : await endpointsIn(dataDir),
    pid: main.pid ?? 0,
    async openWindow({ viewport = usualViewport } = {}) {
      const page = await nextWindow()
      apps.set(page, app)
      await page.setViewportSize(viewport)
      return page
    },
    async closeWindows() {
      const [last] = context.pages().slice(-1)
      // All windows in an Electron instance share this storage, whereas a new browser context starts empty.
      if (last) await inMain(app, ({ session }) => session.defaultSession.clearStorageData())
      for (const page of context.pages()) await page.close()
    },
    async stop() {
      if (main.exitCode === null && main.signalCode === null) {
        // Playwright quits as a user does, so without this event the till would prompt. The process may exit before
        // responding.
        await inMain(app, ({ powerMonitor }) => void powerMonitor.emit('shutdown')).catch(() => {})
        await app.close()
      }
      await ended
    },
    async kill() {
      main.kill('SIGKILL')
      await ended
    },
  }
}

/** Writes the script that Electron runs before the application. */
async function firstScript(dataDir: string, shiftMs: number): Promise<string> {
  const path = join(dataDir, 'before-the-application.cjs')
  const lines = [
    // Without a virtual display, the windows must not steal focus from the person running the tests.
    "require('electron').app.on('browser-window-created', (_, window) => (window.show = window.showInactive))",
    "require('electron').app.dock?.hide()",
    `;(${shiftClock})(${shiftMs})`,
    // The till's child processes get the same clock.
    `process.env.NODE_OPTIONS = ${JSON.stringify(nodeOptionsFor(shiftMs))}`,
  ]
  await mkdir(dataDir, { recursive: true })
  await writeFile(path, lines.join('\n'))
  return path
}

/** Reads the cluster's endpoints from the running application's data folder. */
async function endpointsIn(dataDir: string): Promise<string[]> {
  let endpoints: string[] = []
  await expect(async () => {
    const record = JSON.parse(await readFile(join(dataDir, 'run.json'), 'utf8')) as { endpoints?: string[] }
    endpoints = record.endpoints ?? []
    expect(endpoints.length).toBeGreaterThan(0)
  }).toPass({ timeout: 60_000, intervals: [50] })
  return endpoints
}
