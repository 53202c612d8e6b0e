import { countKeys } from '../drivers/counted-keys'
import { scan } from '../drivers/scanner'
import { watchBooks } from '../drivers/watched-books'
import { expect, test } from '../fixtures'
import { inSoak, journey } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { OrdersPage } from '../pages/orders-page'

test(
  'a reservation has a ticket removed, gains a child ticket, a note and another seat, and is collected in two parts',
  journey,
  async ({ till }) => {
    const counter = await openCounter(till)
    const { page, lastSale } = counter
    const { acts } = new OrdersPage(page)
    const hand = countKeys(page)
    const { press } = hand
    await counter.openEvent('The Salt Road') // adult €38, child €19
    await press('4', 'F1', 'Control+Enter', ...'Quigley', 'Enter')
    await expect(lastSale).toContainText('not paid yet')
    const path = (await lastSale.getByRole('link').getAttribute('href')) ?? ''
    await counter.openEvent('Night Freight')
    const open = async () => {
      await page.evaluate(path => location.assign(path), path)
      await expect(acts).toContainText('Take a deposit')
    }
    await open()

    const before = hand.pressed
    await press('4', 'Delete', 'Enter')
    await expect(acts).toContainText('The reservation now costs €114.00')
    expect(hand.pressed - before).toBeLessThanOrEqual(4)
    await press('3', 'Alt+p', 'F2', 'Enter')
    await expect(acts).toContainText('The reservation now costs €95.00')
    await press('Alt+n', ...'Comes late', 'Enter')
    await expect(page.getByRole('main')).toContainText('Comes late')

    await press('Alt+o')
    await expect(page.getByText(/^Changing reservation/)).toBeVisible()
    await press('F1', 'Enter')
    await expect(acts).toContainText('The reservation now costs €133.00')
    await page.getByRole('link', { name: 'Counter' }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Night Freight')
    await expect(counter.basket).not.toContainText('€133')
    await open()
    // Keys pressed immediately afterwards also apply to the order.
    await press('Alt+o')
    await expect(page.getByText(/^Changing reservation/)).toBeVisible()
    await press('F1', 'Enter', '5', 'Delete')
    await expect(acts).toContainText('New total€133.00')
    await press('Enter')
    await expect(acts).toContainText('The reservation now costs €133.00')
    await page.getByRole('link', { name: 'Counter' }).click()

    await open()
    await expect(page.getByRole('main')).toContainText('now 4 tickets for €133.00')
    await press('Alt+t', 'Alt+v')
    await expect(acts).toContainText('Discount codes can only be applied before tickets are reserved')
    await press('Escape')
    await press('1', 'Alt+t')
    await expect(acts).toContainText('This pays for all 4 tickets')
    await press('Escape', 'Alt+h', 'Enter')
    await expect(acts).toContainText('Exact cash€38.00')
    await press('5', '0', 'Enter')
    await expect(acts).toContainText(/\d paid: Cash.*€12\.00/)
    await open()
    await press('Alt+t')
    await expect(acts).toContainText('Exact cash€95.00')
    // As at the counter, entering too little cash and pressing the card key puts the remainder on the card.
    await press('2', '0', 'F9')
    await expect(acts).toContainText(/Cash.*€20\.00.*Card.*€75\.00/)
  },
)

test('a collection keeps its merchandise item while a split payment is open', inSoak, async ({ counter }) => {
  const { page, lastSale } = counter
  const orders = new OrdersPage(page)
  const { press } = countKeys(page)
  await counter.openEvent('Night Freight')
  await press('F1', 'F1', 'Control+Enter', ...'Devlin', 'Enter')
  await expect(lastSale).toContainText('not paid yet')
  const number = await counter.orderNumber()
  await lastSale.getByRole('link').click()
  await orders.choose(/^Take payment/)
  await orders.act(/^Programme/).click()
  await press('2', '0', 'F9')
  await expect(orders.acts).toContainText('Card terminal')
  const form = orders.acts.getByRole('region', { name: /^Take payment/ })
  const entered = (await form.textContent()) ?? ''
  await orders.open()
  await orders.openOrder(number)
  await expect(form).toContainText('1 × Programme')
  await expect(form).toHaveText(entered)
  // Without a split payment, the form reopens with only the tickets.
  await press('Escape', 'Escape', 'Escape', 'Escape', 'Alt+t')
  await expect(form).toContainText('Exact cash€32.00')
})

test(
  'a card refund stays due until the cashier confirms it, even after a reload',
  inSoak,
  async ({ till }) => {
    const counter = await openCounter(till, 'manager')
    const { page, lastSale, tender } = counter
    const { press } = countKeys(page)
    await counter.openEvent('Night Freight')
    await press('F1', 'F1', 'F9')
    await expect(tender).toContainText('into the card terminal')
    await press('Enter')
    await expect(lastSale).toContainText('€32 by card')
    await lastSale.getByRole('link').click()
    await expect(new OrdersPage(page).act(/^Refund/)).toBeVisible()
    await press('1', 'Alt+r', 'Enter')
    const task = page.getByText('Refund €16.00 at the card terminal', { exact: true })
    await expect(task).toBeVisible()
    await page.reload()
    await expect(task).toBeVisible()
    await expect(page.getByRole('main')).toContainText('refund due')
    await expect(page.getByRole('main')).not.toContainText(/(?<!not yet |to be )refunded/i)
    await press('Shift+F10')
    await expect(task).toBeHidden()
    await expect(page.getByRole('main')).toContainText(/(?<!not yet |to be )refunded/i)
    await expect(page.getByRole('main')).not.toContainText('has just updated this order')
  },
)

test(
  'an undone card sale prompts for its refund only until the refund is confirmed',
  inSoak,
  async ({ till }) => {
    const counter = await openCounter(till, 'manager')
    const { press } = countKeys(counter.page)
    await counter.openEvent('Night Freight')
    await press('F1', 'F9')
    await expect(counter.tender).toContainText('into the card terminal')
    await press('Enter')
    await counter.orderNumber()
    await press('Control+z', 'Enter')
    await expect(counter.page.getByText('Refund €16.00 at the card terminal', { exact: true })).toBeVisible()
    await expect(counter.basket).toContainText('Refund €16.00')
    await press('Shift+F10')
    await expect(counter.basket).not.toContainText('Refund')
  },
)

test(
  'a scan does not answer a prompt, and a cashier takes over the till with her PIN',
  inSoak,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1 })
    const counter = await openCounter(till, 'manager')
    const { page, tender } = counter
    const { press } = countKeys(page)
    await counter.openEvent('Night Freight')
    await press('F1', 'Enter')
    await counter.orderNumber()
    await press('Control+z', 'Enter')
    await expect(counter.basket).toContainText('Refund €16.00')
    using books = await watchBooks(till)
    await press('F1')
    await page.keyboard.type('9999', { delay: 60 })
    await press('Enter')
    await expect(tender).toContainText('The change would be')
    await scan(page, '4006381333931')
    await expect(page.getByText(/product/i)).toBeVisible()

    await press('Alt+q')
    await expect(page.getByLabel('PIN', { exact: true })).toBeFocused()
    await press(...'2468', 'Enter')
    await expect(page.getByRole('button', { name: /Nora Keane/ })).toBeVisible()
    await expect(counter.basket).not.toContainText('Refund')
    await counter.expectTotal('€16.00')
    expect(await books.areUnchanged()).toBe(true)
  },
)
