import { join } from 'node:path'
import type { Browser, Page } from '@playwright/test'
import { build } from 'vite'
import type { Inventory, InventoryChange } from '#shared/events/contract'
import type { Section } from '#shared/halls/venue'
import type { MapParts } from '../../renderer/testing/map-parts'
import { launchBrowser } from '../drivers/browser-host'
import { arenaVenue } from './arena'
import type { Figure } from './figure'
import { collectedHeap } from './footprint'
import { type RecordedTerminal, startRecordedTerminal } from './recorded-terminal'
import { logLogSlope, quantile } from './statistics'
import { bursts, scriptByFrame, type Trace, traced } from './trace'

const sizes = [5_000, 20_000, 50_000, 100_000]
const manySeats = 50_000
/** The gap between single changes: long enough for the page to become idle. */
const apartMs = 60
const singleChanges = 200
/** Unmeasured warm-up changes that let the browser compile its hot code, as it would on a till that runs all day. */
const warmUp = 60
const clicks = 25

/** Measures the built page's seating plan in a real browser, using a recorded venue instead of a cluster. */
export async function measureMap(say: (line: string) => void): Promise<Figure[]> {
  const browser = await launchBrowser()
  try {
    const parts = await partsBySize(browser, sizes)
    say('the parts by themselves are measured')
    const bySize: Awaited<ReturnType<typeof measureSize>>[] = []
    for (const seats of sizes) {
      bySize.push(await measureSize(browser, seats, seats === manySeats, say))
    }
    const bytes = await bytesASeat(browser)
    const many = bySize.find(result => result.seats === manySeats)
    const manyParts = parts.find(part => part.seats === manySeats)
    const slope = (costs: readonly { seats: number; cost: number }[]) =>
      logLogSlope(costs.map(({ seats, cost }) => ({ size: seats, cost })))
    const ms = (what: string, goal: number, seen = Number.NaN): Figure => ({ what, goal, seen, unit: 'ms' })
    return [
      ms('panning and zooming: script a frame, p95', 4, many?.motion?.p95Ms),
      ms('… p50', 4, many?.motion?.p50Ms),
      ms('one seat’s change: script until it is drawn, p50', 1, many?.changeMs),
      ms('… p95', Number.NaN, many?.changeP95Ms),
      ms('… with the figures and the list around the map, a change', Number.NaN, many?.changeMeanMs),
      ms('1,000 changes a second: longest task', 50, many?.longestTaskMs),
      ms('click to the seat in the basket on the screen, p95', 100, many?.answerMs),
      ms('hit test', 0.2, manyParts?.hitMs),
      ms('from the connection to a house that sells', 1_000, many?.sellableMs),
      { what: 'in the page, a seat', goal: 64, seen: bytes, unit: 'bytes' },
      {
        what: 'slope of a click',
        goal: 0.1,
        seen: slope(bySize.map(({ seats, clickMs }) => ({ seats, cost: clickMs }))),
        unit: '',
      },
      {
        what: 'slope of a change',
        goal: 0.1,
        seen: slope(bySize.map(({ seats, changeMs }) => ({ seats, cost: changeMs }))),
        unit: '',
      },
      {
        what: 'slope of the hit test',
        goal: 0.1,
        seen: slope(parts.map(({ seats, hitMs }) => ({ seats, cost: hitMs }))),
        unit: '',
      },
      ...bySize.flatMap(({ seats, clickMs, changeMs, sellableMs }) => [
        ms(`${seats} seats: click`, Number.NaN, clickMs),
        ms(`${seats} seats: change`, Number.NaN, changeMs),
        ms(`${seats} seats: from the connection to a house that sells`, Number.NaN, sellableMs),
      ]),
      ...parts.flatMap(({ seats, hitMs, updateMs }) => [
        ms(`${seats} seats: hit test by itself`, Number.NaN, hitMs),
        ms(`${seats} seats: change of the store and the board by themselves`, Number.NaN, updateMs),
      ]),
    ]
  } finally {
    await browser.close()
  }
}

/** Runs the map modules on their own in a browser page, one venue at a time. */
async function partsBySize(browser: Browser, ofSizes: readonly number[]) {
  const built = await build({
    configFile: false,
    logLevel: 'silent',
    build: {
      write: false,
      minify: true,
      target: 'chrome130',
      lib: {
        entry: join(import.meta.dirname, '..', '..', 'renderer', 'testing', 'map-parts.ts'),
        formats: ['iife'],
        name: 'parts',
      },
    },
  })
  const [bundle] = Array.isArray(built) ? built : [built]
  const code = bundle && 'output' in bundle ? bundle.output[0].code : ''
  const context = await browser.newContext()
  const page = await context.newPage()
  await page.addScriptTag({ content: code })
  const measured: (MapParts & { seats: number })[] = []
  for (const seats of ofSizes) {
    const parts = await page.evaluate(
      inventory =>
        (window as unknown as { measureParts(inventory: Inventory): MapParts }).measureParts(inventory),
      arenaVenue(seats),
    )
    measured.push({ seats, ...parts })
  }
  await context.close()
  return measured
}

async function measureSize(browser: Browser, seats: number, inFull: boolean, say: (line: string) => void) {
  const inventory = arenaVenue(seats)
  await using terminal = await startRecordedTerminal(inventory)
  const { page, sellableMs } = await openPage(browser, terminal)
  await goToFreeRow(page, inventory)
  say(`${seats} seats: on the screen after ${sellableMs.toFixed(0)} ms`)
  const changes = await tracedChanges(browser, page, terminal, inventory)
  const clicked = await tracedClicks(browser, page)
  const answers = await page.evaluate(() => (window as unknown as { answers: number[] }).answers)
  const more = inFull
    ? {
        motion: await tracedMotion(browser, page),
        longestTaskMs: await flooded(browser, page, terminal, inventory),
      }
    : {}
  await page.context().close()
  return {
    seats,
    sellableMs,
    ...more,
    changeMs: quantile(changes.each, 0.5),
    changeP95Ms: quantile(changes.each, 0.95),
    changeMeanMs: changes.meanMs,
    clickMs: quantile(clicked, 0.5),
    answerMs: quantile(answers, 0.95),
  }
}

/** Opens the venue. Timing starts when the page's socket opens, and ends when the seats are drawn and selectable. */
async function openPage(browser: Browser, terminal: RecordedTerminal) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 720 } })
  const page = await context.newPage()
  // The TypeScript runner wraps named functions in a `__name` helper, which the page does not have.
  await page.addInitScript('globalThis.__name = named => named')
  await page.addInitScript(() => {
    sessionStorage.setItem('ticketcd.session', 'recorded')
    const Plain = window.WebSocket
    window.WebSocket = class extends Plain {
      constructor(...given: ConstructorParameters<typeof Plain>) {
        super(...given)
        this.addEventListener('open', () => performance.mark('connected'))
      }
    }
    const look = () => {
      const canvas = [...document.querySelectorAll('canvas')].some(
        canvas => canvas.style.visibility === 'visible',
      )
      if (canvas && document.querySelector('[role="option"][id^="seat-"]')) performance.mark('sellable')
      else requestAnimationFrame(look)
    }
    requestAnimationFrame(look)
    // Measures from the pointer press to the frame that shows the seat in the basket.
    const answers: number[] = []
    let pressedAt: number | undefined
    Object.assign(window, { answers })
    window.addEventListener('pointerdown', ({ timeStamp }) => (pressedAt = timeStamp), { capture: true })
    new MutationObserver(changes => {
      const isOurs = changes.some(({ target }) => (target as Element).ariaSelected === 'true')
      if (!isOurs || pressedAt === undefined) return
      const from = pressedAt
      pressedAt = undefined
      requestAnimationFrame(() => answers.push(performance.now() - from))
    }).observe(document, { subtree: true, attributeFilter: ['aria-selected'] })
  })
  await page.goto(terminal.address)
  await page.waitForFunction(() => performance.getEntriesByName('sellable').length > 0)
  const sellableMs = await page.evaluate(() => {
    const [connected] = performance.getEntriesByName('connected')
    const [sellable] = performance.getEntriesByName('sellable')
    return connected && sellable ? sellable.startTime - connected.startTime : Number.NaN
  })
  await rest(page)
  return { page, sellableMs }
}

/** Scrolls to the row with the most available seats, and zooms in far enough to click them. */
async function goToFreeRow(page: Page, inventory: Inventory): Promise<void> {
  const rows = inventory.areas.flatMap(({ sectionJson = '', states }) => {
    const section = JSON.parse(sectionJson) as Section
    return section.rows.map(({ label, seats }) => ({
      section: section.name,
      row: label,
      free: seats.filter(({ slot }) => states[slot] === '.').length,
    }))
  })
  const [best] = rows.sort((a, b) => b.free - a.free)
  await page.getByLabel('Go to section').selectOption({ label: best?.section ?? '' })
  await page.getByLabel('Go to row').selectOption({ label: best?.row ?? '' })
  await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur())
  await page.keyboard.press('*')
  await rest(page)
}

/** Measures the script time of single changes, alternating between visible and off-screen seats. */
async function tracedChanges(browser: Browser, page: Page, terminal: RecordedTerminal, inventory: Inventory) {
  const play = async (count: number) => {
    for (let n = 0; n < count; n++) {
      terminal.play(changeOf(inventory, n))
      await page.waitForTimeout(apartMs)
    }
  }
  await play(warmUp)
  const { script, messages } = await traced(browser, page, () => play(singleChanges), 'script')
  const total = script.reduce((sum, { ms }) => sum + ms, 0)
  // A change starts when its message arrives. The totals and the list are updated later, in separate bursts.
  const quietMs = apartMs / 4
  const begins = (start: number) => messages.some(at => start >= at && start - at < quietMs)
  const each = bursts(script, quietMs).flatMap(({ start, ms }) => (begins(start) ? [ms] : []))
  return { each, meanMs: total / singleChanges }
}

/** Measures the script time of clicks on visible seats, from the press to its result on the screen. */
async function tracedClicks(browser: Browser, page: Page) {
  const places = await page.locator('[role="option"][id^="seat-"]').evaluateAll(options =>
    options
      .filter(option => option.getAttribute('aria-disabled') === 'false')
      .map(option => option.getBoundingClientRect())
      .map(box => ({ x: box.x + box.width / 2, y: box.y + box.height / 2 }))
      .filter(({ x, y }) => x > 300 && x < 880 && y > 170 && y < 560),
  )
  const { script } = await traced(browser, page, async () => {
    for (let n = 0; n < Math.min(clicks, places.length); n++) {
      const { x, y } = places[n] ?? { x: 0, y: 0 }
      await page.mouse.click(x, y)
      await page.waitForTimeout(apartMs * 4)
    }
  })
  return bursts(script, apartMs).flatMap(({ ms }) => (ms > 0.5 ? [ms] : []))
}

/** Measures the script time of each frame while zooming in, panning and zooming out, twice. */
async function tracedMotion(browser: Browser, page: Page) {
  const trace = await traced(browser, page, async () => {
    for (let round = 0; round < 2; round++) {
      await page.mouse.move(600, 380)
      for (let n = 0; n < 40; n++) await wheel(page, n < 20 ? 100 : -100)
      await page.mouse.down()
      for (let n = 0; n < 60; n++) {
        await page.mouse.move(600 + 140 * Math.sin(n / 8), 380 + 100 * Math.cos(n / 8))
        await page.waitForTimeout(8)
      }
      await page.mouse.up()
    }
  })
  const frames = scriptByFrame(trace).filter(ms => ms > 0.05)
  return { p50Ms: quantile(frames, 0.5), p95Ms: quantile(frames, 0.95) }
}

async function wheel(page: Page, by: number) {
  await page.mouse.wheel(0, by)
  await page.waitForTimeout(12)
}

/** Returns the longest main-thread task during five seconds in which a thousand places change per second. */
async function flooded(browser: Browser, page: Page, terminal: RecordedTerminal, inventory: Inventory) {
  const trace: Trace = await traced(browser, page, async () => {
    const from = Date.now()
    for (let n = 0; n < 5_000; ) {
      for (const due = Date.now() - from; n < Math.min(5_000, due); n++) terminal.play(changeOf(inventory, n))
      await page.waitForTimeout(5)
    }
  })
  return Math.max(...trace.tasks.map(({ ms }) => ms))
}

/** Heap bytes per seat: compares a venue of 50,000 seats with a venue of 500, after garbage collection. */
async function bytesASeat(browser: Browser): Promise<number> {
  const heapOf = async (seats: number) => {
    await using terminal = await startRecordedTerminal(arenaVenue(seats))
    const { page } = await openPage(browser, terminal)
    const heap = await collectedHeap(await page.context().newCDPSession(page))
    await page.context().close()
    return heap
  }
  const [few, many] = [await heapOf(500), await heapOf(manySeats)]
  return (many - few) / (manySeats - 500)
}

/** A deterministic sequence of changes across the whole auditorium: sold, held by another till, and available again. */
function changeOf(inventory: Inventory, n: number): InventoryChange {
  const area = inventory.areas[(n * 37) % inventory.areas.length]
  const slot = (n * 101) % (area?.area.capacity ?? 1)
  const next = [[slot, 's'] as const, [slot, 'h', 'T02'] as const, [slot, '.'] as const][n % 3]
  return { slots: { [area?.area.areaId ?? '']: [[...(next ?? [slot, '.'])]] } } as InventoryChange
}

const rest = (page: Page) => page.waitForTimeout(600)
