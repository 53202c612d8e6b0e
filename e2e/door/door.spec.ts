import type { Page } from '@playwright/test'
import { keptLines } from '#shared/orders/order-rules'
import { connect } from '../../electron/cluster/connection'
import { keptIn } from '../../electron/data-folder'
import { defaultNamespace } from '../../electron/keyspace'
import { createSigner } from '../../electron/services/codes'
import { allOrders } from '../../electron/services/orders'
import { quietLog } from '../../electron/testing/log'
import { launchLightBrowser } from '../drivers/browser-host'
import { scan } from '../drivers/scanner'
import type { Till } from '../drivers/till'
import { expect, test } from '../fixtures'
import { openCounter } from '../pages/counter-page'

/** The paid orders of adults for a performance, with the codes that this till would print. */
async function partiesAt({ endpoints, dataDir }: Till, eventId: string) {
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

/** From a scanner's Enter to the frame that has the green. */
async function greenAfterMs(code: string): Promise<number> {
  const keys = [...code, 'Enter'].map(key => new KeyboardEvent('keydown', { key, bubbles: true }))
  for (const key of keys) document.body.dispatchEvent(key)
  const begun = performance.now()
  do await new Promise(requestAnimationFrame)
  while (!document.querySelector('[data-light=go]'))
  return performance.now() - begun
}

test('an usher scans, overrules and finds a party by keyboard, and a phone helps until the door closes', async ({
  till,
}) => {
  const counter = await openCounter(till)
  const { page } = counter
  const press = (key: string) => page.keyboard.press(key)
  await counter.openEvent('Night Freight')
  const eventId = page.url().split('/').at(-1) ?? ''
  const [first, second, ...others] = await partiesAt(till, eventId)
  const [code = '', companion = ''] = first?.codes ?? []
  await page.evaluate(hash => location.assign(hash), `#/tonight/${eventId}/door`)
  await expect(page.getByText(/^0 of \d+ came/)).toBeVisible()
  await press('F8')
  await expect(page.getByRole('button', { name: 'Open the door' })).toBeFocused()
  await press('Enter')
  await shows(page, 'Scan a ticket')

  await scan(page, code, { computer: 'german', end: '\r\n' })
  await shows(page, 'In')
  await scan(page, code.slice(0, 60))
  await shows(page, 'Scan again')
  await scan(page, code)
  await expect(lightOf(page)).toContainText(/Already in.*Used at 2\d:\d\d/)
  await press('F2')
  await shows(page, 'In')

  await page.keyboard.type(second?.number ?? '')
  await press('Enter')
  await expect(page.getByRole('button', { name: `Let ${second?.codes.length} in` })).toBeFocused()
  await press('1')
  await expect(page.getByText(/^2 of \d+ came/)).toBeVisible()

  const took: number[] = []
  for (const next of others.flatMap(({ codes }) => codes).slice(0, 20)) {
    await press('Escape')
    await shows(page, 'Scan a ticket')
    took.push(Math.round(await page.evaluate(greenAfterMs, next)))
  }
  process.stdout.write(`From scan to colour, in ms: ${took.sort((a, b) => a - b).join(' ')}\n`)

  await press('F7')
  await page.getByRole('button', { name: 'Show a code for phones' }).click()
  await using browser = await launchLightBrowser()
  const phone = await browser.newPage({ viewport: { width: 390, height: 740 }, locale: 'en-GB' })
  await phone.goto(await page.getByText('http://127.0.0.1').innerText())
  await shows(phone, 'Scan a ticket')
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
  await expect(page.getByRole('row', { name: /In twice.*let in anyway · nora/ })).toBeVisible()
})
