import { doorText } from '#shared/languages/en/door'
import { setPin } from '../drivers/supervisor'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { ExchangePage } from '../pages/exchange-page'
import { OrdersPage } from '../pages/orders-page'

test(
  'exchanging a used ticket shows a warning, needs a PIN and is listed at the door',
  inSoak,
  async ({ startTill }) => {
    // On the shared till, the door would go on admitting other specs' sales.
    const till = await startTill({ demo: true, nodes: 1 })
    const counter = await openCounter(till)
    const { page } = counter
    const press = (key: string) => page.keyboard.press(key)
    const go = (hash: string) => page.evaluate(to => location.assign(to), hash)
    const warning = page.getByText(doorText.takingUsed)
    await setPin(till, '4711')
    await counter.openEvent('Night Freight')
    const eventId = page.url().split('/').at(-1) ?? ''
    await go(`#/door?for=${eventId}`)
    await page.getByLabel(doorText.setup.admitsSales).check()
    await page.getByRole('button', { name: 'Open the door' }).click()
    await expect(page.getByRole('heading', { name: 'Scan a ticket' })).toBeVisible()
    await go(`#/counter/${eventId}`)
    await expect(page.getByRole('heading', { level: 1, name: 'Night Freight' })).toBeVisible()
    await press('F1')
    await counter.pay.click()
    const number = await counter.orderNumber()
    await press('Control+z')
    await expect(warning).toBeVisible()
    await press('Escape')

    const orders = new OrdersPage(page)
    await orders.open()
    await orders.openOrder(number)
    await press('Alt+v')
    await expect(warning).toBeVisible()
    await expect(page.locator('input[type=password]')).toBeVisible()
    await press('Escape')
    await press('Alt+x')
    const exchange = new ExchangePage(counter)
    await expect(exchange.old).toContainText(doorText.takingUsed)
    await press('F1')
    await counter.expectTotal('€0.00')
    await press('Enter')
    await expect(counter.basket.getByRole('form', { name: 'Supervisor approval needed' })).toBeVisible()
    await page.keyboard.type('4711')
    await press('Enter')
    await expect(exchange.done(1)).toBeVisible()

    await go(`#/tonight/${eventId}/door`)
    await expect(page.getByRole('row', { name: /Exchanged after admission.*approved by \w+ / })).toBeVisible()
  },
)
