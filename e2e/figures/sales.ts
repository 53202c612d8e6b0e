import type { Locator, Page } from '@playwright/test'
import { type Interactions, interactionsOf, watchInteractions } from '../../electron/tools/bench/interactions'
import { launchBrowser, startBrowserTill } from '../drivers/browser-host'
import { temporaryDataDir } from '../drivers/till'
import { type CounterPage, openCounter } from '../pages/counter-page'
import { SignInPage } from '../pages/sign-in-page'
import type { Figure } from './figure'
import { type Footprint, footprintOf } from './footprint'
import { quantile } from './statistics'

/** How many sales it takes for the page to load everything, and for the browser to compile the page's hot code. */
const [loaded, compiled] = [50, 200]
/** The gap between key presses for a cashier in a hurry, in milliseconds. */
const betweenKeysMs = 20
/** If Enter follows F9 sooner than this, the till treats it as accidental. */
const chargeMs = 750
/** No demo event has more rows than this. */
const mostRows = 200
/** These events each have at least 500 standing places left. Today's events are avoided, as their sales may close mid-run. */
const standing = ['The Big Céilí', 'Glasshouse Riot', 'Amara Diallo & the Slow Trains']
const seated = ['The Salt Road', 'Ferry', 'Sibelius Five']
/** One round of sales. The next event is opened after each round. */
const round: readonly SaleScript[] = [
  ...Array<SaleScript>(6).fill(forCash),
  withFifty,
  byCard,
  ...Array<SaleScript>(2).fill(onTheMap),
]

type SaleScript = (counter: CounterPage) => Promise<void>

/**
 * Makes `sales` sales with real keys and clicks, in a real browser, at a till with its own cluster. Measures how fast
 * the screen responds to each input, and how much the page's memory grows.
 */
export async function measureSales(sales: number, say: (line: string) => void): Promise<Figure[]> {
  const browser = await launchBrowser()
  const folder = await temporaryDataDir()
  const till = await startBrowserTill(browser, folder.dataDir, { demo: true })
  try {
    const first = await till.openWindow()
    await new SignInPage(first).ready()
    await first.context().close()
    const counter = await openCounter(till)
    await watchInteractions(counter.page)
    const from = performance.now()
    const footprints = new Map<number, Footprint>()
    for (let n = 1; n <= sales; n++) {
      await sellOne(counter, n - 1)
      if (n % 100 === 0) say(`${n} sales, ${((performance.now() - from) / n).toFixed(0)} ms each`)
      if (n === loaded || n === compiled || n === sales) footprints.set(n, await footprintOf(counter.page))
    }
    return table(sales, await interactionsOf(counter.page), footprints)
  } finally {
    await till.stop()
    await folder.remove()
    await browser.close()
  }
}

async function sellOne(counter: CounterPage, n: number) {
  const [turn, place] = [Math.floor(n / round.length), n % round.length]
  const sell = round[place] ?? forCash
  const isMap = sell === onTheMap
  const events = isMap ? seated : standing
  if (place === 0 || (isMap && round[place - 1] !== onTheMap))
    await open(counter, events[turn % events.length] ?? '')
  const before = await lastNumber(counter)
  await sell(counter)
  await nextSale(counter.page, before).catch(async (cause: unknown) => {
    throw new Error(`Sale ${n + 1} was not made. The counter says: ${await counter.page.innerText('body')}`, {
      cause,
    })
  })
}

/** Searches for the event as a cashier does, because not all of the list is visible. */
export async function open(counter: CounterPage, event: string) {
  await counter.search(event)
  await counter.openEvent(event)
  await counter.search('')
  await counter.page.keyboard.press('Escape')
}

/** The order number shown in the last-sale strip. */
export const lastNumber = async ({ lastSale }: CounterPage) =>
  /T\d\d-\d{6}/.exec((await lastSale.allTextContents())[0] ?? '')?.[0]

/** Waits until the last-sale strip shows a new sale. */
export async function nextSale(page: Page, before: string | undefined) {
  await page.waitForFunction(known => {
    const text = document.querySelector('[role="status"][aria-label="Last sale"]')?.textContent ?? ''
    const [now] = /T\d\d-\d{6}/.exec(text) ?? []
    return now !== undefined && now !== known
  }, before)
}

async function keys({ page }: CounterPage, ...pressed: string[]) {
  for (const key of pressed) {
    await page.keyboard.press(key, { delay: betweenKeysMs / 3 })
    await page.waitForTimeout(betweenKeysMs)
  }
}

export async function forCash(counter: CounterPage) {
  await keys(counter, 'F1', 'F1', 'Enter')
}

async function withFifty(counter: CounterPage) {
  await keys(counter, 'F1', 'F2', '5', '0', 'Enter')
}

async function byCard(counter: CounterPage) {
  await keys(counter, 'F1', 'F9')
  await counter.page.getByRole('status', { name: /into the card terminal$/ }).waitFor()
  await counter.page.waitForTimeout(chargeMs)
  await keys(counter, 'Enter')
}

/** Sells an available seat in the focused row, or in the next row that has one. */
async function onTheMap(counter: CounterPage) {
  const { page } = counter
  const [sections, rows] = [page.getByLabel('Go to section'), page.getByLabel('Go to row')]
  for (let tries = 0; tries < mostRows; tries++) {
    const [seat] = await counter.freeSeats()
    if (seat !== undefined) {
      await counter.clickSeat(String(seat))
      await counter.basket.getByText(/^Row [A-Z]+, seat \d+$/).waitFor()
      return keys(counter, 'Enter')
    }
    const isMoved = await toNext(rows, false)
    if (!isMoved) await toNext(sections, true)
  }
  throw new Error('no free seat is left in this house')
}

/** Chooses the next option. @returns false at the end of the list, unless `beginsAnew` wraps around */
async function toNext(select: Locator, beginsAnew: boolean): Promise<boolean> {
  const { chosen, count } = await select.evaluate((element: HTMLSelectElement) => {
    element.blur()
    return { chosen: element.selectedIndex, count: element.options.length }
  })
  if (chosen + 1 === count && !beginsAnew) return false
  await select.selectOption({ index: (chosen + 1) % count })
  return true
}

function table(sales: number, seen: Interactions, footprints: ReadonlyMap<number, Footprint>): Figure[] {
  const plain = (what: string, value: number, unit = ''): Figure => ({
    what,
    goal: Number.NaN,
    seen: value,
    unit,
  })
  const [first, warm, last] = [loaded, compiled, sales].map(n => footprints.get(n))
  const grown = (of: (own: Footprint) => number, from: Footprint | undefined) =>
    from && last ? (of(last) / of(from) - 1) * 100 : Number.NaN
  const whole = ({ heapBytes }: Footprint) => heapBytes
  const data = ({ heapBytes, codeBytes }: Footprint) => heapBytes - codeBytes
  const kept = `after ${sales} sales, collected, beyond those`
  return [
    { what: `INP over ${sales} sales (${seen.count} interactions)`, goal: 200, seen: seen.inpMs, unit: 'ms' },
    plain('… the longest of them', Math.max(...seen.slowMs, 0), 'ms'),
    plain('… the longest of 95 in 100 of those told (16 ms and more)', quantile(seen.slowMs, 0.95), 'ms'),
    { what: `heap ${kept} after ${loaded}`, goal: 10, seen: grown(whole, first), unit: '%' },
    plain(`… beyond those after ${compiled}`, grown(whole, warm), '%'),
    {
      what: `heap without compiled code ${kept} after ${loaded}`,
      goal: 10,
      unit: '%',
      seen: grown(data, first),
    },
    ...[...footprints].flatMap(([n, { heapBytes, codeBytes, nodes, listeners }]) => [
      plain(`heap after ${n} sales`, heapBytes / 2 ** 20, 'MiB'),
      plain('… of it compiled code', codeBytes / 2 ** 20, 'MiB'),
      plain('… nodes of the document', nodes),
      plain('… listeners', listeners),
    ]),
  ]
}
