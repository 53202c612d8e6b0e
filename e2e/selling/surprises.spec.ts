import { pressInOneGo } from '../drivers/hand-speed'
import { slowLine } from '../drivers/slow-line'
import { watchBooks } from '../drivers/watched-books'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { type CounterPage, openCounter } from '../pages/counter-page'

const seated = 'The Salt Road'
const ignored = 'Any keys you pressed in the meantime were ignored.'

async function press({ page }: CounterPage, ...keys: string[]) {
  for (const key of keys) await page.keyboard.press(key)
}

test(
  'a payment typed past a refusal or a warning is ignored, however quickly the cluster answers',
  inSoak,
  async ({ till, counter }) => {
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

    await typePast(['9', '9', 'F1'], /Zone A has only/, ['5', '0', 'Enter'])
    await expect(page.getByRole('toolbar', { name: 'Price types' })).not.toContainText('50 ×')
    await expect(basket).toContainText('The basket is empty')
    // The offers must leave the text enough room, even in a small window.
    await page.setViewportSize({ width: 960, height: 600 })
    expect(await notice.locator('p').evaluate(text => text.scrollHeight - text.clientHeight)).toBe(0)
    await page.setViewportSize({ width: 1280, height: 720 })
    await press(counter, 'Enter')
    await expect(basket).toContainText('99 seats')
    await counter.empty()

    await test.step('another ticket does not hide the refusal', async () => {
      const at = Date.now()
      await press(counter, '9', '9', 'F1')
      await expect(notice).toContainText('Zone A has only')
      await pressInOneGo(page, ['F2', '5', '0', 'Enter'], at)
      await expect(notice).toContainText(/Zone A has only.*were ignored.*Not all tickets were added/)
      await counter.expectTotal('€19.00')
      await counter.empty()
    })

    await test.step('no other payment starts while the offer is open', async () => {
      await press(counter, 'F1')
      await counter.expectTotal('€38.00')
      await press(counter, '9', '0', 'F1')
      await expect(notice).toContainText('90 × Adult?')
      await press(counter, 'Alt+j')
      await expect(notice).toContainText('Zone A has only')
      await press(counter, 'F9')
      await expect(notice).toContainText('Answer this question first')
      await counter.empty()
    })

    await counter.openEvent('The Goat Who Minded the Lighthouse')
    for (const payment of [['9', '0', '0', 'Enter'], ['F9']]) {
      await typePast(['4', '3', 'F2'], /43 seats in \d+ separate groups/, payment)
      await expect(basket).toContainText('43 seats')
      await counter.empty()
    }
    expect(await books.areUnchanged()).toBe(true)
  },
)

test('a price key during a search is for the event that is found, or for none', async ({ counter }) => {
  const { page, basket, notice } = counter
  await counter.openEvent(seated)
  await press(counter, '/', ...'nihgt')
  await expect(page.getByText(/No event matches/)).toBeVisible()
  await press(counter, 'Enter', 'F1')
  await expect(notice).toContainText('Your last key presses were ignored')
  await expect(basket).toContainText('The basket is empty')

  // The 4 may be a quantity.
  await notice.getByRole('button', { name: 'Dismiss' }).click()
  await press(counter, 'Escape', '/', ...'night4', 'F1')
  await expect(notice).toContainText('Your last key presses were ignored')
  await expect(basket).toContainText('The basket is empty')

  await press(counter, 'Escape', '/', ...'freight', 'F1', 'F1')
  await expect(page.getByRole('heading', { level: 1, name: 'Night Freight' })).toBeVisible()
  await counter.expectTotal('€32.00')
  await counter.empty()
})

test(
  'the price keys keep their zone when its last seats are released, and say when it has sold out',
  inSoak,
  async ({ startTill }) => {
    const counter = await openCounter(await startTill({ demo: true, nodes: 1 }))
    const { page, notice } = counter
    const zone = page.getByRole('button', { name: /^Zone A · €38/ })
    await counter.openEvent(seated)
    await test.step('typed seats are in the selected zone', async () => {
      for (const [keys, total] of [
        [['PageDown', 'PageDown'], '€26.00'],
        [[], '€38.00'],
      ] as const) {
        await press(counter, ...keys)
        await page.keyboard.type('H 1')
        await expect(page.getByRole('dialog', { name: 'Search' })).toContainText('Stalls centre')
        await press(counter, 'Enter')
        await counter.expectTotal(total)
        await counter.empty()
      }
    })
    const holdAll = async () => {
      await expect(zone).toContainText('52 left')
      await expect(zone).toHaveAttribute('aria-pressed', 'true')
      await press(counter, '5', '2', 'F1')
      await expect(notice).toContainText(/52 seats in \d+ separate groups/)
      await expect(zone).not.toContainText('52 left')
    }
    await holdAll()
    await counter.empty()
    await holdAll()
    await press(counter, 'Enter')
    await counter.orderNumber()
    await press(counter, 'F1')
    await expect(notice).toContainText('Zone A is sold out')
  },
)

test('keys typed after Enter in the customer search wait for its result', async ({ counter }) => {
  await counter.openEvent('Night Freight')
  await press(counter, 'Alt+u')
  await expect(counter.basket.getByRole('combobox')).toBeFocused()
  const speedUp = await slowLine(counter.page, 1_000)
  await press(counter, ...'brid.ahern@', 'Enter', '3', 'F1')
  await speedUp()
  await counter.expectTotal('€48.00')
  await counter.empty()
})
