import { expectAccessible } from '../drivers/accessible'
import { countKeys } from '../drivers/counted-keys'
import { storedOrder } from '../drivers/stored-order'
import { setPin } from '../drivers/supervisor'
import { temporaryDataDir } from '../drivers/till'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { OrdersPage } from '../pages/orders-page'

const event = 'Night Freight' // adult €16, child €8

for (const how of ['a correction', 'a supervisor’s PIN'])
  test(`money that is due to a card goes back in cash after ${how}`, inSoak, async ({ counter, till }) => {
    await setPin(till, '4711')
    const { page, lastSale, tender } = counter
    const { acts } = new OrdersPage(page)
    const { press } = countKeys(page)
    await counter.openEvent(event)
    await press('F1', 'F9')
    await expect(tender).toContainText('into the card terminal')
    await press('Enter')
    await lastSale.getByRole('link').click()
    await expect(acts).toContainText('Reprint tickets')
    await press('Alt+v', 'Enter')
    const task = page.getByText('Refund €16.00 at the card terminal', { exact: true })
    await expect(task).toBeVisible()
    if (how === 'a correction') {
      await press('Alt+w', 'Enter')
      await expect(task).toBeHidden()
      await expect(acts).toContainText('Pay the refund due')
      await press('Alt+b')
      await expect(acts.getByRole('radio', { name: 'Cash' })).toBeChecked()
    } else {
      await press('Alt+b')
      await acts.getByRole('radio', { name: 'Cash' }).check()
      await acts.locator('input[type=password]').fill('4711')
    }
    await press('Enter')
    await expect(acts).toContainText(/Refund recorded as paid.*from the drawer/)
    await expect(page.getByRole('main')).toContainText('Refunded, cash')
    await expect(task).toBeHidden()
  })

test('a deposit is corrected with the same keys as any other payment', inSoak, async ({ counter }) => {
  const { page, lastSale } = counter
  const orders = new OrdersPage(page)
  const { acts } = orders
  const { press } = countKeys(page)
  await counter.openEvent(event)
  await press('F1', 'Control+Enter', ...'Tierney', 'Enter')
  await lastSale.getByRole('link').click()
  await expect(acts).toContainText('Take a deposit')
  await press('Alt+a', ...'10', 'Enter')
  await acts.getByRole('button', { name: /^Exact cash/ }).click()
  await expect(acts).toContainText('€10.00 deposit taken')
  await expect(await orders.action('Correct the cash received')).toBeEnabled()
  await press('Alt+c', ...'50', 'Enter')
  await expect(acts).toContainText(/€40\.00.*Take a deposit/)
  await press('Alt+w', 'Enter')
  await expect(acts).toContainText('Take a deposit')
  await expect(await orders.action('Correct the payment method')).toBeEnabled()
  await expect(orders.menu).not.toContainText('Correct the cash received')
})

test(
  'an exchange shows its card refund reminder only until the refund is confirmed',
  inSoak,
  async ({ till }) => {
    const counter = await openCounter(till, 'manager')
    const { page, lastSale, tender } = counter
    const { press } = countKeys(page)
    await counter.openEvent(event)
    await press('F1', 'F9')
    await expect(tender).toContainText('into the card terminal')
    await press('Enter')
    await lastSale.getByRole('link').click()
    await new OrdersPage(page).choose(/^Exchange/)
    await expect(page.getByText(/^Exchang/).first()).toBeVisible()
    await press('F2')
    await expect(tender).toContainText('Refund')
    await press('Enter')
    await expect(page.getByText('€8.00 is still to be refunded to the card')).toBeVisible()
    await expect(page.getByText('Refund €8.00 at the card terminal', { exact: true })).toBeVisible()
    await press('Shift+F10')
    await expect(page.getByText('€8.00 was refunded')).toBeVisible()
    await expect(page.getByText('is still to be refunded')).toBeHidden()
  },
)

test(
  'the card refund reminder reappears after a power cut, with a warning',
  inSoak,
  async ({ till, startTill }) => {
    const folder = await temporaryDataDir()
    const options = { endpoints: till.endpoints, dataDir: folder.dataDir }
    const title = 'Refund €16.00 at the card terminal'
    const first = await startTill(options)
    const counter = await openCounter(first)
    const { press } = countKeys(counter.page)
    await counter.openEvent(event)
    await press('F1', 'F9')
    await expect(counter.tender).toContainText('into the card terminal')
    await press('Enter')
    const number = await counter.orderNumber()
    await counter.lastSale.getByRole('link').click()
    await expect(new OrdersPage(counter.page).acts).toContainText('Reprint tickets')
    await press('Alt+v', 'Enter')
    await expect(counter.page.getByText(title, { exact: true })).toBeVisible()
    await first.kill()

    const again = await startTill(options)
    const { page } = await openCounter(again)
    const task = page.getByText(title, { exact: true })
    await expect(task).toBeVisible()
    await expect(page.getByText(`Order ${number}, from before the restart`)).toBeVisible()
    await page.keyboard.press('Shift+F10')
    await expect(task).toBeHidden()
    const orders = new OrdersPage(page)
    await orders.open()
    await orders.openOrder(number)
    await expect(page.getByRole('main')).toContainText('Refunded, card')
    await again.stop()
    await folder.remove()
  },
)

test(
  'cash received is corrected from fifty to twenty, and the change is shown in large figures',
  inSoak,
  async ({ counter, till }) => {
    const { page } = counter
    await counter.openEvent('Night Freight')
    await page.keyboard.press('F1')
    await page.keyboard.type('50')
    await page.keyboard.press('Enter')
    const number = await counter.orderNumber()
    const orders = new OrdersPage(page)
    await orders.open()
    await orders.openOrder(number)
    await page.keyboard.press('Alt+c')
    await expect(orders.acts).toContainText('€50.00 was entered, so the till showed €34.00 change.')
    const received = orders.acts.getByLabel('Cash actually received')
    await received.fill('10')
    await expect(orders.acts).toContainText('The cash payment was €16.00')
    await expect(orders.confirm).toBeDisabled()
    await received.fill('20')
    await expect(orders.acts).toContainText('€4.00')
    await expect(orders.acts).toContainText('ask for €30.00 back.')
    await expectAccessible(page)
    await received.press('Enter')
    await expect(orders.acts.getByRole('status')).toContainText('Change due: €4.00.')
    await expect(orders.timeline).toContainText('Cash received corrected')
    await expect(orders.timeline).toContainText('€50.00 to €20.00')
    const order = await storedOrder(till, number)
    expect(order).toMatchObject({
      totalMinor: 16_00,
      payments: [{ amountMinor: 16_00, tenderedMinor: 20_00 }],
    })
  },
)
