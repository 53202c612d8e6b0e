import { once } from 'node:events'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { type ElectronApplication, _electron as electron, expect, type Page } from '@playwright/test'
import { installedElectron } from '../../resources/start/runtime.mjs'
import { nodeOptionsFor, shiftClock, shiftOf } from './clock'
import { inMain } from './in-main'
import { flagsOf, type TillDriver, type TillDriverOptions, usualViewport } from './till'

const project = join(import.meta.dirname, '..', '..')

/** A till in Electron. */
export interface DesktopTill extends TillDriver {
  readonly app: ElectronApplication
}

/** The application of each window that a desktop till has opened. */
const apps = new WeakMap<Page, ElectronApplication>()

/** The Electron application that shows `page`; undefined in the browser host. */
export const desktopOf = (page: Page): ElectronApplication | undefined => apps.get(page)

/** Starts the built application on Electron's runtime. `openWindow` first gives the window that the start opens. */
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
    // Otherwise Playwright takes the sandbox away from every user.
    chromiumSandbox: true,
    env: { ...process.env, LANGUAGE: 'en_GB', ...options.env },
  })
  const main = app.process()
  const ended = once(main, 'exit')
  const context = app.context()
  let first: Page | undefined = await app.firstWindow()
  if (now !== undefined) await context.clock.setFixedTime(now)
  else if (shiftMs) await context.addInitScript(shiftClock, shiftMs)
  // A window without a page stays open, so that a spec can close its windows as it does in the browser host.
  if (!endsWithLastWindow) await inMain(app, ({ BaseWindow }) => void new BaseWindow({ show: false }))

  async function nextWindow(): Promise<Page> {
    const page = first
    first = undefined
    if (page) {
      await page.waitForURL(/^app:|^http:/)
      // It began to load before its clock was set.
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
      // All windows of one Electron share this store, and a new context of the browser has an empty one.
      if (last) await inMain(app, ({ session }) => session.defaultSession.clearStorageData())
      for (const page of context.pages()) await page.close()
    },
    async stop() {
      if (main.exitCode === null && main.signalCode === null) {
        // Playwright quits as a user does, and the till would ask first. The process may exit before it answers.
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
    // Where there is no virtual display, the windows must not take the focus from whoever runs the tests.
    "require('electron').app.on('browser-window-created', (_, window) => (window.show = window.showInactive))",
    "require('electron').app.dock?.hide()",
    `;(${shiftClock})(${shiftMs})`,
    // The processes that the till starts get the same clock.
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
