import { pressInOneGo } from '../drivers/hand-speed'
import { watchBooks } from '../drivers/watched-books'
import { expect, test } from '../fixtures'
import type { CounterPage } from '../pages/counter-page'

const seated = 'The Salt Road'
const ignored = 'Any keys you pressed in the meantime were ignored.'

async function press({ page }: CounterPage, ...keys: string[]) {
  for (const key of keys) await page.keyboard.press(key)
}

test('emptying a basket with the last seats of a zone keeps that zone selected', async ({ counter }) => {
  const zone = counter.page.getByRole('button', { name: /^Zone A · €38/ })
  await counter.openEvent(seated)
  const [, left = ''] = /€38\s*(\d+) left/.exec(await zone.innerText()) ?? []
  await press(counter, ...left, 'F1')
  await expect(counter.basket).toContainText(`${left} seats`)
  await expect(zone).not.toContainText(/[1-9]\d* left/)
  await counter.empty()
  await expect(zone).toContainText(`${left} left`)
  await expect(zone).toHaveAttribute('aria-pressed', 'true')
})

test('a payment typed past a refusal or a warning is ignored, however quickly the cluster answers', async ({
  till,
  counter,
}) => {
  const { page, basket, notice } = counter
  /** The keys arrive after the notice, but were pressed before the cashier could read it. */
  const typePast = async (keys: string[], says: RegExp, payment: string[]) => {
    const at = Date.now()
    await press(counter, ...keys)
    await expect(notice).toContainText(says)
    await pressInOneGo(page, payment, at)
    await expect(notice).toContainText(ignored)
    await expect(notice).toContainText(says)
  }
  await counter.openEvent(seated)
  using books = await watchBooks(till)

  await typePast(['9', '9', 'F1'], /Zone A has only/, ['Enter'])
  await expect(basket).toContainText('The basket is empty')
  // The offers must leave the text enough room, even in a small window.
  await page.setViewportSize({ width: 960, height: 600 })
  expect(await notice.locator('p').evaluate(text => text.scrollHeight - text.clientHeight)).toBe(0)
  await page.setViewportSize({ width: 1280, height: 720 })
  await press(counter, 'Enter')
  await expect(basket).toContainText(/\d+ seats/)
  await counter.empty()

  await counter.openEvent('The Goat Who Minded the Lighthouse')
  for (const payment of [['9', '0', '0', 'Enter'], ['F9']]) {
    await typePast(['4', '3', 'F2'], /43 seats in \d+ separate groups/, payment)
    await expect(basket).toContainText('43 seats')
    await counter.empty()
  }
  expect(await books.areUnchanged()).toBe(true)
})

test('a price key during a search is for the event that is found, or for none', async ({ counter }) => {
  const { page, basket, notice } = counter
  await counter.openEvent(seated)
  await press(counter, '/', ...'nihgt')
  await expect(page.getByText(/No event matches/)).toBeVisible()
  await press(counter, 'Enter', 'F1')
  await expect(notice).toContainText('Your last key presses were ignored')
  await expect(basket).toContainText('The basket is empty')

  await press(counter, 'Escape', '/', ...'freight', 'F1', 'F1')
  await expect(page.getByRole('heading', { level: 1, name: 'Night Freight' })).toBeVisible()
  await counter.expectTotal('€32.00')
  await counter.empty()
})
