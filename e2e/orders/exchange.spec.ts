import { expectAccessible } from '../drivers/accessible'
import { countKeys } from '../drivers/counted-keys'
import { editEvent } from '../drivers/edit-event'
import { giveGiftCard } from '../drivers/gift-card'
import { storedOrder } from '../drivers/stored-order'
import { setPin } from '../drivers/supervisor'
import { expect, test } from '../fixtures'
import { inSoak, journey } from '../hosts'
import { type CounterPage, openCounter } from '../pages/counter-page'
import { ExchangePage } from '../pages/exchange-page'
import { OrdersPage } from '../pages/orders-page'

const event = 'The Salt Road' // zone D (back of the balcony) is €18; zone C (front of the balcony) is €26
const [back, front] = ['Balcony, row S', 'Balcony, row P']

/** Sells the last `count` available seats in a row as adult tickets. Other tests at this till need the first seats. */
async function sell(counter: CounterPage, row: string, count: number) {
  await counter.openEvent(event)
  await counter.goToRow(row)
  const seats = (await counter.freeSeats()).slice(-count).map(String)
  const before = (await counter.lastSale.isVisible()) ? await counter.orderNumber() : undefined
  for (const seat of seats) await counter.clickSeat(seat)
  await expect(counter.basket.getByText(/^Row [A-Z]+, seat \d+$/)).toHaveCount(count)
  await counter.pay.click()
  return { number: await counter.orderNumber(before), seats }
}

/** Opens the order and presses Exchange, which opens the order's event at the counter. */
async function beginExchange(counter: CounterPage, number: string, shown = event) {
  const orders = new OrdersPage(counter.page)
  await orders.open()
  await orders.openOrder(number)
  await counter.page.keyboard.press('Alt+x')
  const exchange = new ExchangePage(counter)
  await expect(exchange.strip).toContainText(number)
  await expect(counter.page.getByRole('heading', { level: 1, name: shown })).toBeVisible()
  return { orders, exchange }
}

/** Clicks the last available seat in a row. */
async function take(counter: CounterPage, row: string): Promise<string> {
  await counter.goToRow(row)
  const seat = String((await counter.freeSeats()).at(-1))
  await counter.clickSeat(seat)
  await expect(counter.seat(seat)).toHaveAccessibleName(/In this basket/)
  return seat
}

test(
  'an upgrade to a more expensive seat is paid in cash, and another till immediately sees the old seat as available',
  journey,
  async ({ counter, till }) => {
    const { number, seats } = await sell(counter, back, 1)
    const other = await openCounter(till, 'manager')
    await other.openEvent(event)
    await other.goToRow(back)
    await expect(other.seat(seats[0] ?? '')).toHaveAccessibleName(/Sold/)

    const { exchange } = await beginExchange(counter, number)
    await expect(exchange.old).toContainText(`Row S, seat ${seats[0]}`)
    await expect(exchange.old).toContainText('−€18.00')
    await take(counter, front)
    await expect(counter.tender).toContainText('To pay')
    await counter.expectTotal('€8.00')
    await expectAccessible(counter.page)
    await exchange.leaveTheMap()
    await counter.page.keyboard.type('20')
    await counter.page.keyboard.press('Enter')

    await expect(exchange.done(1)).toContainText('€12.00')
    await expect(exchange.done(1)).toContainText(`${number} · Change due`)
    await expect(exchange.strip).toBeHidden()
    await expect(other.seat(seats[0] ?? '')).toHaveAccessibleName(/Zone D/)
    await expectAccessible(counter.page)
    await other.page.close()

    await exchange.done(1).getByRole('link', { name: number }).click()
    const orders = new OrdersPage(counter.page)
    await expect(orders.timeline).toContainText('Exchanged')
    await expect(orders.timeline).toContainText('€8.00 more')
    await expect(orders.timeline).toContainText(/Returned: .*Row S, seat \d+.*Received: .*Row P, seat/)
    await expect(await orders.action(/^Void/)).toContainText('These tickets have been exchanged.')
  },
)

test(
  'one ticket moves to another seat at no charge with the shortcut, the seat and Enter',
  inSoak,
  async ({ counter, till }) => {
    const { number } = await sell(counter, back, 2)
    const orders = new OrdersPage(counter.page)
    await orders.open()
    await orders.openOrder(number)
    await orders.page
      .getByRole('checkbox', { name: /^Select / })
      .last()
      .check()
    await orders.choose(/^Exchange 1 ticket/)
    const exchange = new ExchangePage(counter)
    await expect(exchange.strip).toContainText('0 of 1 chosen')
    const seat = await take(counter, 'Balcony, row R')
    await expect(counter.tender).toContainText('Nothing to pay')
    await exchange.leaveTheMap()
    await counter.page.keyboard.press('Enter')
    await expect(exchange.done(1)).toContainText('Nothing to pay')
    const order = await storedOrder(till, number)
    if (order.status === 'abandoned') throw new Error('not sold')
    expect(order.lines.map(({ placeLabel }) => placeLabel)).toContain(`Row R, seat ${seat}`)
    expect(order).toMatchObject({ totalMinor: 36_00, refunds: [], exchanges: [{ differenceMinor: 0 }] })
  },
)

test(
  'B picks the best available seats for all returned tickets, and choosing too few prompts for confirmation',
  inSoak,
  async ({ counter }) => {
    const { number } = await sell(counter, back, 2)
    const { exchange } = await beginExchange(counter, number)
    await counter.page.keyboard.press('Alt+b')
    await expect(exchange.strip).toContainText('2 of 2 chosen')
    await counter.basket
      .getByRole('button', { name: /^Remove Row/ })
      .first()
      .click()
    await expect(exchange.strip).toContainText('1 of 2 chosen')
    await counter.page.keyboard.press('Enter')
    await expect(counter.notice).toContainText('Only 1 of 2 new tickets has been chosen.')
    await expect(counter.notice.getByRole('button', { name: /^Exchange 2 for 1/ })).toBeVisible()
    await counter.page.keyboard.press('Escape')
    await counter.page.keyboard.press('Escape')
    await expect(counter.page.getByRole('heading', { level: 1, name: number })).toBeVisible()
  },
)

test(
  'to a cheaper event, with the difference refunded in cash after supervisor approval',
  inSoak,
  async ({ counter, till }) => {
    await setPin(till, '4711')
    const { number } = await sell(counter, back, 1)
    const { exchange } = await beginExchange(counter, number)
    await counter.openEvent('Night Freight')
    await counter.page.keyboard.press('F1')
    await expect(counter.tender).toContainText('To refund')
    await counter.expectTotal('€2.00')
    await counter.page.keyboard.press('Enter')
    await expect(counter.basket.getByRole('form', { name: 'Supervisor approval needed' })).toBeVisible()
    await counter.page.keyboard.type('4711')
    await counter.page.keyboard.press('Enter')
    await expect(exchange.done(1)).toContainText('Refund €2.00 in cash')
    // The counter returns to the performance that was being sold, ready for the next customer.
    await expect(counter.page.getByRole('heading', { level: 1 })).not.toHaveText('Night Freight')
    const order = await storedOrder(till, number)
    expect(order).toMatchObject({ totalMinor: 16_00, refunds: [{ method: 'cash', amountMinor: 2_00 }] })
  },
)

test(
  'the difference is refunded to a gift card with supervisor approval',
  inSoak,
  async ({ counter, till }) => {
    await setPin(till, '4711')
    const keys = await giveGiftCard(till, 'GIFTBACK')
    keys.close()
    const { number } = await sell(counter, front, 1)
    const { exchange } = await beginExchange(counter, number)
    await take(counter, back)
    await counter.expectTotal('€8.00')
    await counter.page.keyboard.press('Alt+g')
    await counter.tender.getByRole('textbox').fill('GIFTBACK')
    await counter.page.keyboard.press('Enter')
    await expect(counter.basket.getByRole('form', { name: 'Supervisor approval needed' })).toBeVisible()
    await counter.page.keyboard.type('4711')
    await counter.page.keyboard.press('Enter')
    await expect(exchange.done(1)).toContainText('€8.00 is refunded to the gift card')
    expect((await storedOrder(till, number)).refunds).toMatchObject([
      { method: 'gift', reference: 'GIFTBACK', amountMinor: 8_00 },
    ])
  },
)

test('an abandoned exchange changes nothing and releases its seats', inSoak, async ({ counter, till }) => {
  const { number } = await sell(counter, back, 1)
  const other = await openCounter(till, 'manager')
  await other.openEvent(event)
  await other.goToRow(front)
  const { orders } = await beginExchange(counter, number)
  const seat = await take(counter, front)
  await expect(other.seat(seat)).toHaveAccessibleName(/Held/)
  await counter.page.getByRole('button', { name: /^Cancel/ }).click()
  await expect(counter.page.getByRole('heading', { level: 1, name: number })).toBeVisible()
  await expect(other.seat(seat)).toHaveAccessibleName(/Zone C/)
  await expect(orders.timeline).not.toContainText('Exchanged')
  const order = await storedOrder(till, number)
  expect(order).toMatchObject({ totalMinor: 18_00 })
  expect('exchanges' in order).toBe(false)
  await other.page.close()
})

test('a sale in progress takes priority, and the exchange survives a reload', inSoak, async ({ counter }) => {
  const { number } = await sell(counter, back, 1)
  await counter.openEvent('Night Freight')
  await counter.page.keyboard.press('F1')
  await counter.expectTotal('€16.00')
  const { exchange } = await beginExchange(counter, number, 'Night Freight')
  await expect(exchange.strip).toContainText('Finish or park the current sale first.')
  await counter.page.keyboard.press('Enter')
  await expect(exchange.strip).toContainText('0 of 1 chosen')
  await expect(counter.page.getByRole('heading', { level: 1, name: event })).toBeVisible()
  await counter.page.reload()
  await expect(exchange.strip).toContainText('0 of 1 chosen')
  await expect(exchange.old).toContainText('Row S, seat')
  await counter.page.keyboard.press('Escape')
  await expect(counter.page.getByRole('heading', { level: 1, name: number })).toBeVisible()
})

test(
  'an exchange paid by card completes once the card terminal has charged the difference',
  inSoak,
  async ({ counter, till }) => {
    const { number } = await sell(counter, back, 1)
    const { exchange } = await beginExchange(counter, number)
    await take(counter, front)
    await counter.page.keyboard.press('F9')
    await expect(counter.tender).toContainText('Key €8.00 into the card terminal')
    await counter.page.keyboard.press('Alt+n')
    await counter.expectTotal('€8.00')
    await counter.page.keyboard.press('F9')
    await expectAccessible(counter.page)
    await counter.page.keyboard.press('Enter')
    await expect(exchange.done(1)).toContainText('Difference paid')
    const order = await storedOrder(till, number)
    expect(order.payments).toMatchObject([
      { method: 'cash' },
      { method: 'card', status: 'declined' },
      { method: 'card', status: 'captured', amountMinor: 8_00 },
    ])
  },
)

test(
  'the cash part of a split is kept when the card is declined, and returned when the exchange is abandoned',
  inSoak,
  async ({ counter, till }) => {
    const { page, tender, basket } = counter
    const { press } = countKeys(page)
    const { number } = await sell(counter, back, 1)
    async function declineBesideCash() {
      const { exchange } = await beginExchange(counter, number)
      await take(counter, front)
      await exchange.leaveTheMap()
      await press('5', 'F9', 'Enter')
      await expect(tender).toContainText('Key €3.00 into the card terminal')
      await expect.soft(tender).toContainText('Put the €5.00 cash in the drawer')
      await press('Alt+n')
      await expect(tender).toContainText('The card was not charged: €3.00 is still due')
      await expect(tender).toContainText('You have already taken €5.00 in cash.')
    }
    await declineBesideCash()
    // The cash is kept even after the last seat is removed from the basket.
    await basket.getByRole('button', { name: /^Remove Row/ }).click()
    await expect(basket).toContainText('No new seat chosen yet')
    await page.getByRole('button', { name: /^Cancel/ }).click()
    await expect(basket).toContainText(/Nothing was exchanged.*Refund €5\.00 in cash/)

    await declineBesideCash()
    await expectAccessible(page)
    await press('1', 'F9', 'Enter')
    await expect(tender).toContainText('Key €2.00 into the card terminal')
    await press('Alt+n')
    await expect(tender).toContainText('already taken €6.00 in cash')
    await press('1', '0', 'Enter')
    await expect(new ExchangePage(counter).done(1)).toContainText(/Change due.*€8\.00/)
    const order = await storedOrder(till, number)
    if (order.status === 'abandoned') throw new Error('not sold')
    expect(order.payments.filter(payment => payment.status === 'captured')).toMatchObject(
      [18_00, 5_00, 1_00, 2_00].map(amountMinor => ({ method: 'cash', amountMinor })),
    )
  },
)

test('a difference refunded by two methods shows each amount', inSoak, async ({ till }) => {
  ;(await giveGiftCard(till, 'GIFT-TWO')).close()
  const counter = await openCounter(till, 'manager')
  const { press } = countKeys(counter.page)
  await counter.openEvent(event)
  await press('F1', 'Alt+g')
  await counter.page.getByLabel('Gift card code').fill('GIFT-TWO')
  await press('Enter')
  await expect(counter.tender).toContainText('Still to pay€13.00')
  await press('Enter', 'Shift', 'Enter')
  const { exchange } = await beginExchange(counter, await counter.orderNumber())
  await counter.openEvent('Night Freight')
  await press('F2', 'Enter')
  // The latest payment is refunded first.
  await expect(exchange.done(1).getByRole('listitem')).toHaveText([
    'Refund €13.00 in cash',
    '€17.00 is refunded to the gift card',
  ])
  await counter.page.close()
})

test(
  'an unconfirmed card payment is queried in a fresh window, and any charge is refunded',
  inSoak,
  async ({ counter, till }) => {
    const { number } = await sell(counter, back, 1)
    // The counter returns to this event when the exchange ends.
    await counter.openEvent('Night Freight')
    const { exchange } = await beginExchange(counter, number)
    await take(counter, front)
    await exchange.leaveTheMap()
    await countKeys(counter.page).press('5', 'F9', 'Enter')
    await expect(counter.tender).toContainText('Key €3.00 into the card terminal')
    await counter.page.keyboard.press('Alt+u')
    await expect(counter.basket).toContainText('The basket is empty')
    await counter.page.reload()
    const stopped = counter.basket.getByRole('status', { name: 'Nothing was exchanged' })
    await expect(stopped).toContainText('Refund €5.00 in cash')
    await stopped.getByRole('button', { name: 'Dismiss' }).click()
    await expect(counter.lastSale).not.toContainText('card')

    // Only the cluster has a record of the payment, as would be the case after a power cut.
    const again = await openCounter(till, 'manager')
    await again.page.getByRole('button', { name: 'Resolve' }).click()
    const orders = new OrdersPage(again.page)
    await expect(orders.acts).toContainText('Not charged')
    await expectAccessible(again.page)
    await orders.acts.getByText(/^Charged/).click()
    await orders.confirm.click()
    await expect(orders.timeline).toContainText('Card charged but exchange not completed: refund due')
    await orders.choose('Pay the refund due')
    await orders.confirm.click()
    await expect(orders.timeline).toContainText(/Refund paid€\d/)
    const order = await storedOrder(till, number)
    expect(order).toMatchObject({ status: 'sold', payments: [{ method: 'cash' }, { status: 'refunded' }] })
  },
)

test('two customers swap seats, and both orders record the swap', inSoak, async ({ counter, till }) => {
  const one = await sell(counter, back, 1)
  const another = await sell(counter, 'Balcony, row Q', 1)
  const manager = await openCounter(till, 'manager')
  const orders = new OrdersPage(manager.page)
  await orders.open()
  await orders.openOrder(one.number)
  await manager.page.keyboard.press('Alt+s')
  await orders.acts.getByLabel('The other order').fill(another.number)
  await orders.acts.getByLabel('The other order').press('Enter')
  await expect(orders.acts).toContainText(`Ticket in order ${another.number}`)
  await expectAccessible(manager.page)
  await orders.confirm.click()
  await expect(orders.acts.getByRole('status')).toContainText('swapped with')
  await expect(manager.page.getByText(`Row Q, seat ${another.seats[0]}`, { exact: true })).toBeVisible()
  await expect(orders.timeline).toContainText(`with ${another.number}`)
  await manager.page.close()
})

test(
  'exchanging a ticket from years ago starts at the performance currently being sold',
  inSoak,
  async ({ counter, till }) => {
    const { number } = await sell(counter, back, 1)
    const edit = await editEvent(till, counter.page)
    try {
      await counter.openEvent('Night Freight')
      await edit.event(event => ({ ...event, start: '2021-03-03T19:30:00.000Z' }))
      await beginExchange(counter, number, 'Night Freight')
    } finally {
      await edit.back()
    }
  },
)

test(
  'the refund for an undone sale is not shown during another customer’s exchange',
  inSoak,
  async ({ counter }) => {
    const { number } = await sell(counter, back, 1)
    await sell(counter, back, 1)
    await counter.page.keyboard.press('Control+z')
    await counter.basket.getByRole('button', { name: /^Undo/ }).click()
    const refund = counter.basket.getByText('Refund €18.00 cash')
    await expect(counter.basket.getByRole('button', { name: 'Done' })).toBeVisible()
    await expect(refund).toBeVisible()
    await beginExchange(counter, number)
    await expect(refund).toBeHidden()
  },
)
