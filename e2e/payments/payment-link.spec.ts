import { desktopOf } from '../drivers/desktop'
import { handedToSystem } from '../drivers/document-tab'
import { expect, test } from '../fixtures'
import { journey, onlyIn } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { OrdersPage } from '../pages/orders-page'

test(
  'in the demo, a reservation is paid by link on the simulated page, and then refunded to the card',
  onlyIn('desktop', 'the desktop host hands the payment page to the system’s browser', journey),
  async ({ till }) => {
    test.skip(process.platform !== 'linux', 'the system’s browser can be replaced only on Linux')
    const counter = await openCounter(till, 'manager')
    const { page } = counter
    const app = desktopOf(page)
    if (!app) throw new Error('not a desktop window')
    const link = page.getByRole('region', { name: 'Payment link' })
    await counter.openEvent('The Salt Road') // adult €38
    for (const key of ['2', 'F1', 'Control+Enter', ...'Quigley', 'Enter']) await page.keyboard.press(key)
    await expect(link).toContainText('Simulation')
    const number = await counter.orderNumber()

    // The address is typed straight after the shortcut. Its letters must not start a search.
    await page.keyboard.press('Control+y')
    await page.keyboard.type('quigley@example.test')
    await page.keyboard.press('Enter')
    await expect(link).toContainText(/Payment link for €76.00.+quigley@example.test/)
    await expect(link).toContainText('No mail server has been set up')

    const orders = new OrdersPage(page)
    await orders.open()
    await orders.openOrder(number)
    const url = await handedToSystem(app, () =>
      link.getByRole('button', { name: 'Open the payment page' }).click(),
    )
    const form = await fetch(url)
    expect(await form.text()).toContain('€76.00')
    await fetch(form.url, { method: 'POST', body: new URLSearchParams({ card: 'good' }) })
    await expect(page.getByText('Sold', { exact: true }).first()).toBeVisible()
    await expect(link).toBeHidden()

    await page
      .getByRole('checkbox', { name: /^Select / })
      .first()
      .check()
    await orders.choose(/^Refund/)
    await orders.confirm.click()
    await expect(orders.timeline).toContainText('Refunded')
    await expect(orders.acts).toContainText(/€76.00.+card/i)
  },
)
