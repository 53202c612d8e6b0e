import { expect, test } from '../fixtures'
import { OrdersPage } from '../pages/orders-page'

test('row 36: a concert and two standing tickets for another night make one basket, one sale and one order', async ({
  counter,
}) => {
  const { page } = counter
  await counter.openEvent('The Salt Road')
  await expect(page.getByRole('main').locator('header mark')).toBeVisible()
  // The cashier is faster than the screen: the key applies to the event that was open when it was pressed.
  await counter.eventRow('Night Freight').evaluate((row: HTMLElement) => {
    document.dispatchEvent(new KeyboardEvent('keydown', { key: 'F1', code: 'F1' }))
    row.click()
  })
  await expect(page.getByRole('heading', { level: 1, name: 'Night Freight' })).toBeVisible()
  await page.evaluate('document.activeElement?.blur()')
  await page.keyboard.press('F2')
  await page.keyboard.press('F2')
  await expect(counter.basket.getByRole('heading', { level: 2 })).toHaveText('3 tickets')
  await expect(counter.basket.getByRole('heading', { level: 3 })).toHaveText([
    /The Salt Road/,
    /Night Freight/,
  ])
  // The Salt Road is on another day, and Night Freight is tonight.
  await expect(counter.basket.locator('h3:has(mark)')).toHaveText([/The Salt Road/])
  await expect(page.getByRole('main').locator('header mark')).toHaveCount(0)
  await counter.expectTotal('€54.00')
  await page.keyboard.press('Enter')
  const number = await counter.orderNumber()

  const orders = new OrdersPage(page)
  await orders.open()
  await orders.openOrder(number)
  const main = page.getByRole('main')
  for (const name of ['The Salt Road', 'Night Freight']) await expect(main).toContainText(name)
  await expect(page.getByRole('checkbox', { name: /^Select / })).toHaveCount(4)
})
