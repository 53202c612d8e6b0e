import { setPin } from '../drivers/supervisor'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { OrdersPage } from '../pages/orders-page'

test(
  'the demo opens with a sales history, and shows its PIN until the PIN is changed',
  inSoak,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1 })
    const { page } = await openCounter(till)
    const orders = new OrdersPage(page)
    await orders.open()
    await expect(page.getByRole('button', { name: 'All tills' })).toHaveAttribute('aria-pressed', 'true')
    await orders.list.getByRole('row').filter({ hasText: 'Sold' }).getByRole('link').first().click()

    const hint = orders.acts.getByText('In the demo, the PIN is 1234.')
    const supervisors = orders.acts.getByLabel('Supervisor').getByRole('option')
    await page
      .getByRole('checkbox', { name: /^Select / })
      .first()
      .check()
    await orders.choose(/^Refund/)
    await expect(hint).toBeVisible()
    await expect(supervisors).toHaveText(['Aoife Sexton'])
    await orders.acts.getByLabel('PIN').fill('1234')
    await orders.confirm.click()
    await expect(orders.timeline).toContainText('Refunded')
    const refunded = await page.getByRole('heading', { level: 1 }).innerText()

    await setPin(till, '4711')
    await orders.open()
    await expect(orders.list.getByRole('row').filter({ hasText: refunded })).toContainText(/refunded/i)
    await orders.list.getByRole('row').filter({ hasText: 'Sold' }).getByRole('link').first().click()
    await orders.choose(/^Refund/)
    await page.keyboard.press('0')
    await page.keyboard.press('Enter')
    await expect(supervisors).toHaveText(['Aoife Sexton'])
    await expect(hint).toBeHidden()
  },
)
