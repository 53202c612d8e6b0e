import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import { eveningShiftMs } from '../drivers/clock'
import { startDesktopTill } from '../drivers/desktop'
import { temporaryDataDir } from '../drivers/till'
import { CounterPage } from '../pages/counter-page'

/** `npm run pictures` captures the screenshots in resources/readme, using a fresh demo in the Electron window. */
const folder = join(import.meta.dirname, '..', '..', 'resources', 'readme')
/** A quarter to six in the venue's time zone, when all of today's performances are still to come. */
const clockShiftMs = eveningShiftMs - 165 * 60_000
const patiently = { timeout: 180_000 }

async function takeAll(page: Page): Promise<void> {
  const button = (name: string) => page.getByRole('button', { name })
  const take = async (name: string) => {
    await page.mouse.move(0, 0)
    await page.screenshot({ path: join(folder, `${name}.png`), animations: 'disabled' })
    process.stdout.write(`resources/readme/${name}.png\n`)
  }
  await button('Sell tickets').click()
  const counter = new CounterPage(page)
  await counter.openEvent('The Salt Road')
  const sold = page.getByText(/^\d+ of \d+ sold$/)
  const soldBefore = await sold.innerText()
  for (const key of ['F1', 'F1', 'F2']) await page.locator(`button[aria-keyshortcuts="${key}"]`).click()
  await expect.poll(() => counter.seatsHeld(), patiently).toHaveLength(3)
  await take('counter')

  await page.keyboard.type('100')
  await page.keyboard.press('Enter')
  await counter.orderNumber()
  await expect(sold).not.toHaveText(soldBefore, { timeout: 30_000 })
  await take('sale')

  await counter.openEvent('Schubert After Dark')
  await page.getByRole('switch', { name: 'Second cashier' }).click()
  await page.getByText(/ sold \d tickets? for Schubert After Dark/).waitFor()
  await take('seats')

  await button('See revenue').click()
  await page.getByRole('link', { name: 'Overview' }).waitFor()
  await page.getByRole('main').locator('[_echarts_instance_]').first().waitFor()
  // The charts' animations do not use CSS.
  await page.waitForTimeout(3_000)
  await take('revenue')

  await button('Check the cluster').click()
  await button('Stop the leader').click()
  await page
    .getByText(/is now the leader/)
    .first()
    .waitFor()
  await page.getByRole('cell', { name: /^unreachable/ }).waitFor()
  await take('cluster')
}

const { dataDir, remove } = await temporaryDataDir()
const till = await startDesktopTill(dataDir, { demo: true, clockShiftMs })
try {
  const page = await till.openWindow()
  page.setDefaultTimeout(patiently.timeout)
  await page.emulateMedia({ colorScheme: 'light' })
  await takeAll(page)
} finally {
  await till.stop()
  await remove()
}
