import { tillsNow } from '../drivers/clock'
import { editEvent } from '../drivers/edit-event'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { type CounterPage, openCounter } from '../pages/counter-page'

const event = 'Night Freight' // adult €16, child €8

const atTerminal = (counter: CounterPage, sum: string) =>
  counter.page.getByRole('status', { name: `Key ${sum} into the card terminal` })

test(
  'Enter in a field or list during a card payment does not confirm the charge',
  inSoak,
  async ({ counter }) => {
    await counter.openEvent(event)
    const { page } = counter
    await page.keyboard.press('F1')
    await page.keyboard.press('F9')
    await expect(atTerminal(counter, '€16.00')).toBeVisible()
    await page.keyboard.press('/')
    await page.keyboard.type('salt')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('heading', { level: 1, name: 'The Salt Road' })).toBeVisible()
    await expect(atTerminal(counter, '€16.00')).toBeVisible()

    // Type before the palette has opened. The N must not answer the card prompt.
    await page.keyboard.press('Control+k')
    await page.keyboard.type('night fr')
    await expect(page.getByRole('dialog').getByRole('combobox')).toHaveValue('night fr')
    await expect(page.getByRole('option', { name: /^Night Freight .* 22:30/ }).first()).toHaveAttribute(
      'aria-selected',
      'true',
    )
    await page.keyboard.press('Enter')
    await expect(page.getByRole('heading', { level: 1, name: event })).toBeVisible()
    await expect(atTerminal(counter, '€16.00')).toBeVisible()

    await counter.tender.getByRole('button', { name: /^Charged/ }).click()
    await expect(counter.lastSale).toContainText('Last sale, paid')
  },
)

test('Enter goes to an open form, and does not make a cash sale', inSoak, async ({ counter }) => {
  await counter.openEvent(event)
  const { page, tender } = counter
  const leaveTheField = () => page.evaluate(() => (document.activeElement as HTMLElement).blur())
  await page.keyboard.press('F1')
  for (const [key, says] of [
    ['Control+Enter', 'Enter the name of the person collecting.'],
    ['Alt+i', 'Fill in'],
  ] as const) {
    await page.keyboard.press(key)
    await expect(tender.getByRole('textbox').first()).toBeFocused()
    await leaveTheField()
    await page.keyboard.press('Enter')
    await expect(tender).toContainText(says)
    await page.keyboard.press('Escape')
  }
  await page.keyboard.press('Alt+g')
  await leaveTheField()
  await page.keyboard.press('Enter')
  await page.keyboard.press('Escape')
  await page.keyboard.press('Control+ArrowDown')
  await leaveTheField()
  await page.keyboard.press('Enter')
  await expect(counter.basket).toContainText('Enter a name for the basket.')
  await page.keyboard.press('Escape')
  await expect(counter.pay).toContainText('€16.00')
  await page.keyboard.press('Escape')
  await expect(counter.basket).toContainText('The basket is empty')
})

test(
  'only one form is open at a time, so a discount closes the split payment form',
  inSoak,
  async ({ counter }) => {
    await counter.openEvent(event)
    const { page, tender } = counter
    await page.keyboard.press('F1')
    await expect(page.getByText('takes exact cash')).toBeVisible()
    await page.keyboard.press('F10')
    await expect(page.getByLabel('Payment amount')).toBeFocused()
    await expect(page.getByText('takes exact cash')).toBeHidden()
    await page.keyboard.press('Control+ArrowDown')
    await expect(page.getByLabel('Customer name')).toBeFocused()
    await expect(tender.getByRole('button', { name: /^Split/ })).toBeVisible()
    await page.keyboard.press('F10')
    await expect(page.getByLabel('Customer name')).toBeHidden()
    await page.keyboard.press('Escape')
    await expect(page.getByLabel('Customer name')).toBeHidden()
    await page.keyboard.press('Escape')
    await expect(counter.basket).toContainText('The basket is empty')
  },
)

test('continuing to sell after Ctrl+Z undoes nothing', inSoak, async ({ counter }) => {
  await counter.openEvent(event)
  const { page } = counter
  await page.keyboard.press('F1')
  await page.keyboard.press('Enter')
  const first = await counter.orderNumber()
  await page.keyboard.press('Control+z')
  await page.keyboard.press('Control+z')
  await expect(counter.basket).toContainText(`Undo ${first}?`)
  await page.keyboard.press('F2')
  await page.keyboard.press('Enter')
  const second = await counter.orderNumber(first)
  expect(second).not.toBe(first)
  await expect(counter.basket).not.toContainText('was undone')
})

test(
  'a key held down counts as one press, and a double Enter makes one sale',
  inSoak,
  async ({ counter }) => {
    await counter.openEvent(event)
    const { page } = counter
    const before = await counter.placesLeft()
    for (let n = 0; n < 5; n++) await page.keyboard.down('F1')
    await page.keyboard.up('F1')
    await counter.expectTotal('€16.00')
    for (let n = 0; n < 5; n++) await page.keyboard.down('Enter')
    await page.keyboard.up('Enter')
    await page.keyboard.press('Enter')
    await counter.orderNumber()
    await expect.poll(() => counter.placesLeft()).toBe(before - 1)
  },
)

test(
  'after clicking back from another screen, the next Enter completes the sale',
  inSoak,
  async ({ counter }) => {
    await counter.openEvent(event)
    const { page } = counter
    await page.keyboard.press('F1')
    await page.getByRole('link', { name: 'Orders' }).click()
    await page.getByRole('link', { name: 'Counter' }).click()
    await counter.expectTotal('€16.00')
    await page.keyboard.press('Enter')
    const first = await counter.orderNumber()

    // A menu returns the focus to its button.
    await page.getByRole('button', { name: 'Nora Keane' }).click()
    await expect(page.getByRole('menu')).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(page.getByRole('menu')).toBeHidden()
    await page.keyboard.press('F1')
    await counter.expectTotal('€16.00')
    await page.keyboard.press('Enter')
    await counter.orderNumber(first)
  },
)

test('Esc in the new customer form goes back one step and keeps the basket', inSoak, async ({ counter }) => {
  await counter.openEvent(event)
  const { page } = counter
  await page.keyboard.press('F1')
  await page.getByRole('button', { name: 'Add a customer' }).click()
  await page.keyboard.type('Nobody Yet')
  await page.keyboard.press('Enter')
  await expect(page.getByLabel('Email (optional)')).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('combobox', { name: 'Name, email or phone' })).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('button', { name: 'Add a customer' })).toBeVisible()
  await counter.expectTotal('€16.00')
})

test(
  'a price change on a ticket in the basket is flagged before the sale, and the ticket sells at the price the customer accepts',
  inSoak,
  async ({ counter, till }) => {
    await counter.openEvent(event)
    const { page } = counter
    await page.keyboard.press('F1')
    await counter.expectTotal('€16.00')

    const edited = await editEvent(till, page)
    const priced = (adultMinor: number) =>
      edited.types(type => ({
        ...type,
        prices: type.prices.map(price =>
          price.priceType === 'adult' ? { ...price, priceMinor: adultMinor } : price,
        ),
      }))
    await priced(17_00)
    await expect(counter.basket).toContainText('Now €17.00, was €16.00')
    await page.keyboard.press('Enter')
    await expect(counter.notice).toContainText('Not sold yet')
    await counter.notice.getByRole('button', { name: /^Sell for €17.00/ }).click()
    await expect(counter.lastSale).toContainText('€17')
    await edited.back()
  },
)

test(
  'text typed straight after a key that opens a field goes into that field',
  inSoak,
  async ({ counter }) => {
    await counter.openEvent(event)
    const { page } = counter
    const search = page.getByRole('combobox', { name: 'Search events' })
    // A fast typist presses three keys, too soon for the page to tell a person from a scanner.
    for (const key of ['/', 's', 'a']) await page.keyboard.down(key)
    await expect(search).toHaveValue('sa')
    await page.keyboard.press('Escape')
    await page.keyboard.press('Escape')
  },
)

test(
  'with more than eight price types, each key keeps its price in every zone, and the rest are in a list with its own keys',
  inSoak,
  async ({ counter, till }) => {
    await counter.openEvent('The Salt Road')
    const { page, basket } = counter
    const edited = await editEvent(till, page)
    const price = (priceType: string, name: string) => ({ priceType, name, priceMinor: 5_00 })
    const gone = ['adult', 'student']
    await edited.types(type =>
      type.name === 'Zone B'
        ? {
            ...type,
            prices: [
              ...type.prices.filter(({ priceType }) => !gone.includes(priceType)),
              price('veteran', 'Veteran'),
              price('neighbour', 'Neighbour'),
            ],
          }
        : type,
    )
    const more = page.getByRole('toolbar', { name: 'Price types' }).getByRole('button', { name: /^2 more/ })
    await expect(more).toBeVisible()
    for (const key of ['PageDown', '3', 'Alt+z', '2']) await page.keyboard.press(key)
    await expect(basket.getByText('Neighbour', { exact: true })).toHaveCount(3)
    await counter.empty()

    await page.keyboard.press('PageDown')
    await page.keyboard.press('F1')
    await expect(counter.notice).toContainText('Zone B has no price for Adult.')
    await page.keyboard.press('F2')
    await expect(basket.getByText('Child', { exact: true })).toHaveCount(1)
    await counter.empty()
    await edited.back()
  },
)

test(
  'the counter warns before the first ticket for a performance that has started, and N opens the next performance',
  inSoak,
  async ({ counter, till }) => {
    await counter.openEvent('The Salt Road')
    const { page } = counter
    const edited = await editEvent(till, page)
    await edited.event(event => ({ ...event, start: new Date(tillsNow() - 25 * 60_000).toISOString() }))
    const line = page.getByRole('status').filter({ hasText: 'Started at' })
    await expect(line).toContainText('min ago')
    // The usual key still sells after the event has begun.
    await page.keyboard.press('F1')
    await expect.poll(() => counter.seatsHeld()).toHaveLength(1)
    await expect(line).toBeHidden()
    // `empty()` may press Escape twice on a busy computer, which would dismiss the notice.
    await page.keyboard.press('Escape')
    await expect(counter.basket).toContainText('The basket is empty')
    await counter.notice.getByRole('button', { name: 'Dismiss' }).click()

    const address = page.url()
    await expect(line.getByRole('button', { name: /^Next: / })).toBeVisible()
    await page.keyboard.press('Alt+n')
    await expect(page).not.toHaveURL(address)
    await expect(page.getByRole('heading', { level: 1, name: 'The Salt Road' })).toBeVisible()
    await expect(line).toBeHidden()
    await edited.back()
  },
)

test('the counter stays on its performance while a manager views another', inSoak, async ({ till }) => {
  const counter = await openCounter(till, 'manager')
  const { page } = counter
  await counter.openEvent('The Salt Road')
  const address = page.url()
  await page.getByRole('link', { name: 'Manage', exact: true }).click()
  await page.getByRole('link', { name: 'Night Freight' }).first().click()
  await expect(page.getByRole('heading', { level: 1, name: 'Night Freight' })).toBeVisible()
  await page.getByRole('link', { name: 'Counter', exact: true }).click()
  await expect(page).toHaveURL(address)
})
