import { countKeys } from '../drivers/counted-keys'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { OrdersPage } from '../pages/orders-page'

const event = 'Night Freight' // adult €16

test(
  'a deposit after a declined card shows its change, and its collection cannot be undone at the counter',
  inSoak,
  async ({ counter }) => {
    const { page, lastSale, tender } = counter
    const { acts, timeline } = new OrdersPage(page)
    const { press } = countKeys(page)
    await counter.openEvent(event)
    await press('3', 'F1', 'Control+Enter', ...'Hanlon', 'Enter')
    await lastSale.getByRole('link').click()
    await expect(acts).toContainText('Take a deposit')
    await press('Alt+a', '3', '0', 'F9')
    await expect(tender).toContainText('into the card terminal')
    await press('Alt+n', '5', '0', 'Enter')
    await expect(lastSale).toContainText(/Change due.*€30\.00 deposit.*Still to pay: €18\.00€20\.00/)
    await lastSale.getByRole('link').click()
    await expect(timeline).toContainText('replacing a card payment that failed')

    await press('Alt+t', 'Enter')
    await expect(acts).toContainText(/T\d\d-\d{6} paid/)
    await page.getByRole('link', { name: 'Counter', exact: true }).click()
    await expect(lastSale).toContainText('No change')
    await press('Control+z', 'Enter')
    await expect(counter.notice).toContainText('click the order number to open the order')
    await lastSale.getByRole('link').click()
    await expect(acts).toContainText('Reprint tickets')
    await press('Alt+v')
    await expect(acts).toContainText(
      /reservation will not be restored.*deposit of €30\.00.*supervisor must approve/,
    )
  },
)

test(
  'Enter neither releases nor voids a whole order when only part of it is selected',
  inSoak,
  async ({ counter }) => {
    const { page, lastSale } = counter
    const { acts } = new OrdersPage(page)
    const { press } = countKeys(page)
    for (const { making, key, instead, done } of [
      {
        making: ['Control+Enter', ...'Garvey'],
        key: 'Alt+l',
        instead: 'Remove tickets',
        done: 'was released',
      },
      { making: [], key: 'Alt+v', instead: 'Refund', done: ' voided' },
    ]) {
      await counter.openEvent(event)
      await press('3', 'F1', ...making, 'Enter')
      await lastSale.getByRole('link').click()
      await expect(acts).toContainText('More actions')
      await press('1', key, 'Enter', 'Enter')
      await expect(acts).toContainText(`use ${instead}`)
      await expect(acts).toContainText('Cancel the whole order?')
      await press('Alt+y')
      await expect(acts).toContainText(done)
      await page.getByRole('link', { name: 'Counter', exact: true }).click()
      await expect(lastSale).toBeHidden()
    }
  },
)

test(
  'F9 refunds to the card, and a key that the form does not support shows a message and blocks the next Enter',
  inSoak,
  async ({ till }) => {
    const counter = await openCounter(till, 'manager')
    const { page } = counter
    const { acts, confirm } = new OrdersPage(page)
    const { press } = countKeys(page)
    await counter.openEvent(event)
    await press('F1', 'Enter')
    await counter.lastSale.getByRole('link').click()
    await expect(acts).toContainText('Refund')
    await press('Alt+r')
    for (const key of ['F10', 'Alt+J']) {
      await press(key)
      await expect(acts).toContainText(`${key} does nothing in this form.`)
      await press('Enter')
      await expect(acts).toContainText('in case you pressed it by accident')
    }
    await press('F9')
    await expect(confirm).toContainText('Refund €16.00 by card')
  },
)

test(
  'a key pressed straight after a digit applies to the ticket that the digit selected',
  inSoak,
  async ({ till }) => {
    const counter = await openCounter(till, 'manager')
    const { page } = counter
    const { acts } = new OrdersPage(page)
    await counter.openEvent(event)
    await countKeys(page).press('F1', 'F1', 'Enter')
    await counter.lastSale.getByRole('link').click()
    await expect(acts).toContainText('Refund')
    await Promise.all([page.keyboard.press('1'), page.keyboard.down('Alt'), page.keyboard.press('r')])
    await page.keyboard.up('Alt')
    await expect(acts).toContainText('Refund: 1 ticket')
  },
)
