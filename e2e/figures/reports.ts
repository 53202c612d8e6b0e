import { execFile } from 'node:child_process'
import { loadavg } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Locator, Page } from '@playwright/test'
import { defaultNamespace, keyspace } from '../../electron/data/keyspace'
import { Running } from '../../electron/terminal/running'
import { startCluster, type TestCluster } from '../../electron/tools/testing/cluster'
import { launchBrowser, startBrowserTill } from '../drivers/browser-host'
import { temporaryDataDir } from '../drivers/till'
import { SignInPage } from '../pages/sign-in-page'
import type { Figure } from './figure'
import { quantile } from './statistics'

/** A screen has finished rendering when it has a heading, shows no spinner, and has not changed for this long. */
const quietMs = 600

/** Clicks the link, and returns the milliseconds until the frame that showed the screen's last change. */
async function timeUntilDrawn(link: Locator): Promise<number> {
  const page = link.page()
  const watched = await page.getByRole('main').evaluateHandle(watch)
  await link.click()
  await page.waitForFunction(
    ([{ main, times }, quiet]) =>
      times.drawn > Math.max(times.clicked, times.changed) &&
      performance.now() - times.drawn > quiet &&
      main.querySelector('h1') &&
      !main.querySelector('.animate-turn'),
    [watched, quietMs] as const,
    { polling: 100, timeout: 60_000 },
  )
  return watched.evaluate(({ times, changes }) => {
    changes.disconnect()
    return times.drawn - times.clicked
  })
}

/** Runs in the page. */
function watch(main: Element) {
  const times = { clicked: Number.POSITIVE_INFINITY, changed: 0, drawn: 0 }
  addEventListener('click', ({ timeStamp }) => Object.assign(times, { clicked: timeStamp }), {
    capture: true,
    once: true,
  })
  const changes = new MutationObserver(() => {
    times.changed = performance.now()
    // A timer set during a frame fires after that frame's layout and paint.
    requestAnimationFrame(() => setTimeout(() => Object.assign(times, { drawn: performance.now() })))
  })
  changes.observe(main, { subtree: true, childList: true, characterData: true })
  return { main, times, changes }
}

type Say = (line: string) => void

/** The till's clock is set to the last day of sales, so that the "today" and "ahead" views have a full set of data. */
const lastDay = '2025-12-31'
const patienceMs = 20 * 60_000

/** Fills a venue with five years of orders, and times every report view from click to render. */
export async function measureReports(orders: number, runs: number, say: Say): Promise<Figure[]> {
  await using cluster = await startCluster()
  const running = new Running()
  try {
    const { dataDir, remove } = await temporaryDataDir()
    running.atEnd(remove)
    say(`writing ${orders} orders`)
    await populate(cluster, orders, dataDir)
    const browser = running.add(await launchBrowser())
    const clockShiftMs = Date.parse(`${lastDay}T22:00Z`) - Date.now()
    const till = await startBrowserTill(browser, dataDir, { endpoints: [...cluster.endpoints], clockShiftMs })
    running.atEnd(till.stop)
    const page = await till.openWindow()
    page.setDefaultTimeout(patienceMs)
    await new SignInPage(page).signIn(await adminOf(cluster), 'populate')
    say('preparing the reports')
    await page.getByRole('navigation', { name: 'Screens' }).getByRole('link', { name: 'Reports' }).click()
    await page.getByText(/^As of/).waitFor()
    return await timeViews(page, runs, say)
  } finally {
    await running.close()
  }
}

/** A smaller venue has fewer events and customers too. */
async function populate({ endpoints }: TestCluster, orders: number, dataDir: string): Promise<void> {
  const scaled = (full: number, least: number) => Math.max(least, Math.round((full * orders) / 142_000))
  const flags = {
    events: scaled(1_500, 20),
    users: scaled(10_000, 1_000),
    purchases: orders,
    seed: 5,
    from: '2021-01-01',
    to: lastDay,
    endpoints: endpoints.join(),
    'data-dir': dataDir,
  }
  const cli = join(import.meta.dirname, '../../electron/tools/cli.ts')
  const args = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`)
  await promisify(execFile)(process.execPath, ['--import', 'tsx', cli, 'populate', ...args])
}

async function adminOf(cluster: TestCluster): Promise<string> {
  for await (const { kvs } of cluster.connection(defaultNamespace).pages(keyspace.user.prefix())) {
    const admin = kvs.find(kv => keyspace.user.read(kv).role === 'admin')
    if (admin) return admin.key.slice(keyspace.user.prefix().length)
  }
  throw new Error('The house has no admin.')
}

async function timeViews(page: Page, runs: number, say: Say): Promise<Figure[]> {
  const times = new Map<string, number[]>()
  const time = async (link: Locator) => {
    const view = String(await link.getAttribute('href')).replace(/.*\/reports\//, '')
    times.set(view, [...(times.get(view) ?? []), await timeUntilDrawn(link)])
    for (const alert of await page.getByRole('main').getByRole('alert').allTextContents())
      say(`${view} says: ${alert}`)
  }
  for (const search of ['', '?period=everything'])
    for (let run = 1; run <= runs; run++) {
      // The links preserve the selected period. Each round ends on the page where it started.
      await page.evaluate(address => location.assign(address), `#/reports/overview${search}`)
      await page.getByText(/^As of/).waitFor()
      const pages = await page
        .getByRole('navigation', { name: 'Reports', exact: true })
        .getByRole('link')
        .all()
      for (const link of [...pages.slice(1), ...pages.slice(0, 1)]) await time(link)
      say(`round ${run} of ${runs}${search && ', over everything'}: load ${loadavg()[0]?.toFixed(1)}`)
    }
  return [...times].map(([view, ms]) => ({
    what: `${view}: p50 (slowest ${Math.round(Math.max(...ms))} ms)`,
    goal: 300,
    seen: quantile(ms, 0.5),
    unit: 'ms',
  }))
}
