import { type Browser, test as base } from '@playwright/test'
import { soaking } from '../electron/tools/testing/seed'
import { startVirtualDisplay } from '../resources/start/display.mjs'
import { launchLightBrowser, startBrowserTill } from './drivers/browser-host'
import { eveningShiftMs } from './drivers/clock'
import { startDesktopTill } from './drivers/desktop'
import { type FilledFolder, filledFolder } from './drivers/filled-folder'
import { atHandSpeed } from './drivers/hand-speed'
import { signOffFor } from './drivers/sign-off'
import { type DataDir, type TillDriver, type TillDriverOptions, temporaryDataDir } from './drivers/till'
import { type CounterPage, openCounter } from './pages/counter-page'
import { SignInPage } from './pages/sign-in-page'

export interface TestFixtures {
  /** Starts an extra till, which stops when the test ends. */
  startTill(options: TillDriverOptions): Promise<TillDriver>
  /** A window of the worker's till with the demo's cashier signed in. */
  counter: CounterPage
  /** Closes the test's windows afterwards. A window whose till has stopped would keep calling it for the rest of the run. */
  closedWindows: undefined
}

export interface WorkerFixtures {
  /** The browser that shows the browser host's pages; undefined on the desktop. */
  engine: Browser | undefined
  /** Starts a till in the project's host. The caller must stop it. */
  launch(options: TillDriverOptions & { dataDir: string }): Promise<TillDriver>
  /** The number of nodes for `till`. A spec that needs more calls `test.use({ nodes: 3 })` and gets its own worker. */
  nodes: 1 | 3
  /** A till with the demo venue on its own embedded cluster, shared by all specs in a worker. */
  till: TillDriver
  /** The demo venue on one node, for specs that need their own venue. */
  demoFolder: FilledFolder
}

/** The worker's `till`, set when a spec first asks for it. */
let shared: TillDriver | undefined

export const test = base.extend<TestFixtures, WorkerFixtures>({
  engine: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the fixtures a function needs off this pattern.
    async ({}, use, { project }) => {
      const isBrowser = project.metadata.host === 'browser'
      const engine = isBrowser ? await launchLightBrowser() : undefined
      // Each worker has its own display, and therefore its own focus and clipboard.
      const display = isBrowser ? undefined : await startVirtualDisplay()
      Object.assign(process.env, display?.env)
      await use(engine)
      await engine?.close()
      display?.stop()
    },
    { scope: 'worker' },
  ],
  launch: [
    async ({ engine }, use) => {
      await use(async options => {
        const inTheEvening = { clockShiftMs: eveningShiftMs, ...options }
        const till = engine
          ? await startBrowserTill(engine, options.dataDir, inTheEvening)
          : await startDesktopTill(options.dataDir, inTheEvening)
        return {
          ...till,
          async openWindow(window) {
            const page = await till.openWindow(window)
            // Without a GPU, the CPU has to draw every frame of a transition.
            if (!soaking) await page.emulateMedia({ reducedMotion: 'reduce' })
            return atHandSpeed(page)
          },
        }
      })
    },
    { scope: 'worker' },
  ],
  nodes: [1, { scope: 'worker', option: true }],
  till: [
    async ({ launch, nodes }, use) => {
      const { dataDir, remove } = await temporaryDataDir()
      const till = await filled(await launch({ dataDir, demo: true, nodes }))
      shared = till
      await use(till)
      await till.stop()
      await remove()
    },
    { scope: 'worker', timeout: 180_000 },
  ],
  demoFolder: [
    async ({ launch }, use) => {
      const folder = filledFolder(async dataDir => {
        const till = await filled(await launch({ dataDir, demo: true, nodes: 1 }))
        await till.stop()
      })
      await use(folder)
      await folder.remove()
    },
    { scope: 'worker' },
  ],
  startTill: async ({ launch, demoFolder }, use) => {
    const started: { till: TillDriver; folder: DataDir }[] = []
    await use(async options => {
      const folder = await folderFor(options, demoFolder)
      const till = await launch({ ...options, dataDir: folder.dataDir })
      started.push({ till, folder })
      return till
    })
    for (const { till, folder } of started.reverse()) {
      await till.stop()
      if (shared) await signOffFor(till, shared)
      await folder.remove()
    }
  },
  counter: async ({ till }, use) => use(await openCounter(till)),
  closedWindows: [
    async ({ engine }, use) => {
      await use(undefined)
      await shared?.closeWindows()
      for (const context of engine?.contexts() ?? []) await context.close()
    },
    { auto: true },
  ],
})

/** Waits until a new till is ready for sign-in. */
async function filled(till: TillDriver): Promise<TillDriver> {
  await new SignInPage(await till.openWindow()).ready()
  await till.closeWindows()
  return till
}

async function folderFor(options: TillDriverOptions, demoFolder: FilledFolder): Promise<DataDir> {
  const { dataDir, demo, nodes, endpoints, now } = options
  if (dataDir) return { dataDir, remove: async () => {} }
  const isUsualDemo = demo && nodes === 1 && !endpoints && now === undefined
  return (isUsualDemo && (await demoFolder.lend())) || temporaryDataDir()
}

export { expect } from '@playwright/test'
