import { expect, test } from '../fixtures'
import { journey } from '../hosts'
import { CounterPage } from '../pages/counter-page'
import { SignInPage } from '../pages/sign-in-page'

test(
  'programmes and gift cards are sold and refunded, and a reservation is paid in instalments',
  journey,
  async ({ startTill }) => {
    const page = await (await startTill({ demo: true, nodes: 1 })).openWindow()
    await new SignInPage(page).signInAs('admin')
    const counter = new CounterPage(page)
    const button = (name: string | RegExp) => page.getByRole('button', { name })
    const go = (path: string) => page.evaluate(hash => location.assign(hash), `#${path}`)
    const press = async (...keys: string[]) => {
      for (const key of keys) await page.keyboard.press(key)
    }

    await test.step('a manager adds a merchandise item', async () => {
      await go('/manage/articles')
      await page.getByLabel('Name', { exact: true }).fill('Poster')
      await page.getByLabel('Price').fill('4.50')
      await page.getByLabel('Tax included').fill('19')
      await press('Enter')
      await expect(page.getByRole('row', { name: /Poster/ })).toContainText('VAT 19 %')
    })

    await test.step('a merchandise-only basket survives a reload and is paid for in cash', async () => {
      await go('/counter')
      await counter.openEvent('Night Freight') // adult €16
      await press('3', 'Alt+a', '1', 'Shift+Backspace', 'Alt+a', 'Alt+g', '5', '0', 'Enter')
      await counter.expectTotal('€59.00')
      await page.reload()
      await counter.expectTotal('€59.00')
      await press('6', '0', 'Enter')
      await expect(counter.lastSale).toContainText('€1.00')
    })

    await test.step('only the gift card is refunded', async () => {
      await counter.lastSale.getByRole('link').click()
      await page.getByLabel('Select Gift card').check()
      await press('Alt+r')
      await button(/^Refund €50.00 in cash/).click()
      await expect(page.getByText('Give the customer €50.00 from the drawer.')).toBeVisible()
    })

    await test.step('a stolen gift card is blocked, and its balance moves to a new code', async () => {
      await go('/manage/gifts')
      await page.getByLabel('Code', { exact: true }).fill('STOLEN')
      await page.getByLabel('Amount').fill('80')
      await button('Issue a card for €80.00').click()
      await page
        .getByRole('row', { name: /STOLEN/ })
        .getByRole('button', { name: 'Block…' })
        .click()
      await page.getByLabel('Code', { exact: true }).fill('SAFE')
      await button('Move €80.00 to the new code').click()
      await press('Alt+y')
      await expect(page.getByRole('row', { name: /SAFE/ })).toContainText('€80.00')
      await expect(page.getByRole('row', { name: /STOLEN/ })).toContainText('replaced')
      await expect(button('Print the new card')).toBeVisible()
    })

    await test.step('a sale of just a programme has a receipt', async () => {
      await go('/counter')
      await counter.openEvent('Night Freight')
      await press('Alt+a', '1')
      await button(/Exact cash/).click()
      await expect(page.getByRole('status', { name: 'Printing' })).toContainText('Receipt')
    })

    await test.step('a basket with a programme is parked, reserved and given a card deposit, and then shows the balance due', async () => {
      await go('/counter')
      await counter.openEvent('Night Freight')
      await press('F1', 'Alt+a', '1', 'Control+ArrowDown', 'A', 'Enter', 'Control+ArrowUp')
      await button('Recall the basket for A').click()
      await counter.expectTotal('€20.50')
      await press('Control+Enter')
      await page.getByLabel('Name for collection').fill('Ms Adeyemi')
      await press('Enter')
      await expect(counter.lastSale).toContainText('not paid yet')
      await press('Alt+c')
      await button(/^Take a deposit/).click()
      await press('8', 'Enter', 'F9')
      await counter.expectTotal('€8.00')
      await button(/^Charged/).click()
      await expect(counter.lastSale).toContainText('€8.00 deposit')
      await press('Alt+c')
      await button(/^Take payment and hand over/).click()
      await button(/^Exact cash.*€12.50/).click()
      await expect(page.getByText(/\d paid: Cash$/)).toBeVisible()
    })
  },
)
