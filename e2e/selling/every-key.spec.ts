import { type KeyCommandName, keyTable } from '../../renderer/features/selling/keys/key-table'
import { expectDocumentTab } from '../drivers/document-tab'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import type { CounterPage } from '../pages/counter-page'

const seated = 'The Salt Road'
const standing = 'Night Freight' // the event's eight prices, F1 to F8
const prices = ['€16.00', '€8.00', '€13.00', '€12.00', '€13.00', '€14.00', '€0.00', '€0.00']

interface KeyboardCounter {
  counter: CounterPage
  press(...keys: string[]): Promise<void>
}

const held = ({ counter }: KeyboardCounter, count: number) =>
  expect.poll(() => counter.seatsHeld()).toHaveLength(count)
const form = ({ counter }: KeyboardCounter, label: string) =>
  expect(counter.page.getByLabel(label)).toBeVisible()

/**
 * These commands are tested elsewhere, because they need an offline printer (printing.spec), an edited event
 * (odd-keys.spec), merchandise (goods.spec), a full house (waiting.spec), a fee (countries.spec) or a manager (house-seats.spec).
 */
const elsewhere = [
  'byPhone',
  'printAgain',
  'morePrices',
  'next',
  'goods',
  'takeGoodsAway',
  'donation',
  'season',
  'houseSeats',
  'waiting',
] as const

/** One check for each command in the key table. Each check starts with two seats in the basket, unless it needs other seats. */
const seen: Record<
  Exclude<KeyCommandName, (typeof elsewhere)[number]>,
  (desk: KeyboardCounter) => Promise<void>
> = {
  async price({ counter, press }) {
    await counter.openEvent(standing)
    for (const [at, price] of prices.entries()) {
      await press(`F${at + 1}`)
      await counter.expectTotal(price)
      await press(`Shift+F${at + 1}`)
    }
  },
  async ticketLanguage({ counter, press }) {
    await counter.openEvent(standing)
    await press('F1', 'Alt+y')
    await expect(counter.page.getByTitle('Tickets: Deutsch')).toBeVisible()
    await press('Shift+F1')
  },
  async takeAway({ counter, press }) {
    for (const at of prices.keys()) {
      await press('2', `F${at + 1}`)
      await expect(counter.basket.getByRole('heading', { level: 2 })).toHaveText('2 tickets')
      await press(`Shift+F${at + 1}`, `Shift+F${at + 1}`)
      await expect(counter.basket).toContainText('The basket is empty')
    }
    await counter.openEvent(seated)
    await press('F1', 'F1')
  },
  async type({ counter, press }) {
    await press('1', '0', '0', '.', '5')
    await expect(counter.page.getByLabel('Cash received')).toHaveValue('100.5')
  },
  async erase({ counter, press }) {
    await press('Backspace', 'Backspace', 'Backspace')
    await expect(counter.page.getByLabel('Cash received')).toHaveValue('10')
  },
  async back(desk) {
    await desk.press('Escape')
    await expect(desk.counter.page.getByLabel('Cash received')).toHaveValue('')
    await held(desk, 2)
  },
  async search({ counter, press }) {
    await press('/')
    await expect(counter.page.getByRole('combobox', { name: 'Search events' })).toBeFocused()
    await press('Escape')
  },
  async move({ counter, press }) {
    await press('ArrowLeft')
    await expect(counter.page.getByRole('listbox', { name: /, row / })).toBeFocused()
    await press('Escape')
  },
  async offer({ counter, press }) {
    const chosen = counter.page.getByRole('group', { name: 'Price zones' }).locator('[aria-pressed=true]')
    await expect(chosen).toContainText('Zone A')
    await press('PageDown')
    await expect(chosen).toContainText('Zone B')
  },
  async best({ counter, press }) {
    await press('Alt+b')
    await expect(counter.basket.getByText(/· Zone B$/)).toHaveCount(2)
    const first = await counter.seatsHeld()
    await press('Alt+b')
    await expect
      .poll(async () => (await counter.seatsHeld()).filter(seat => first.includes(seat)))
      .toEqual([])
    await expect.poll(() => counter.seatsHeld()).toHaveLength(2)
  },
  async bestBefore({ counter, press }) {
    const second = await counter.seatsHeld()
    await press('Shift+ArrowLeft')
    await expect
      .poll(async () => (await counter.seatsHeld()).filter(seat => second.includes(seat)))
      .toEqual([])
    await expect.poll(() => counter.seatsHeld()).toHaveLength(2)
  },
  async zoom({ counter, press }) {
    const home = counter.page.getByRole('button', { name: 'Whole plan' })
    await expect(home).toBeDisabled()
    await press('+')
    await expect(home).toBeEnabled()
    await press('-')
    await press('*')
    await expect(home).toBeEnabled()
    await home.click()
    await counter.page.evaluate('document.activeElement?.blur()')
  },
  async line({ counter, press }) {
    await press('Shift+ArrowDown')
    await expect(counter.basket.locator('[aria-current]')).toHaveCount(1)
  },
  async dropLine(desk) {
    await desk.press('Delete')
    await held(desk, 1)
  },
  async accessible(desk) {
    await desk.press('F1', 'Alt+w')
    await expect(desk.counter.basket).toContainText('Wheelchair space')
    await held(desk, 2)
    await desk.counter.page.getByRole('button', { name: /^Best 2: / }).focus()
    await expect(desk.counter.page.getByText('Companion seat alongside')).toBeVisible()
    await desk.press('Escape')
  },
  async other({ counter, press }) {
    // The first zone has no wheelchair space, so the second suggestion is two zones further on.
    await press('Escape', 'PageUp', 'Alt+w')
    const offers = counter.page.getByRole('alert', { name: 'Notice' }).getByRole('button', { name: / left/ })
    const [name = ''] = (await offers.nth(1).textContent())?.split(' · ') ?? []
    await press('Alt+j')
    await expect(counter.basket.getByText(`Wheelchair space · `)).toContainText(name)
    await press('Escape')
    await press('F1', 'F1')
    // The key also answers the prompt asking whether the digits are a quantity or cash.
    await press('2', '0', 'F2')
    await expect(counter.notice).toContainText('20 × Child?')
    await press('Alt+j')
    await expect(counter.basket.getByRole('heading', { level: 2 })).toHaveText('22 seats')
    await press('Escape')
    await expect(counter.notice).toContainText('The basket was emptied')
    await press('F1', 'F1')
  },
  async extend({ counter, press }) {
    await expect(counter.basket.getByRole('timer')).toHaveText(/^9:([0-4]\d|5[0-8])$/)
    await press('Alt+x')
    await expect(counter.basket.getByRole('timer')).toHaveText(/^(10:00|9:59)$/)
  },
  async buyer(desk) {
    await desk.press('Alt+u')
    await expect(desk.counter.basket.getByRole('combobox')).toBeFocused()
    await desk.press('Escape')
  },
  async voucher(desk) {
    await desk.press('Alt+v')
    await form(desk, 'Voucher or discount code')
    await desk.press('Escape')
  },
  async reprice(desk) {
    await desk.press('Alt+p')
    await expect(desk.counter.page.getByRole('form', { name: 'Override price' })).toBeVisible()
    await desk.press('Escape')
  },
  async putAside(desk) {
    await desk.press('Control+ArrowDown')
    await desk.counter.page.keyboard.type('Oona')
    await desk.press('Enter')
    await expect(desk.counter.basket).toContainText('The basket is empty')
  },
  async recall(desk) {
    await desk.press('Control+ArrowUp')
    await expect(desk.counter.page.getByRole('button', { name: 'Recall the basket for Oona' })).toBeFocused()
    await desk.press('Enter')
    await held(desk, 2)
  },
  async split(desk) {
    await desk.press('F10')
    await form(desk, 'Payment amount')
    await desk.press('Escape')
  },
  async gift(desk) {
    await desk.press('Alt+g')
    await form(desk, 'Gift card code')
    await desk.press('Escape')
  },
  async own(desk) {
    await desk.press('Control+o')
    await form(desk, 'Cheque number')
    await desk.press('Escape')
  },
  async reserve(desk) {
    await desk.press('Control+Enter')
    await form(desk, 'Name for collection')
    await desk.press('Escape')
  },
  async invoice(desk) {
    await desk.press('Alt+i')
    await form(desk, 'Name or company')
    await desk.press('Escape')
  },
  async keys({ counter, press }) {
    await press('?')
    await expect(counter.page.getByRole('region', { name: 'Keyboard shortcuts' })).toBeVisible()
    await press('?')
    await expect(counter.page.getByRole('region', { name: 'Keyboard shortcuts' })).toBeHidden()
  },
  async palette({ counter, press }) {
    await press('Control+k')
    await expect(counter.page.getByRole('dialog', { name: 'Search' })).toBeVisible()
    await press('Escape')
  },
  async card({ counter, press }) {
    await press('F9')
    await expect(counter.page.getByRole('status', { name: /^Key .* into the card terminal/ })).toBeVisible()
    await press('Alt+n', 'Alt+l')
    await expect(counter.notice).toContainText('was released')
    await press('Escape')
  },
  async confirm(desk) {
    await desk.press('F1')
    await held(desk, 1)
    await desk.press('Enter')
    await desk.counter.orderNumber()
  },
  async document({ counter, press }) {
    await expectDocumentTab(counter.page, () => press('Alt+t'))
  },
  async receipt({ counter, press }) {
    await expectDocumentTab(counter.page, () => press('Alt+r'))
  },
  async mail(desk) {
    await desk.press('Alt+m')
    await expect(desk.counter.page.getByLabel('Email address')).toBeFocused()
    await desk.press('Escape')
  },
  async tray(desk) {
    await desk.press('Alt+s')
    await form(desk, 'Float')
    await desk.press('Escape')
  },
  async handOver(desk) {
    await desk.press('Alt+h')
    await form(desk, 'Float')
    await desk.press('Escape')
  },
  async noSale(desk) {
    await desk.press('Alt+o')
    await form(desk, 'Reason')
    await desk.press('Escape')
  },
  async cashier(desk) {
    await desk.press('Alt+q')
    await expect(desk.counter.page.getByRole('dialog', { name: 'Switch cashier' })).toBeVisible()
    await desk.press('Escape')
  },
  async lastOrder(desk) {
    await desk.press('Alt+c')
    await expect(desk.counter.page.getByRole('textbox', { name: 'Actual cash received' })).toBeFocused()
    await desk.press('Escape')
  },
  async undo({ counter, press }) {
    await press('Control+z', 'Enter')
    await expect(counter.page.getByText('was undone')).toBeVisible()
  },
}

test(
  'every key on the shortcut sheet works as described, one after another in one window',
  inSoak,
  async ({ counter }) => {
    test.slow()
    const desk: KeyboardCounter = {
      counter,
      async press(...keys) {
        for (const key of keys) await counter.page.keyboard.press(key)
      },
    }
    for (const [does, look] of Object.entries(seen)) await test.step(does, () => look(desk))
    expect([...Object.keys(seen), ...elsewhere].sort()).toEqual(keyTable.map(row => row.does).sort())
  },
)
