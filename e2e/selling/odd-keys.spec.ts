import { tillsNow } from '../drivers/clock'
import { editEvent } from '../drivers/edit-event'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { type CounterPage, openCounter } from '../pages/counter-page'

const event = 'Night Freight' // an adult is €16, a child €8

const atTerminal = (counter: CounterPage, sum: string) =>
  counter.page.getByRole('status', { name: `Key ${sum} into the card terminal` })

test(
  'Enter in a field or a list beside the card terminal does not say that the card was charged',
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

    // Types before the palette has opened: the N must not answer the card question.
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

test('Enter beside an open form is the form’s, and sells nothing for cash', inSoak, async ({ counter }) => {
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

test('one form at a time: a discount closes the split beside it', inSoak, async ({ counter }) => {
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
})

test('whoever goes on selling after Ctrl+Z takes nothing back', inSoak, async ({ counter }) => {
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

test('a key that is kept down is one key, and Enter twice is one sale', inSoak, async ({ counter }) => {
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
})

test(
  'whoever comes back from another screen by a click sells with the next Enter',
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

    // A menu gives the focus back to its button.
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

test(
  'Esc in the form of a new customer goes back one step, and keeps the basket',
  inSoak,
  async ({ counter }) => {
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
  },
)

test(
  'a picked ticket whose price is edited says so before it is sold, and is sold at what the customer agrees to',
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
  'what is typed at once behind a key that opens a field stands in the field',
  inSoak,
  async ({ counter }) => {
    await counter.openEvent(event)
    const { page } = counter
    const search = page.getByRole('combobox', { name: 'Search events' })
    // Three keys from a fast typist, before the page can tell a person from a scanner.
    for (const key of ['/', 's', 'a']) await page.keyboard.down(key)
    await expect(search).toHaveValue('sa')
    await page.keyboard.press('Escape')
    await page.keyboard.press('Escape')
  },
)

test(
  'above eight price types each key keeps its price in every zone, and the others are in a list with keys of its own',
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
  'for a performance that has begun the counter says so before the first ticket, and N opens what is on next',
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
    await counter.empty()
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

test('the counter keeps its performance while a manager looks at another', async ({ till }) => {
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
