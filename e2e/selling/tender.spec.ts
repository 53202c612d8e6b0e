import { keyspace } from '../../electron/data/keyspace/index'
import { expectAccessible } from '../drivers/accessible'
import { countKeys } from '../drivers/counted-keys'
import { giveGiftCard } from '../drivers/gift-card'
import { expect, test } from '../fixtures'
import { inSoak, mainJourney } from '../hosts'
import { type CounterPage, openCounter } from '../pages/counter-page'
import { OrdersPage } from '../pages/orders-page'
import { SettingsPage } from '../pages/settings-page'
import { SignInPage } from '../pages/sign-in-page'

const event = 'Night Freight' // adult €16, child €8

const atTerminal = (counter: CounterPage, sum: string) =>
  counter.page.getByRole('status', { name: `Key ${sum} into the card terminal` })
const wasIt = (counter: CounterPage, sum: string) =>
  counter.page.getByRole('alert', { name: `Did the card terminal charge ${sum}?` })

test('a card sale takes four keys', mainJourney, async ({ counter }) => {
  await counter.openEvent(event)
  const keys = countKeys(counter.page)
  await keys.press('F1', 'F1', 'F9')
  await expect(atTerminal(counter, '€32.00')).toBeVisible()
  await keys.press('Enter')
  await expect(counter.lastSale).toContainText('Last sale, paid')
  await counter.orderNumber()
  expect(keys.pressed).toBeLessThanOrEqual(4)
})

test('after a declined card the customer pays in cash, and the places stay held throughout', async ({
  counter,
}) => {
  await counter.openEvent(event)
  const before = await counter.placesLeft()
  const { keyboard } = counter.page
  await keyboard.press('F1')
  await keyboard.press('F9')
  await expect(atTerminal(counter, '€16.00')).toBeVisible()
  await keyboard.press('Alt+n')
  await expect(counter.page.getByText('The card was not charged: €16.00 is still due')).toBeVisible()
  await expect.poll(() => counter.placesLeft()).toBe(before - 1)
  await keyboard.type('20')
  await keyboard.press('Enter')
  await expect(counter.lastSale).toContainText('€4.00')
  await expect.poll(() => counter.placesLeft()).toBe(before - 1)
})

for (const { handed, keys, says, change } of [
  { handed: '50', keys: [], says: /Cash instead.*€18\.00/, change: '€18.00' },
  { handed: '25', keys: ['2', '0'], says: /Take another €7\.00.*€13\.00/, change: '€13.00' },
  { handed: '40', keys: ['F10', 'Enter'], says: /Sell.*€8\.00/, change: '€8.00' },
])
  test(`the change from €${handed} in hand pays for a declined card`, async ({ counter }) => {
    await counter.openEvent(event)
    const { press } = countKeys(counter.page)
    await press('F1', 'F1', 'F10', ...'10', 'F9', ...handed, 'Enter', 'Enter')
    await expect(atTerminal(counter, '€10.00')).toBeVisible()
    await press('Alt+n')
    await expect(counter.tender).toContainText('Cash instead')
    await press(...keys)
    await expect(counter.tender).toContainText(says)
    await press('Enter')
    await expect(counter.lastSale).toContainText(change)
  })

test(
  'after no response and a reload, the cashier confirms whether the card was charged, and each answer is handled',
  inSoak,
  async ({ counter }) => {
    await counter.openEvent(event)
    const { page } = counter
    const unanswered = async () => {
      await page.keyboard.press('F1')
      await page.keyboard.press('F9')
      await expect(atTerminal(counter, '€16.00')).toBeVisible()
      await page.reload()
      await expect(wasIt(counter, '€16.00')).toBeVisible()
    }
    await unanswered()
    await page.keyboard.press('Alt+y')
    const sold = await counter.orderNumber()

    const before = await counter.placesLeft()
    await unanswered()
    await page.getByRole('button', { name: /^No, not charged/ }).click()
    await page.getByRole('button', { name: /^Release seats/ }).click()
    await expect(counter.notice).toContainText('was released. Nothing was charged')
    await expect.poll(() => counter.placesLeft()).toBe(before)
    await expect(counter.lastSale).toContainText(sold)

    await page.keyboard.press('Escape')
    await unanswered()
    await page.keyboard.press('Alt+r')
    await expect(counter.notice).toContainText('€16.00 must be refunded to the card')
    const task = counter.page.getByText('Refund €16.00 at the card terminal', { exact: true })
    await expect(task).toBeVisible()
    await counter.page.keyboard.press('Shift+F10')
    await expect(task).toBeHidden()
    await expect.poll(() => counter.placesLeft()).toBe(before)
  },
)

test(
  'a card terminal payment is recovered after the application is killed',
  inSoak,
  async ({ till, startTill }) => {
    const first = await startTill({ endpoints: till.endpoints })
    const counter = await openCounter(first)
    await counter.openEvent(event)
    await counter.page.keyboard.press('F2')
    await counter.page.keyboard.press('F9')
    await expect(atTerminal(counter, '€8.00')).toBeVisible()
    await first.kill()
    const second = await startTill({ endpoints: till.endpoints, dataDir: first.dataDir })
    const again = await openCounter(second)
    await expect(wasIt(again, '€8.00')).toBeVisible()
    await again.page.getByRole('button', { name: 'Ask me later' }).click()
    const open = again.page.getByRole('region', { name: 'A card payment is pending' })
    await open.getByRole('button', { name: 'Resolve' }).click()
    await again.page.getByRole('button', { name: /^Yes, charged/ }).click()
    await expect(again.lastSale).toContainText('Last sale, paid')
    await expect(open).toBeHidden()
  },
)

test('mouse only: a split between cash and card, after removing an earlier part', async ({ counter }) => {
  await counter.openEvent(event)
  const { page, tender } = counter
  await page.getByRole('button', { name: 'Adult: add one' }).click()
  await page.getByRole('button', { name: 'Adult: add one' }).click()
  await tender.getByRole('button', { name: /^Split/ }).click()
  await page.getByLabel('Payment amount').fill('12')
  await tender.getByRole('button', { name: /^Cash/ }).click()
  await tender.getByRole('button', { name: 'Remove Cash' }).click()
  await page.getByLabel('Payment amount').fill('20')
  await tender.getByRole('button', { name: /^Cash/ }).click()
  await expect(tender).toContainText('Still to pay€12.00')
  await tender.getByRole('button', { name: /^Card/ }).click()
  await tender.getByRole('button', { name: /^Card terminal, €12.00/ }).click()
  await expect(atTerminal(counter, '€12.00')).toContainText('Key €12.00')
  await tender.getByLabel('Last 4').fill('12')
  await expect(tender).toContainText('Enter the last four digits only')
  await tender.getByLabel('Last 4').fill('1234')
  await tender.getByRole('button', { name: /^Charged/ }).click()
  await expect(counter.lastSale).toContainText('Last sale, paid')
})

test(
  'two friends each pay half by card: one card is charged, and the other is declined and replaced by cash',
  inSoak,
  async ({ counter }) => {
    await counter.openEvent(event)
    const before = await counter.placesLeft()
    const { page, tender } = counter
    for (const key of ['F1', 'F1', 'F10']) await page.keyboard.press(key)
    await page.keyboard.type('16')
    for (const key of ['F9', 'F9', 'Enter']) await page.keyboard.press(key)
    const cards = tender.getByRole('list', { name: 'Cards for this sale' })
    await expect(cards).toContainText('€16.00in progress€16.00next')
    await page.keyboard.press('Enter')
    await expect(cards).toContainText('€16.00charged€16.00in progress')
    // After a reload, the till asks only about the pending card payment. The other card payment still counts as paid.
    await page.reload()
    await expect(wasIt(counter, '€16.00')).toContainText('€16.00charged')
    await page.keyboard.press('Alt+n')
    await expect(page.getByText('The card was not charged: €16.00 is still due')).toBeVisible()
    await expectAccessible(page)
    await expect.poll(() => counter.placesLeft()).toBe(before - 2)
    await page.keyboard.type('20')
    await page.keyboard.press('Enter')
    await expect(counter.lastSale).toContainText('€4.00')
    await expect.poll(() => counter.placesLeft()).toBe(before - 2)
  },
)

test('a gift card with too low a balance leaves the rest to pay in cash', async ({ counter, till }) => {
  const keys = await giveGiftCard(till)
  await counter.openEvent(event)
  const { keyboard } = counter.page
  await keyboard.press('F1')
  await keyboard.press('F1')
  await keyboard.press('Alt+g')
  await keyboard.type('nothing-like-it')
  await keyboard.press('Enter')
  await expect(counter.tender.getByRole('alert')).toContainText('There is no gift card “nothing-like-it”')
  await counter.page.getByLabel('Gift card code').fill(`${'x'.repeat(10_000)}`)
  await keyboard.press('Enter')
  await expect(counter.tender.getByRole('alert')).toContainText('There is no gift card')
  await counter.page.getByLabel('Gift card code').fill('GIFT-25')
  await keyboard.press('Enter')
  await expect(counter.tender).toContainText('Still to pay€7.00')
  await keyboard.type('10')
  await keyboard.press('Enter')
  await expect(counter.tender.getByRole('button', { name: /Sell.*change €3.00/ })).toBeVisible()
  await keyboard.press('Enter')
  await expect(counter.lastSale).toContainText('€3.00')
  const kv = await keys.get(keyspace.gift.key('GIFT-25'))
  expect(kv && keyspace.gift.read(kv).balanceMinor).toBe(0)
  keys.close()
})

test(
  'when a card is declined alongside a gift card, the gift card pays its part once and cash pays the rest',
  inSoak,
  async ({ counter, till }) => {
    const keys = await giveGiftCard(till)
    await counter.openEvent(event)
    const { keyboard } = counter.page
    for (const key of ['F1', 'F1', 'Alt+g']) await keyboard.press(key)
    await counter.page.getByLabel('Gift card code').fill('GIFT-25')
    await keyboard.press('Enter')
    await expect(counter.tender).toContainText('Still to pay€7.00')
    await keyboard.press('F9')
    await keyboard.press('Enter')
    await expect(atTerminal(counter, '€7.00')).toBeVisible()
    await keyboard.press('Alt+n')
    await expect(counter.page.getByText('The card was not charged: €7.00 is still due')).toBeVisible()
    await expectAccessible(counter.page)
    await keyboard.type('10')
    await keyboard.press('Enter')
    await expect(counter.lastSale).toContainText('€3.00')
    const number = await counter.orderNumber()
    const kv = await keys.get(keyspace.gift.key('GIFT-25'))
    expect(kv && keyspace.gift.read(kv).balanceMinor).toBe(0)
    keys.close()

    const orders = new OrdersPage(counter.page)
    await orders.open()
    await orders.openOrder(number)
    const main = counter.page.getByRole('main')
    await expect(main).toContainText('€10.00 received, €3.00 change')
    await expect(main).toContainText('not charged')
  },
)

test('some places are reserved for a customer, and others go on an invoice that is not yet counted as takings', async ({
  counter,
}) => {
  await counter.openEvent('The Salt Road')
  const { keyboard } = counter.page
  await keyboard.press('F1')
  await expect(counter.basket.getByRole('timer')).toBeVisible()
  await keyboard.press('Control+Enter')
  await keyboard.press('Enter')
  await expect(counter.tender).toContainText('Enter the name of the person collecting')
  await counter.page.getByLabel('Name for collection').fill('x'.repeat(200))
  await expect(counter.tender).toContainText('Use up to 80 characters')
  await counter.page.getByLabel('Name for collection').fill('Ms Adeyemi')
  await keyboard.press('Enter')
  await expect(counter.lastSale).toContainText('Reserved until')
  await expect(counter.lastSale).toContainText('not paid yet')

  await keyboard.press('F1')
  await expect(counter.basket.getByRole('timer')).toBeVisible()
  await keyboard.press('Alt+i')
  await expect(counter.tender).toContainText('only counts as received once the invoice is paid')
  // A second press must not close the form, or Enter would sell for cash.
  await keyboard.press('Alt+i')
  await keyboard.press('Enter')
  await expect(counter.tender.getByRole('alert')).toContainText('Fill in name or company, street')
  const fields = {
    'Name or company': 'Scoil Bhríde',
    Street: 'Main Street 1',
    Postcode: 'D02',
    City: 'Dublin',
  }
  for (const [label, value] of Object.entries(fields))
    await counter.page.getByLabel(label, { exact: true }).fill(value)
  await expect(counter.page.getByLabel('Country')).toHaveValue('IE')
  await counter.page.getByLabel('Country').focus()
  await keyboard.press('Enter')
  await expect(counter.lastSale).toContainText(/Invoice T\d\d-I\d{6}/)
  await keyboard.press('Control+z')
  await expect(
    counter.page.getByText('To undo a collection, invoice or deposit, click the order number'),
  ).toBeVisible()
})

test('insufficient, negative and absurd amounts sell nothing and lose nothing', async ({ counter }) => {
  await counter.openEvent(event)
  const received = counter.page.getByLabel('Cash received')
  await counter.page.keyboard.press('F1')
  for (const amount of ['5', '0', '-50', '99999999999999', '1e9', 'twenty']) {
    await received.fill(amount)
    await counter.page.keyboard.press('Enter')
  }
  await received.fill('5')
  await expect(counter.tender).toContainText('€11.00 short')
  await expect(counter.pay).toBeDisabled()
  await expect(counter.lastSale).toBeHidden()
  await counter.expectTotal('€16.00')
})

test(
  'a simulated card terminal can approve, decline or fail to respond',
  inSoak,
  async ({ counter, till }) => {
    const { page } = counter
    const office = await till.openWindow()
    await new SignInPage(office).signInAs('manager')
    const settings = new SettingsPage(office)
    await settings.open()
    await settings.askCards('Simulated terminal for training')
    await expect(page.getByText('Training card terminal: no card is charged')).toBeVisible()
    await counter.openEvent(event)
    await page.keyboard.press('F1')
    await page.keyboard.press('F9')
    await expect(page.getByText('Waiting for a card payment of €16.00')).toBeVisible()
    await page.getByRole('button', { name: /^Declined/ }).click()
    await page.getByRole('button', { name: /^Retry card/ }).click()
    await page.getByRole('button', { name: /^No response/ }).click()
    await page.keyboard.press('Alt+n')
    await page.keyboard.press('F9')
    await page.getByRole('button', { name: /^Approve/ }).click()
    await expect(counter.lastSale).toContainText('Last sale, paid')
    await settings.askCards('Standalone card terminal')
    await expect(page.getByText('Training card terminal')).toBeHidden()
    await office.close()
  },
)

test('every tender form passes axe', inSoak, async ({ counter }) => {
  const { page } = counter
  await counter.openEvent(event)
  await page.keyboard.press('F1')
  for (const key of ['F10', 'Alt+g', 'Control+Enter', 'Alt+i', 'Alt+v', 'Control+ArrowDown']) {
    await page.keyboard.press(key)
    await expectAccessible(page)
    await page.keyboard.press('Escape')
  }
  await page.keyboard.press('F9')
  await expect(atTerminal(counter, '€16.00')).toBeVisible()
  await expectAccessible(page)
  // In a quick double press, the second press must not answer the next prompt.
  await page.keyboard.press('Alt+u')
  await page.keyboard.press('Alt+u')
  await expect(wasIt(counter, '€16.00')).toBeVisible()
  await expectAccessible(page)
  await page.keyboard.press('Alt+n')
  await expectAccessible(page)
  await page.keyboard.press('Enter')
  await counter.orderNumber()
  await page.keyboard.press('Control+z')
  await expectAccessible(page)
  await page.keyboard.press('Enter')
  await expect(page.getByText('was undone')).toBeVisible()
  await expectAccessible(page)
  await page.keyboard.press('Control+ArrowUp')
  await expectAccessible(page)
})

test(
  'too little cash starts a split payment, even after a declined card, and Esc never answers the card prompt',
  inSoak,
  async ({ counter }) => {
    await counter.openEvent(event)
    const { page, tender } = counter
    const press = async (...keys: string[]) => {
      for (const key of keys) await page.keyboard.press(key)
    }
    const waiting = tender.getByRole('button', { name: /^Declined/ })
    await press('F1', 'F9')
    await expect(waiting).toBeVisible()
    await press('Escape')
    await expect(counter.notice).toContainText('Answer this question first')
    await expect(waiting).toBeVisible()

    await press('Alt+n')
    await expect(waiting).toBeHidden()
    await press('1', '0', 'F9')
    await expect(tender).toContainText('Cash€10.00')
    await tender.getByRole('button', { name: /^Card terminal, €6.00/ }).click()
    await tender.getByRole('button', { name: /^Charged/ }).click()
    await counter.orderNumber()
    await press('F1', 'F1')
    await counter.expectTotal('€32.00')

    await press('2', '0', 'F9')
    await expect(tender).toContainText('Cash€20.00')
    await tender.getByRole('button', { name: /^Card terminal, €12.00/ }).click()
    await page.getByRole('link', { name: 'Orders', exact: true }).click()
    await page.getByRole('link', { name: 'Back to the counter' }).click()
    await expect(tender.getByRole('button', { name: /^Charged/ })).toContainText('€12.00')
    await tender.getByRole('button', { name: /^Charged/ }).click()
    await expect(waiting).toBeHidden()
  },
)
