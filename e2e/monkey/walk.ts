import { errors, type Page } from '@playwright/test'
import { scan } from '../drivers/scanner'
import type { ReadBooks } from './books'
import { deskOf } from './desk'
import { glanceAt } from './glance'
import type { MonkeySnapshot } from './moment'
import { lastSale, type MonkeyInput } from './press'
import { palette, promised } from './promised'
import { rules } from './rules'

/** A till window with a cashier signed in, and a reader for the till's `MonkeyRecords`. */
export interface MonkeyCounter {
  page: Page
  terminalId: string
  readBooks: ReadBooks
}

/** A rule violation: which rule was broken, how, and after how many presses. */
export interface Broken {
  rule: keyof typeof rules
  how: string
  /** The last press involved. */
  after: number
}

export interface Walking {
  counters: readonly MonkeyCounter[]
  /** Kills a cluster node, which then restarts automatically. */
  killNode(): Promise<void>
  /** When a node was last killed, as a `performance.now()` value. */
  shakenAt(): number
}

/** The gap between key presses for a cashier who is not watching the screen. It is longer than a barcode scanner's gap. */
const hastyMs = 50
/** How long the screen may take to show the expected result, even on a busy machine. */
const patienceMs = 6_000
/** An incorrect screen that has not changed for this long is considered final. */
const surelyStillMs = 2_500
/** A screen has settled once it has not changed for this long. The page buffers rapid key presses for a shorter time. */
const stillMs = 130
/** How long the till may go on reporting cluster trouble after a node dies. */
const shakenMs = 15_000

/** Performs the presses, checking the rules at each screen snapshot. @returns the first broken rule */
export async function walk(walking: Walking, presses: readonly MonkeyInput[]): Promise<Broken | undefined> {
  const last = await Promise.all(walking.counters.map(momentOf))
  let begun = 0
  for (const [n, press] of presses.entries()) {
    await perform(walking, press)
    if (!press.waits && n < presses.length - 1) {
      await walking.counters[press.at]?.page.waitForTimeout(hastyMs)
      continue
    }
    const done = presses.slice(begun, n + 1)
    begun = n + 1
    for (const [at, counter] of walking.counters.entries()) {
      const before = last[at]
      if (!before) continue
      const own = done.filter(({ at: till }) => till === at)
      const { now, broken } = await settled(walking, { counter, before, presses: own })
      if (broken) return { ...broken, after: n }
      last[at] = now
    }
  }
  return undefined
}

async function momentOf({ page, terminalId, readBooks }: MonkeyCounter): Promise<MonkeySnapshot> {
  const glance = await glanceAt(page)
  const eventId = /#\/counter\/([^/?]+)/.exec(page.url())?.[1]
  const books = await readBooks(eventId && decodeURIComponent(eventId))
  return { address: page.url(), glance, books, desk: deskOf(glance, books, terminalId) }
}

/**
 * On a busy machine, a screen can open too late for the snapshot that was waiting for it. In that case it is correct for
 * the next word to go to the new screen's search field.
 */
const hasArrived = (before: MonkeySnapshot, now: MonkeySnapshot) =>
  before.address === now.address &&
  !now.address.includes('#/counter') &&
  !before.desk.field &&
  now.desk.field !== undefined &&
  now.desk.field.label !== palette

/** Polls until the page has settled and satisfies every rule. Reports any rule that is still broken at the timeout. */
async function settled(
  walking: Walking,
  done: { counter: MonkeyCounter; before: MonkeySnapshot; presses: readonly MonkeyInput[] },
): Promise<{ now: MonkeySnapshot; broken?: Omit<Broken, 'after'> }> {
  const { counter, before, presses } = done
  const expected = presses.reduce<MonkeySnapshot['desk'] | undefined>(
    (desk, press) => desk && promised(desk, press, before.glance),
    before.desk,
  )
  // Without a prediction there is no sign that the page has finished, so wait longer.
  const enoughMs = expected ? stillMs : 4 * stillMs
  const until = performance.now() + patienceMs
  let seen = ''
  let stillSince = performance.now()
  for (;;) {
    const lookedAt = performance.now()
    const now = await momentOf(counter)
    const isShaken = performance.now() - walking.shakenAt() < shakenMs
    const judged = {
      before,
      now,
      presses,
      promised: hasArrived(before, now) ? undefined : expected,
      isShaken,
    }
    const broken = Object.entries(rules).flatMap(([rule, judge]) => {
      const how = judge(judged)
      return how ? [{ rule: rule as keyof typeof rules, how }] : []
    })[0]
    const isStill = JSON.stringify(now) === seen && !now.glance.isBusy
    if (!isStill) stillSince = lookedAt
    seen = JSON.stringify(now)
    if (isStill && !broken && performance.now() - stillSince >= enoughMs) return { now }
    const isOver = performance.now() > until || performance.now() - stillSince > surelyStillMs
    if (isOver) return broken && !isShaken ? { now, broken } : { now }
    await counter.page.waitForTimeout(stillMs)
  }
}

async function perform({ counters, killNode }: Walking, { at, does }: MonkeyInput): Promise<void> {
  const page = counters[at]?.page
  if (!page) throw new Error(`there is no till ${at + 1}`)
  // The rules cannot tell from the screen whether the till will treat a quick Enter as accidental. Pressing Shift first
  // ensures that it does not.
  if ('key' in does && does.key === 'Enter') await page.keyboard.press('Shift')
  if ('key' in does) await page.keyboard.press(does.key)
  else if ('type' in does) await type(page, does.type)
  else if ('scan' in does) await scan(page, does.scan === lastSale ? await lastNumber(page) : does.scan)
  else if ('click' in does) await click(page, does.click)
  else await killNode()
}

/** Presses a key for each character. Playwright has no key for letters such as ë, and would insert them without a key event. */
async function type(page: Page, text: string): Promise<void> {
  for (const key of text) {
    if (/\p{ASCII}/u.test(key)) await page.keyboard.type(key, { delay: hastyMs })
    else {
      const session = await page.context().newCDPSession(page)
      await session.send('Input.dispatchKeyEvent', { type: 'keyDown', key, text: key })
      await page.waitForTimeout(hastyMs)
      await session.send('Input.dispatchKeyEvent', { type: 'keyUp', key })
      await session.detach()
    }
  }
}

/** Clicks the target. Skips the click if the button is missing or covered. */
async function click(page: Page, target: string): Promise<void> {
  const [x, y] = target.split(',').map(Number)
  const timeout = 1_500
  try {
    if (x !== undefined && y !== undefined) {
      const map = await page.locator('main canvas').first().boundingBox({ timeout })
      if (map) await page.mouse.click(map.x + (map.width * x) / 100, map.y + (map.height * y) / 100)
    } else {
      const named = page.locator('button, a', { hasText: new RegExp(`^${target.replace('_', ' ')}`) })
      await page.locator(`button[aria-keyshortcuts="${target}"]`).or(named).first().click({ timeout })
    }
  } catch (error) {
    if (!(error instanceof errors.TimeoutError)) throw error
  }
}

/** The order number in the last-sale strip, or an unused number if the strip has none. */
async function lastNumber(page: Page): Promise<string> {
  return /T\d\d-\d{6}/.exec((await glanceAt(page)).lastSale)?.[0] ?? 'T99-000001'
}
