import { expectAccessible } from '../drivers/accessible'
import { expect, test } from '../fixtures'
import { inBothHosts, inSoak, journey } from '../hosts'
import type { CounterPage } from '../pages/counter-page'
import { OrdersPage } from '../pages/orders-page'
import { SignInPage } from '../pages/sign-in-page'

const event = 'Night Freight'

/** Sells two adult tickets for exact cash. @returns the order number */
async function sellTwo(counter: CounterPage): Promise<string> {
  const { page } = counter
  if (!(await counter.basket.isVisible())) await page.getByRole('link', { name: 'Counter' }).click()
  await counter.openEvent(event)
  const before = (await counter.lastSale.isVisible()) ? await counter.orderNumber() : undefined
  await page.keyboard.press('F1')
  await page.keyboard.press('F1')
  await counter.expectTotal('€32.00')
  await page.keyboard.press('Enter')
  return counter.orderNumber(before)
}

test(
  'a customer returns with a ticket, the order is found by number, and one of its two tickets is refunded',
  inBothHosts(journey),
  async ({ counter, till }) => {
    const number = await sellTwo(counter)
    const page = await till.openWindow()
    await new SignInPage(page).signInAs('manager')
    const orders = new OrdersPage(page)
    await orders.open()
    // The number as people say it, without the leading zeros.
    await orders.find(number.replace(/-0+/, '-').toLowerCase())
    await expect(page.getByRole('heading', { level: 1, name: number })).toBeVisible()

    await page
      .getByRole('checkbox', { name: /^Select / })
      .nth(1)
      .check()
    await orders.choose(/^Refund/)
    await expect(orders.confirm).toContainText('Refund €16.00 in cash')
    await orders.confirm.click()

    await expect(orders.acts.getByRole('status')).toContainText('Give the customer €16.00 from the drawer.')
    await expect(page.getByText(/Partly refunded/)).toBeVisible()
    await expect(orders.timeline).toContainText('Refunded')
    await expect(orders.timeline).toContainText('Aoife Sexton at T01')
    await expectAccessible(page)
    const voiding = await orders.action(/^Void/)
    await expect(voiding).toBeDisabled()
    await expect(voiding).toContainText('Part of this order has been returned.')
    await orders.closeMenu()
    await expect(page.getByRole('heading', { level: 1, name: number })).toBeVisible()
    await page.close()
  },
)

test('an accidental sale is voided straight away, using only the keyboard', async ({ counter }) => {
  const number = await sellTwo(counter)
  const { page } = counter
  const orders = new OrdersPage(page)
  await orders.open()
  await expect(orders.search).toBeFocused()
  await page.keyboard.type(number)
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { level: 1, name: number })).toBeVisible()
  await expect(orders.acts.getByRole('button')).toHaveText([
    /^Exchange/,
    /^Refund/,
    /^Reprint/,
    'More actions',
  ])
  // The Enter that chooses from the menu must not also confirm the form.
  await orders.act('More actions').press('Enter')
  await expect(orders.menu.getByRole('menuitem', { name: /^Void/ })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(orders.confirm).toContainText('Void and refund €32.00')
  await page.keyboard.press('Escape')
  await expect(orders.act('More actions')).toBeEnabled()
  await page.keyboard.press('Alt+v')
  await expect(orders.confirm).toContainText('Void and refund €32.00')
  await page.keyboard.press('Enter')
  await expect(orders.acts.getByRole('status')).toContainText(`${number} voided`)
  await expect(orders.act(/^(Void|Refund)/)).toHaveCount(0)
  await page.keyboard.press('Escape')
  await expect(orders.list).toContainText('Void')
})

test(
  'a counter reservation is found by name and collected in two parts, and the change is shown',
  inSoak,
  async ({ counter }) => {
    await counter.openEvent(event)
    for (const key of ['F1', 'F1', 'Control+Enter']) await counter.page.keyboard.press(key)
    await counter.page.getByLabel('Name for collection').fill('Ms Oyelaran')
    await counter.page.keyboard.press('Enter')
    const number = await counter.orderNumber()

    const orders = new OrdersPage(counter.page)
    await orders.open()
    await test.step('the filters find it too, and are still set after opening it', async () => {
      const filters = counter.page.getByRole('group', { name: 'Filters' })
      const found = orders.list.getByRole('link', { name: number })
      await filters.getByLabel('Status').selectOption('Unpaid reservations')
      await filters.getByLabel('Ordered from').fill('today')
      await expect(found).toBeVisible()
      await expect(orders.list.getByRole('row').filter({ hasNotText: 'Reserved' })).toHaveText([/^Number/])
      await found.click()
      await counter.page.getByRole('main').getByRole('link', { name: 'Orders' }).click()
      await expect(filters.getByLabel('Status')).toHaveValue('reserved')
      await filters.getByLabel('Ordered until').fill('soon')
      await filters.getByLabel('Ordered until').press('Enter')
      await expect(filters).toContainText('Enter a date')
      await filters.getByLabel('Ordered until').fill('1 Jan 2020')
      await expect(counter.page.getByText('No orders match these filters')).toBeVisible()
      await filters.getByRole('button', { name: 'Clear filters' }).click()
      await filters.getByLabel('Payment method').selectOption('Cash')
      await expect(counter.page.getByText('Showing the first 20 orders.')).toBeVisible()
      await expect(found).toBeHidden()
      await counter.page.getByRole('button', { name: 'Show more' }).click()
      await expect(orders.list.getByRole('link')).toHaveCount(40)
      await filters.getByRole('button', { name: 'Clear filters' }).click()
    })
    await orders.find('oyelaran')
    await expect(counter.page.getByRole('heading', { level: 1, name: number })).toBeVisible()
    await expect(counter.page.getByText('Reserved').first()).toBeVisible()
    await counter.page.keyboard.press('Alt+t')
    const { keyboard } = counter.page
    await expect(orders.acts).toContainText('Exact cash')
    await keyboard.type('30')
    await expect(orders.acts).toContainText('€2.00 short')
    // €12 by card and the rest in cash.
    for (const key of ['Escape', 'F10', ...'12', 'F9']) await keyboard.press(key)
    await expect(orders.acts).toContainText('Still to pay€20.00')
    for (const key of [...'38', 'Enter']) await keyboard.press(key)
    await expect(orders.acts).toContainText('€18.00')
    await keyboard.press('Enter')
    // The order is stored as `paying` before the card is charged, so it survives a reload and keeps its places.
    await expect(counter.tender).toContainText('Key €12.00 into the card terminal')
    await expect(counter.tender).toContainText('Put the €38.00 cash in the drawer')
    await counter.page.reload()
    await expect(counter.tender).toContainText('Did the card terminal charge €12.00?')
    await counter.page.keyboard.press('Alt+y')
    await expect(counter.lastSale).toContainText('€18.00')
    await expect(counter.lastSale).toContainText(number)
    await orders.open()
    await orders.openOrder(number)
    await expect(counter.page.getByText('Sold').first()).toBeVisible()
    await expectAccessible(counter.page)
  },
)

test('an unrecognised code shows a message', inSoak, async ({ counter }) => {
  const orders = new OrdersPage(counter.page)
  await orders.open()
  await orders.find('T01-999999')
  await expect(counter.page.getByText('Nothing found for “T01-999999”')).toBeVisible()
  await orders.find(`AEAQ${'K'.repeat(120)}`)
  await expect(counter.page.getByText('No order has this code.')).toBeVisible()
  await expectAccessible(counter.page)
})

test(
  'an order from another till opens, and changes made there appear here immediately',
  inSoak,
  async ({ counter, till, startTill }) => {
    const number = await sellTwo(counter)
    const other = await startTill({ endpoints: till.endpoints })
    const page = await other.openWindow()
    await new SignInPage(page).signInAs('manager')
    const there = new OrdersPage(page)
    await there.open()
    await there.openOrder(number)
    const here = new OrdersPage(counter.page)
    await here.open()
    await here.openOrder(number)

    await there.choose(/^Refund/)
    await there.acts.getByRole('button', { name: 'All 2 tickets' }).click()
    await there.confirm.click()
    await expect(
      here.page.getByText(/^Aoife Sexton has just updated this order at T\d\d: Refunded\.$/),
    ).toBeVisible()
    await expect(here.act(/^Refund/)).toBeHidden()
    await page.close()
  },
)

test('a sold seat leads to its order, and an unsold seat is reported as available', async ({ counter }) => {
  const orders = new OrdersPage(counter.page)
  await orders.open()
  await orders.search.fill('Row A 1')
  await expect(counter.page.getByText(/^\d+\+? orders?$/)).toBeVisible()
  await expect(orders.list.getByRole('row').nth(1)).toContainText(/Row A, seats? 1\b/)
  // Several events have this seat. Like the arrow key, Enter moves the focus to the list. A second Enter opens the
  // result.
  await orders.search.press('Enter')
  await expect(orders.list.getByRole('link').first()).toBeFocused()
  await orders.search.press('ArrowDown')
  await counter.page.keyboard.press('Enter')
  await expect(counter.page.getByRole('heading', { level: 1 })).toContainText(/^[TF]\d\d-\d{6}$/)
})

test(
  'a customer is created at the counter during a sale, and their order is found by name',
  inSoak,
  async ({ counter }) => {
    const { page } = counter
    await counter.openEvent(event)
    await page.keyboard.press('F1')
    await counter.basket.getByRole('button', { name: 'Add a customer' }).click()
    await page.keyboard.type('Zoë Quist')
    await expect(counter.basket.getByRole('option', { name: 'New customer “Zoë Quist”' })).toBeVisible()
    await page.keyboard.press('Enter')
    await expect(counter.basket.getByRole('form', { name: 'New customer' })).toBeVisible()
    await page.keyboard.type('maura.cotter@example.org', { delay: 50 })
    await page.keyboard.press('Enter')
    await expect(counter.basket.getByRole('alert')).toContainText(
      'Maura Cotter already has the email address',
    )
    await counter.basket.getByLabel('Email (optional)').fill('zoe@example.com')
    await expectAccessible(page)
    await page.keyboard.press('Enter')
    await expect(counter.basket.getByRole('button', { name: 'Zoë Quist', exact: true })).toBeVisible()
    await page.evaluate('document.activeElement?.blur()')
    await page.keyboard.press('Enter')
    const number = await counter.orderNumber()

    const orders = new OrdersPage(page)
    await orders.open()
    await orders.find('quist zoe')
    await expect(page.getByRole('heading', { level: 1, name: number })).toBeVisible()
    await expect(page.getByText('zoe@example.com')).toBeVisible()

    // The next sale starts without a name, and typing a few letters finds the earlier customer.
    await page.getByRole('link', { name: 'Counter' }).click()
    await counter.openEvent(event)
    await page.keyboard.press('F1')
    await counter.basket.getByRole('button', { name: 'Add a customer' }).click()
    await page.keyboard.type('qui')
    await expect(counter.basket.getByRole('option').first()).toContainText('zoe@example.com')
    await page.keyboard.press('Enter')
    await expect(counter.basket.getByRole('button', { name: 'Zoë Quist', exact: true })).toBeVisible()
  },
)

test('the change from a collection replaces the refund shown for an earlier undo', async ({ counter }) => {
  const { page, lastSale, basket } = counter
  const press = async (...keys: string[]) => {
    for (const key of keys) await page.keyboard.press(key)
  }
  await counter.openEvent(event)
  await press('F1', 'Control+Enter')
  await page.getByLabel('Name for collection').fill('Mr Tansey')
  await press('Enter')
  const reserved = await counter.orderNumber()
  await press('F1', 'Enter')
  await counter.orderNumber(reserved)
  await press('Control+z')
  await page.getByRole('button', { name: /^Undo/ }).click()
  await expect(basket).toContainText('was undone')

  const orders = new OrdersPage(page)
  await orders.open()
  await orders.openOrder(reserved)
  await press('Alt+t')
  await expect(orders.acts).toContainText('Exact cash')
  await press('5', '0', 'Enter')
  await expect(orders.acts).toContainText(/T\d\d-\d{6} paid/)
  await page.getByRole('link', { name: 'Counter', exact: true }).first().click()
  await expect(lastSale).toContainText('€34.00')
})
