import { type Browser, test as base } from '@playwright/test'
import { launchLightBrowser, startBrowserTill } from './drivers/browser-host'
import { eveningShiftMs } from './drivers/clock'
import { startDesktopTill } from './drivers/desktop'
import { atHandSpeed } from './drivers/hand-speed'
import { signOffFor } from './drivers/sign-off'
import { type Till, type TillOptions, temporaryDataDir } from './drivers/till'
import { CounterPage } from './pages/counter-page'
import { SignInPage } from './pages/sign-in-page'

interface TestFixtures {
  /** Starts a further till; it ends with the test. */
  startTill(options: TillOptions): Promise<Till>
  /** A window of the worker's till with the demonstration's cashier signed in. */
  counter: CounterPage
  /** Closes the test's windows after it. A window whose till has ended would go on calling it for the rest of the run. */
  closedWindows: undefined
}

interface WorkerFixtures {
  engine: Browser | undefined
  launch(options: TillOptions): Promise<Till & { remove(): Promise<void> }>
  /** The nodes of `till`. A spec that needs more says `test.use({ nodes: 3 })`, and gets a worker of its own. */
  nodes: 1 | 3
  /** A till with the demonstration house on an embedded cluster of its own, shared by the specs of a worker. */
  till: Till
}

/** The worker's `till`, once a spec has asked for it. */
let shared: Till | undefined

export const test = base.extend<TestFixtures, WorkerFixtures>({
  engine: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the fixtures a function needs off this pattern.
    async ({}, use, { project }) => {
      const engine = project.metadata.host === 'browser' ? await launchLightBrowser() : undefined
      await use(engine)
      await engine?.close()
    },
    { scope: 'worker' },
  ],
  launch: [
    async ({ engine }, use) => {
      await use(async options => {
        const folder = options.dataDir
          ? { dataDir: options.dataDir, remove: async () => {} }
          : await temporaryDataDir()
        const inTheEvening = { clockShiftMs: eveningShiftMs, ...options }
        const till = engine
          ? await startBrowserTill(engine, folder.dataDir, inTheEvening)
          : await startDesktopTill(folder.dataDir, inTheEvening)
        const openWindow: Till['openWindow'] = async window => atHandSpeed(await till.openWindow(window))
        return { ...till, openWindow, remove: folder.remove }
      })
    },
    { scope: 'worker' },
  ],
  nodes: [1, { scope: 'worker', option: true }],
  till: [
    async ({ launch, nodes }, use) => {
      const till = await launch({ demo: true, nodes })
      const first = await till.openWindow()
      await new SignInPage(first).ready()
      await till.closeWindows()
      shared = till
      await use(till)
      await till.stop()
      await till.remove()
    },
    { scope: 'worker', timeout: 120_000 },
  ],
  startTill: async ({ launch }, use) => {
    const started: (Till & { remove(): Promise<void> })[] = []
    await use(async options => {
      const till = await launch(options)
      started.push(till)
      return till
    })
    for (const till of started.reverse()) {
      await till.stop()
      if (shared) await signOffFor(till, shared)
      await till.remove()
    }
  },
  counter: async ({ till }, use) => {
    const page = await till.openWindow()
    await new SignInPage(page).signInAs('cashier')
    await use(new CounterPage(page))
  },
  closedWindows: [
    async ({ engine }, use) => {
      await use(undefined)
      await shared?.closeWindows()
      for (const context of engine?.contexts() ?? []) await context.close()
    },
    { auto: true },
  ],
})

export { expect } from '@playwright/test'
