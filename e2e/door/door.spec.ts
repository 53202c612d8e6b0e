import type { Page } from '@playwright/test'
import { usualRegion } from '#shared/base/region'
import { doorText } from '#shared/languages/en/door'
import { keptLines } from '#shared/orders/order-rules'
import { keptIn } from '../../electron/cluster/data-folder'
import { allUnder } from '../../electron/cluster/etcd/all-under'
import { connect } from '../../electron/cluster/etcd/connection'
import { defaultNamespace, keyspace } from '../../electron/data/keyspace'
import { createSigner } from '../../electron/services/codes'
import { allOrders } from '../../electron/services/orders'
import { quietLog } from '../../electron/tools/testing/log'
import { brokenLine } from '../drivers/broken-line'
import { launchLightBrowser } from '../drivers/browser-host'
import { scan } from '../drivers/scanner'
import type { TillDriver } from '../drivers/till'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'

/** A performance's paid orders for adult tickets, with the codes that this till would print. */
async function partiesAt({ endpoints, dataDir }: TillDriver, eventId: string) {
  const kept = keptIn(dataDir)
  const signer = createSigner((await kept.terminalId.read()) ?? '', (await kept.ticketKey.read()) ?? '')
  const connection = connect({ endpoints, namespace: defaultNamespace, seed: 'spec', log: quietLog })
  const parties = []
  for await (const { order } of allOrders(connection, {
    where: ({ value }) => value.includes(`"${eventId}"`),
  })) {
    const { orderId, number, status } = order
    const lines = keptLines(order)
    if (
      status === 'sold' &&
      lines.length > 1 &&
      lines.every(line => line.eventId === eventId && line.priceType === 'adult')
    )
      parties.push({
        number,
        codes: lines.map(line => signer.sign({ ...line, orderId, issue: line.issue ?? 1 })),
      })
  }
  connection.close()
  return parties
}

const lightOf = (page: Page) => page.getByRole('status', { name: 'Door' })
const shows = (page: Page, word: string) => expect(lightOf(page).getByRole('heading')).toHaveText(word)

/** Measures the time from the scanner's Enter to the first frame that shows green. */
async function greenAfterMs(code: string): Promise<number> {
  const keys = [...code, 'Enter'].map(key => new KeyboardEvent('keydown', { key, bubbles: true }))
  for (const key of keys) document.body.dispatchEvent(key)
  const begun = performance.now()
  do await new Promise(requestAnimationFrame)
  while (!document.querySelector('[data-light=go]'))
  return performance.now() - begun
}

async function timeScans(page: Page, parties: { codes: string[] }[], how: string): Promise<void> {
  const took: number[] = []
  for (const code of parties.flatMap(({ codes }) => codes).slice(0, 20)) {
    await page.keyboard.press('Escape')
    await shows(page, 'Scan a ticket')
    took.push(Math.round(await page.evaluate(greenAfterMs, code)))
  }
  const p95 = took.sort((a, b) => a - b)[Math.ceil(took.length * 0.95) - 1]
  process.stdout.write(`From scan to colour ${how}: p95 ${p95} ms, of ${took.join(' ')}\n`)
}

/** Scans a code the moment the door screen appears. */
function scanAtFirstSight(code: string): void {
  new MutationObserver((_, observer) => {
    if (!document.querySelector('[data-light=ready]')) return
    observer.disconnect()
    for (const key of [...code, 'Enter'])
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }))
  }).observe(document.body, { childList: true, subtree: true })
}

test(
  'the door saves its question on F8, accepts a scan while opening, and keeps working without the cluster',
  inSoak,
  async ({ till, startTill }) => {
    await using line = await brokenLine(till.endpoints)
    const counter = await openCounter(await startTill({ endpoints: [line.proxy.address] }), 'manager')
    const { page } = counter
    await counter.openEvent('Night Freight')
    const eventId = page.url().split('/').at(-1) ?? ''
    const [first, ...others] = (await partiesAt(till, eventId)).reverse()
    await page.evaluate(hash => location.assign(hash), `#/tonight/${eventId}/door`)
    await expect(page.getByText(/of \d+ arrived/)).toBeVisible()
    await page.getByPlaceholder('No check').last().fill('Proof?')
    await page.keyboard.press('F8')
    await expect
      .poll(async () => (await allUnder(line.keys, keyspace.doorQuestion.prefix())).map(({ value }) => value))
      .toContainEqual(expect.stringContaining('Proof?'))

    await expect(page.getByRole('button', { name: 'Open the door' })).toBeFocused()
    line.proxy.refuse()
    line.proxy.cut()
    await page.evaluate(scanAtFirstSight, first?.codes[0] ?? '')
    await page.keyboard.press('Enter')
    await shows(page, 'In')
    await expect(page.getByText(doorText.alone.title)).toBeVisible()
    await timeScans(page, others, 'without the cluster')
  },
)

test(
  'an usher scans, overrides and finds a party by keyboard, and a phone can scan until the door closes',
  inSoak,
  async ({ till }) => {
    const counter = await openCounter(till)
    const { page } = counter
    const press = (key: string) => page.keyboard.press(key)
    await counter.openEvent('Night Freight')
    const eventId = page.url().split('/').at(-1) ?? ''
    const [first, second, ...others] = await partiesAt(till, eventId)
    const [code = '', companion = ''] = first?.codes ?? []
    await page.evaluate(hash => location.assign(hash), `#/tonight/${eventId}/door`)
    await expect(page.getByText(/^0 of \d+ arrived/)).toBeVisible()
    await press('F8')
    await expect(page.getByRole('button', { name: 'Open the door' })).toBeFocused()
    await press('Enter')
    await shows(page, 'Scan a ticket')

    await scan(page, code, { computer: 'german', end: '\r\n' })
    await shows(page, 'In')
    await scan(page, code.slice(0, 60))
    await shows(page, 'Unknown code')
    await scan(page, code)
    await expect(lightOf(page)).toContainText(/Already in.*Used at 2\d:\d\d/)
    await press('F2')
    await shows(page, 'In')

    await page.keyboard.type(second?.number ?? '')
    await press('Enter')
    await expect(page.getByRole('button', { name: `Let ${second?.codes.length} in` })).toBeFocused()
    // The next search does not admit anyone.
    await page.keyboard.type('1F')
    await expect(page.getByLabel(doorText.find.label)).toHaveValue('1F')
    await page.getByLabel(doorText.find.label).fill(second?.number ?? '')
    await press('Enter')
    await expect(page.getByRole('button', { name: `Let ${second?.codes.length} in` })).toBeFocused()
    for (const key of ['9', '9', 'Enter']) await press(key)
    await expect(page.getByText(`Only ${second?.codes.length} in this party can be let in.`)).toBeVisible()
    await press('1')
    await press('Enter')
    await expect(page.getByText(/^2 of \d+ arrived/)).toBeVisible()

    await timeScans(page, others, 'with the cluster')

    await press('F7')
    await page.getByRole('button', { name: 'Show a code for phones' }).click()
    await using browser = await launchLightBrowser()
    const phone = await browser.newPage({ viewport: { width: 390, height: 740 }, locale: 'en-GB' })
    await phone.goto(await page.getByText('http://127.0.0.1').innerText())
    await shows(phone, 'Scan a ticket')
    // A phone that remembers another region reloads itself, and keeps its access.
    await phone.evaluate(
      text => localStorage.setItem('ticketcd.region', text),
      JSON.stringify(usualRegion('US')),
    )
    await phone.reload()
    await expect(phone.locator('html:not([data-paper]) [data-light=ready]')).toBeVisible()
    await scan(phone, companion)
    await shows(phone, 'In')
    await phone.keyboard.press('F6')
    await expect(phone.getByText(doorText.last.done)).toBeVisible()
    await scan(phone, companion)
    await shows(phone, 'In')
    expect(await phone.evaluate(() => localStorage.length + sessionStorage.length)).toBe(0)

    const unsigned = await till.openWindow()
    await expect(unsigned.getByRole('button', { name: 'Scan at the door' })).toBeVisible()
    await unsigned.keyboard.press('F8')
    await shows(unsigned, 'Scan a ticket')

    await page.getByRole('button', { name: 'Close the door' }).click()
    await shows(phone, 'No connection')
    await page.goBack()
    await expect(page.getByRole('row', { name: /Admitted twice.*let in anyway · Nora / })).toBeVisible()
  },
)

test(
  'Front of house selects a card by its title, and remembers the chosen day',
  inSoak,
  async ({ counter: { page } }) => {
    const tonight = page.getByRole('link', { name: 'Front of house' })
    const day = page.getByRole('heading', { level: 1, name: /\d/ })
    await tonight.click()
    await expect(page.getByRole('heading', { level: 1, name: 'Front of house' })).toBeVisible()
    await page.keyboard.press('Alt+PageDown')
    const chosen = await day.innerText()
    await page.getByRole('link', { name: /^Sold/ }).first().click()
    await expect(page).toHaveURL(/#\/counter/)
    await tonight.click()
    await expect(day).toHaveText(chosen)
    await page.getByRole('heading', { level: 2 }).getByRole('button').last().click()
    await expect(page).toHaveURL(/#\/tonight\/./)
  },
)
