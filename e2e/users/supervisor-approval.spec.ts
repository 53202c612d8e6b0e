import { expectAccessible } from '../drivers/accessible'
import { setPin } from '../drivers/supervisor'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import type { CounterPage } from '../pages/counter-page'
import { OrdersPage } from '../pages/orders-page'

const event = 'Night Freight'
const pin = '4711'

/** Sells `count` adult tickets for exact cash and opens the order. */
async function sellAndOpen(counter: CounterPage, count: number): Promise<OrdersPage> {
  await counter.openEvent(event)
  const before = (await counter.lastSale.isVisible()) ? await counter.orderNumber() : undefined
  for (const key of [String(count), 'F1', 'Enter']) await counter.page.keyboard.press(key)
  const number = await counter.orderNumber(before)
  const orders = new OrdersPage(counter.page)
  await orders.open()
  await orders.openOrder(number)
  return orders
}

test(
  'a cashier refunds one of four tickets with a supervisor’s PIN, in six keys and a click',
  inSoak,
  async ({ counter, till }) => {
    await setPin(till, pin)
    const { page } = counter
    const orders = await sellAndOpen(counter, 4)
    await page.keyboard.press('Alt+r')
    await expect(orders.acts).toContainText('Tick the tickets on the left')
    await page
      .getByRole('checkbox', { name: /^Select Floor/ })
      .first()
      .click()
    await expect(orders.confirm).toContainText('Refund €16.00 in cash')
    // The digits go to the PIN field although the focus is on the ticket.
    for (const digit of pin) await page.keyboard.press(digit)
    await expectAccessible(page)
    await page.keyboard.press('Enter')
    await expect(orders.acts.getByRole('status')).toContainText('Give the customer €16.00 from the drawer.')
    await expect(orders.timeline).toContainText('approved by Aoife Sexton')
  },
)

test(
  'one approval covers all comps in a sale, and a carer’s ticket needs none',
  inSoak,
  async ({ counter, till }) => {
    await setPin(till, pin)
    const { page, basket } = counter
    const question = basket.getByRole('form', { name: 'Supervisor approval needed' })
    await counter.openEvent('The Salt Road')
    for (const key of ['2', 'F8']) await page.keyboard.press(key)
    await expect(basket.getByText(/^Row [A-Z]+, seat \d+$/)).toHaveCount(2)
    await page.keyboard.press('Enter')
    await expect(question).toBeVisible()
    await expectAccessible(page)
    await page.keyboard.press('Escape')
    await expect(question).toBeHidden()
    await expect(basket.getByText(/^Row [A-Z]+, seat \d+$/)).toHaveCount(2)
    await page.keyboard.press('Enter')
    await expect(question.getByLabel('PIN')).toBeFocused()
    await page.keyboard.type(`${pin}`)
    await page.keyboard.press('Enter')
    const comps = await counter.orderNumber()

    await page.keyboard.press('F7')
    await expect(basket.getByText(/^Row [A-Z]+, seat \d+$/)).toHaveCount(1)
    await page.keyboard.press('Enter')
    await counter.orderNumber(comps)
  },
)

test(
  'when the customer finds extra coins, a click, two digits and Enter recalculate the change',
  inSoak,
  async ({ counter }) => {
    const { page, basket, lastSale } = counter
    await counter.openEvent(event)
    await page.keyboard.press('F1')
    await counter.expectTotal('€16.00')
    await page.keyboard.type('50')
    await page.keyboard.press('Enter')
    await expect(lastSale).toContainText('€34.00')
    await lastSale.getByRole('button', { name: 'Correct cash' }).click()
    await page.keyboard.type('51')
    await expect(basket.getByRole('form', { name: 'Actual cash received' })).toContainText('€35.00')
    await expectAccessible(page)
    await page.keyboard.press('Enter')
    await expect(lastSale).toContainText('€35.00')
    await expect(lastSale).toContainText('paid €51')
  },
)

test(
  'a reservation is collected by name and paid with €50, and can still be found by that name afterwards',
  inSoak,
  async ({ counter }) => {
    const { page } = counter
    await counter.openEvent(event)
    for (const key of ['F1', 'Control+Enter']) await page.keyboard.press(key)
    await page.getByLabel('Name for collection').fill('Zimmermann')
    await page.keyboard.press('Enter')
    const number = await counter.orderNumber()
    const orders = new OrdersPage(page)
    await orders.open()
    await orders.find('zimmermann')
    await expect(page.getByRole('heading', { level: 1, name: number })).toBeVisible()
    await page.keyboard.press('Alt+t')
    await expect(orders.acts).toContainText('Exact cash')
    for (const digit of '50') await page.keyboard.press(digit)
    await expect(orders.acts.getByLabel('Cash received')).toHaveValue('50')
    await expect(orders.acts).toContainText('€34.00')
    await page.keyboard.press('Enter')
    await expect(orders.acts.getByRole('status')).toContainText(/Change due.*€34\.00/)

    await page.getByRole('link', { name: 'Counter' }).click()
    await orders.open()
    // The earlier search is cleared, so it hides no orders.
    await expect(orders.search).toHaveValue('')
    await orders.find('zimmermann')
    await expect(page.getByRole('heading', { level: 1, name: number })).toBeVisible()
    await expect(page.getByText('Sold', { exact: true }).first()).toBeVisible()
  },
)
