import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { countOf } from '../../electron/tools/bench/flags'
import type { Figure, Run, Setting } from '../../electron/tools/bench/harness'
import { startCluster } from '../../electron/tools/testing/cluster'
import { launchBrowser, startBrowserTill } from '../drivers/browser-host'
import { adminOf, lastDay, populate } from '../drivers/past-years'
import { temporaryDataDir } from '../drivers/till'
import { SignInPage } from '../pages/sign-in-page'

/** A screen has finished rendering when it has a heading, shows no spinner, and has not changed for this long. */
const quietMs = 600

/** The milliseconds from the click or choice that `open` makes to the frame that showed the screen's last change. */
async function timeUntilDrawn(page: Page, open: () => Promise<unknown>): Promise<number> {
  const watched = await page.getByRole('main').evaluateHandle(watch)
  await open()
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

/** Runs in the page. It must not define a named function, because tsx wraps those in a helper that the page lacks. */
function watch(main: Element) {
  const times = { clicked: Number.POSITIVE_INFINITY, changed: 0, drawn: 0 }
  for (const type of ['click', 'input'])
    addEventListener(
      type,
      ({ timeStamp }) => Object.assign(times, { clicked: Math.min(times.clicked, timeStamp) }),
      { capture: true, once: true },
    )
  const changes = new MutationObserver(() => {
    times.changed = performance.now()
    // A timer set during a frame fires after that frame's layout and paint.
    requestAnimationFrame(() => setTimeout(() => Object.assign(times, { drawn: performance.now() })))
  })
  changes.observe(main, { subtree: true, childList: true, characterData: true })
  return { main, times, changes }
}

const patienceMs = 20 * 60_000

/** Fills a venue with five years of orders, and times every report view from click to render. */
export async function prepareReports({ checkout, values, running, say }: Setting): Promise<Run> {
  const orders = countOf(values, 'orders', 142_000)
  const cluster = await startCluster()
  running.atEnd(async () => cluster[Symbol.asyncDispose]())
  const { dataDir, remove } = await temporaryDataDir()
  running.atEnd(remove)
  say(`writing ${orders} orders`)
  await populate(checkout, cluster, orders, dataDir)
  const till = await startBrowserTill(running.add(await launchBrowser()), dataDir, {
    endpoints: [...cluster.endpoints],
    // On the last day of sales, the "today" and "ahead" views have a full set of data.
    clockShiftMs: Date.parse(`${lastDay}T22:00Z`) - Date.now(),
    hostScript: join(checkout, 'out', 'main', 'host.js'),
  })
  running.atEnd(till.stop)
  const page = await till.openWindow()
  page.setDefaultTimeout(patienceMs)
  await new SignInPage(page).signIn(await adminOf(cluster), 'populate')
  say('preparing the reports')
  await page.getByRole('navigation', { name: 'Screens' }).getByRole('link', { name: 'Reports' }).click()
  await page.getByText(/^As of/).waitFor()
  return () => timeViews(page, say)
}

async function timeViews(page: Page, say: Setting['say']): Promise<Figure[]> {
  const figures: Figure[] = []
  const linksOf = (name: string) =>
    page.getByRole('navigation', { name, exact: true }).getByRole('link').all()
  const choice = page.getByRole('main').getByRole('combobox', { name: /^(Group by|Show)$/ })
  const time = async (open: () => Promise<unknown>) => {
    const seen = await timeUntilDrawn(page, open)
    const view = page.url().replace(/.*\/reports\//, '')
    // A view that opens unfiltered has the same address in both rounds.
    if (!figures.some(({ what }) => what === view)) figures.push({ what: view, seen, unit: 'ms' })
    for (const alert of await page.getByRole('main').getByRole('alert').allTextContents())
      say(`${view} says: ${alert}`)
  }
  for (const search of ['', '?period=everything']) {
    // The links preserve the selected period. Each round ends on the page where it started.
    await page.evaluate(address => location.assign(address), `#/reports/overview${search}`)
    await page.getByText(/^As of/).waitFor()
    const pages = await linksOf('Reports')
    for (const link of [...pages.slice(1), ...pages.slice(0, 1)]) {
      await time(() => link.click())
      for (const label of (await choice.locator('option').allTextContents()).slice(1))
        await time(() => choice.selectOption({ label }))
      // Release 0.11.0 has links instead of that list.
      for (const view of (await linksOf('Views')).slice(1)) await time(() => view.click())
    }
  }
  return [
    ...figures,
    { what: 'the slowest view', seen: Math.max(...figures.map(({ seen }) => seen)), unit: 'ms' },
  ]
}
