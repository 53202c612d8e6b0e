import { expect } from '@playwright/test'
import { temporaryDataDir } from '../drivers/till'
import { CounterPage } from '../pages/counter-page'
import { startPlainDesktop } from './plain-desktop'

/** Starts a new demo in Electron, waits for its reports to catch up, and runs `measure` at the counter. */
export async function atCounter<T>(
  checkout: string,
  measure: (counter: CounterPage, pid: number) => Promise<T>,
): Promise<T> {
  const folder = await temporaryDataDir()
  try {
    await using desktop = await startPlainDesktop(checkout, folder.dataDir)
    const { page, pid } = desktop
    page.setDefaultTimeout(120_000)
    await page.getByRole('button', { name: 'See revenue' }).click()
    await page.locator('main canvas, main svg[width][height] text').first().waitFor()
    await page.getByRole('button', { name: 'Sell tickets' }).click()
    const counter = new CounterPage(page)
    await counter.basket.waitFor()
    return await measure(counter, pid)
  } finally {
    await folder.remove()
  }
}

export async function open(counter: CounterPage, event: string): Promise<void> {
  await counter.search(event)
  await counter.openEvent(event)
  await counter.search('')
  await counter.page.keyboard.press('Escape')
}

/** Like `CounterPage.empty`, but it also knows the wording of release 0.11.0. */
export async function emptyBasket({ page, basket }: CounterPage): Promise<void> {
  await expect(async () => {
    await page.keyboard.press('Escape')
    await expect(basket).toContainText(/The basket is empty|Nothing chosen yet/, { timeout: 500 })
  }).toPass()
}
