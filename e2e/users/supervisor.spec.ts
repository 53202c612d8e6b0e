import { expectAccessible } from '../drivers/accessible'
import { setPin } from '../drivers/supervisor'
import { expect, test } from '../fixtures'
import { inSoak, journey } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { OrdersPage } from '../pages/orders-page'

test(
  'a supervisor comps one of two seats at a cashier’s till, with a PIN and a reason',
  journey,
  async ({ counter, till }) => {
    await setPin(till, '4711')
    const { page, basket } = counter
    await counter.openEvent('The Salt Road')
    await page.keyboard.press('F1')
    await page.keyboard.press('F1')
    await counter.expectTotal('€76.00')
    await page.keyboard.press('Shift+ArrowDown')
    await page.keyboard.press('Alt+p')

    const form = page.getByRole('form', { name: 'Override price' })
    await form.getByRole('button', { name: /Issue comp/ }).click()
    await expect(form.getByText('Enter a reason. It is saved with the order.')).toBeVisible()
    await form.getByLabel('Reason').fill('Press')
    await form.getByLabel('Supervisor').selectOption({ label: 'Aoife Sexton' })
    await form.getByLabel('PIN').fill('0000')
    await page.keyboard.press('Enter')
    await expect(form.getByRole('alert')).toContainText('The PIN is incorrect. You have 4 more attempts')
    await counter.expectTotal('€76.00')

    await form.getByLabel('PIN').fill('4711')
    await page.keyboard.press('Enter')
    await expect(form).toBeHidden()
    await counter.expectTotal('€38.00')
    await expect(basket.getByText('Comp · Press')).toBeVisible()

    await page.keyboard.press('Enter')
    await counter.orderNumber()
  },
)

test(
  'an order from last week is voided with a supervisor’s PIN, and its seat goes back on sale',
  inSoak,
  async ({ counter, till }) => {
    await setPin(till, '4711')
    const { page } = counter
    const orders = new OrdersPage(page)
    await orders.open()
    await orders.search.fill('Row A 2')
    await expect(orders.list.getByRole('row').nth(1)).toContainText(/Row A, seats? (1–|1, 2|2)/)
    await orders.list.getByRole('row').nth(1).click()
    await expect(orders.timeline).toContainText('Sold')
    await page.keyboard.press('Alt+v')
    await expect(orders.acts).toContainText('supervisor')
    await expect(orders.confirm).toBeDisabled()
    await orders.acts.getByLabel('Supervisor').selectOption({ label: 'Aoife Sexton' })
    await orders.acts.getByLabel('PIN').press('Enter')
    await expect(orders.acts).toContainText('Enter four to eight digits.')
    await orders.acts.getByLabel('PIN').pressSequentially('1234', { delay: 100 })
    await page.keyboard.press('Enter')
    await expect(orders.acts.getByRole('alert')).toContainText('4 more attempts before it is locked')
    await expectAccessible(page)
    await orders.acts.getByLabel('PIN').fill('4711')
    await page.keyboard.press('Enter')
    await expect(orders.acts.getByRole('status')).toContainText(' voided')
    await expect(orders.timeline).toContainText('Voided')
    await expect(orders.timeline).toContainText('approved by Aoife Sexton')
  },
)

test(
  'five wrong attempts across two tills lock the PIN at both, and setting a new PIN unlocks it',
  inSoak,
  async ({ counter, till, startTill }) => {
    await setPin(till, '4711')
    const other = await openCounter(await startTill({ endpoints: till.endpoints }))
    const give = async ({ page }: typeof counter, pin: string) => {
      const form = page.getByRole('form', { name: 'Override price' })
      await form.getByLabel('PIN').fill(pin)
      await page.keyboard.press('Enter')
      return form.getByRole('alert')
    }
    for (const window of [counter, other]) {
      await window.openEvent('Night Freight')
      for (const key of ['F1', 'Alt+p']) await window.page.keyboard.press(key)
      const form = window.page.getByRole('form', { name: 'Override price' })
      await form.getByLabel('Reason').fill('Press')
      await form.getByLabel('Supervisor').selectOption({ label: 'Aoife Sexton' })
    }
    for (const [window, left] of [
      [counter, '4 more attempts'],
      [other, '3 more attempts'],
      [counter, '2 more attempts'],
      [other, 'one more attempt'],
    ] as const)
      await expect(await give(window, '0000')).toContainText(left)
    await expect(await give(counter, '0000')).toContainText('Aoife Sexton’s PIN is locked')
    await expect(await give(other, '4711')).toContainText('Aoife Sexton’s PIN is locked')

    await setPin(till, '8118')
    await (await give(other, '8118')).waitFor({ state: 'hidden' })
    await other.expectTotal('€0.00')
    await expect(other.basket.getByText('Comp · Press')).toBeVisible()
  },
)
