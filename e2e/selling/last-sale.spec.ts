import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'

const event = 'Night Freight' // adult €16

test('the last sale is undone with one key and one confirmation, never twice', async ({ counter }) => {
  await counter.openEvent(event)
  const before = await counter.placesLeft()
  const { keyboard } = counter.page
  await keyboard.press('F1')
  await keyboard.press('Enter')
  const number = await counter.orderNumber()
  await expect.poll(() => counter.placesLeft()).toBe(before - 1)
  await keyboard.press('Control+z')
  await expect(counter.page.getByRole('status', { name: `Undo ${number}?` })).toBeVisible()
  await keyboard.press('Enter')
  const done = counter.page.getByRole('status', { name: `${number} was undone` })
  await expect(done).toContainText('Refund €16.00 cash')
  await expect.poll(() => counter.placesLeft()).toBe(before)
  await keyboard.press('Control+z')
  await keyboard.press('Enter')
  await expect(done).toBeVisible()
  await done.getByRole('button', { name: 'Done' }).click()
  await expect(counter.lastSale).toBeHidden()
})

test(
  'a typed amount goes where the cashier intended after two cash parts, a refused undo and a refused key',
  inSoak,
  async ({ counter }) => {
    const { page, lastSale, tender } = counter
    const press = async (...keys: string[]) => {
      for (const key of keys) await page.keyboard.press(key, { delay: 60 })
    }
    await counter.openEvent(event)
    await press('F1', 'Alt+c', '5', '0', 'Enter')
    await expect(page.getByText('in case you pressed it by accident')).toBeVisible()
    await press('Escape', 'F1', 'F10', '1', '0', 'Enter', '5', '0', 'Enter')
    await expect(tender).toContainText('€28.00')
    await tender.getByRole('button', { name: /^Sell/ }).click()
    const first = await counter.orderNumber()
    await press('Alt+c', '4', '0', 'Enter')
    await expect(lastSale).toContainText(/paid €40.*€8\.00/)

    await press('F1', 'F1', 'Control+z')
    await expect(counter.notice).toContainText('undoes the previous customer’s sale')
    await press('5', '0', 'Enter')
    await expect(counter.notice).toContainText('in case you pressed it by accident')
    await counter.pay.click()
    await counter.orderNumber(first)
    await expect(lastSale).toContainText('€18.00')
  },
)
