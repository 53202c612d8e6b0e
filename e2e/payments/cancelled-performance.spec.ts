import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { inDays, ManagePage } from '../pages/manage-page'
import { OrdersPage } from '../pages/orders-page'

const name = 'Harbour Lights'

test(
  'in the demo, a cancelled performance refunds its link payments after one confirmation',
  inSoak,
  async ({ till }) => {
    const counter = await openCounter(till, 'manager')
    const { page } = counter
    const manage = new ManagePage(page)
    await manage.fillNewEvent({ name, start: inDays(220, '19:30'), adult: '18', child: '9' })
    await manage.putOnSale()
    await expect(page.getByRole('heading', { level: 1, name })).toBeVisible()
    const eventId = page.url().split('/').at(-1)
    await page.evaluate(`location.hash = '/counter/${eventId}'`)
    await expect(page.getByRole('main')).toContainText('€9.00')
    for (const key of ['F1', 'Control+Enter', ...'Quigley', 'Enter']) await page.keyboard.press(key)
    const link = page.getByRole('region', { name: 'Payment link' })
    await expect(link).toContainText('Simulation')
    const number = await counter.orderNumber()
    await page.keyboard.press('Control+y')
    await page.keyboard.type('quigley@example.test')
    await page.keyboard.press('Enter')

    await page.evaluate('window.open = url => void (window.opened = url)')
    await link.getByRole('button', { name: 'Open the payment page' }).click()
    const form = await fetch(await page.evaluate<string>('window.opened'))
    await fetch(form.url, { method: 'POST', body: new URLSearchParams({ card: 'good' }) })
    const orders = new OrdersPage(page)
    await orders.open()
    await orders.openOrder(number)
    await expect(page.getByText('Sold', { exact: true }).first()).toBeVisible()

    const main = page.getByRole('main')
    await page.evaluate(`location.hash = '/tonight/${eventId}/cancel'`)
    await expect(main).toContainText('Total if all refunded€18.00')
    for (const key of ['Alt+x', 'Alt+y']) await page.keyboard.press(key)
    await main.getByRole('button', { name: 'Refund Stripe payments…' }).click()
    await page.getByRole('button', { name: 'Refund to the cards' }).click()
    await expect(main.getByRole('button', { name: 'Refund Stripe payments…' })).toBeHidden()

    // Without a mail server, someone has to write to the address that the link went to.
    await page.reload()
    await expect(main).toContainText('Settled€18.00')
    await page.keyboard.press('Alt+t')
    await expect(main).toContainText('quigley@example.test')
    await orders.open()
    await orders.openOrder(number)
    await expect(orders.timeline).toContainText('Refund paid')
    await expect(main).toContainText('Stripe, online · simulation')
    await expect(main).not.toContainText('on its way')
  },
)
