import { countKeys } from '../drivers/counted-keys'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { OrdersPage } from '../pages/orders-page'

test(
  'a cheque needs its number, gives no change, and is refunded after it has been retired',
  inSoak,
  async ({ startTill }) => {
    const counter = await openCounter(await startTill({ demo: true, nodes: 1 }), 'manager')
    const { page, tender, lastSale } = counter
    const { press } = countKeys(page)
    await counter.openEvent('Night Freight')
    await press('F1', 'F1', 'Control+o')
    await expect(page.getByLabel('Cheque number')).toBeFocused()
    await press('Enter')
    await expect(tender).toContainText('“Cheque number” is required.')
    await press(...'0417', 'Tab', ...'40', 'Enter')
    await expect(tender).toContainText('This method gives no change.')
    await press('Backspace', 'Backspace', ...'20', 'Enter')
    await expect(tender).toContainText(/Cheque.*0417.*€20\.00/)
    await press(...'12', 'Enter')
    await tender.getByRole('button', { name: /^Sell/ }).click()
    await expect(lastSale).toContainText('by cheque and cash')

    await lastSale.getByRole('link').click()
    await expect(new OrdersPage(page).act(/^Refund/)).toBeVisible()
    await press('1', '2', 'Alt+r')
    await page.getByRole('button', { name: /^Refund €32\.00/ }).click()
    await expect(page.getByText('€20.00 to be refunded by Cheque').first()).toBeVisible()
    const order = page.url()

    await page.goto(order.replace(/#.*/, '#/manage/payment-methods'))
    await page.getByRole('button', { name: 'Edit Cheque' }).click()
    await page.getByRole('button', { name: 'Retire method' }).click()
    await expect(page.getByText('1 order paid by Cheque has a refund due.')).toBeVisible()
    await press('Alt+y')
    await expect(page.getByRole('row', { name: /Cheque Retired/ })).toBeVisible()

    await page.goto(order)
    await expect(page.getByText('€20.00 to be refunded by Cheque').first()).toBeVisible()
    await press('Alt+b')
    await expect(page.getByRole('radio', { name: /Cheque Retired/ })).toBeChecked()
    await page.getByRole('button', { name: /^Refund €20\.00 by Cheque/ }).click()
    await expect(page.getByText('Refunded, cheque')).toBeVisible()
  },
)
