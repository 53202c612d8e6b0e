import type { Page } from '@playwright/test'
import { scan } from '../drivers/scanner'
import { slowLine } from '../drivers/slow-line'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'

const seated = 'The Salt Road'

/** Presses all keys without a pause, as a fast typist does. */
async function pressAtOnce({ keyboard }: Page, ...keys: string[]) {
  for (const chord of keys) {
    const parts = chord.split('+')
    for (const key of parts) await keyboard.down(key)
    for (const key of parts.reverse()) await keyboard.up(key)
  }
}

test(
  'a key pressed before the seats are held takes effect once they are, and text typed after it goes into its field',
  inSoak,
  async ({ counter }) => {
    const { page, basket, tender } = counter
    await counter.openEvent(seated)
    /** The count for the whole event. Each zone also shows its own count. */
    const left = () =>
      page
        .getByRole('region', { name: seated })
        .locator('header')
        .getByText(/^\d+ left/)
        .textContent()
    const before = await left()
    await slowLine(page, 400)

    await test.step('a reservation for a name in which every letter is also a shortcut', async () => {
      await page.keyboard.press('3')
      await page.keyboard.press('F1')
      await page.keyboard.press('Control+Enter')
      await page.keyboard.type('Big Epp')
      await expect(tender.getByLabel('Name for collection')).toHaveValue('Big Epp')
      await expect.poll(() => counter.seatsHeld()).toHaveLength(3)
      await page.keyboard.press('Escape')
      await counter.empty()
    })

    for (const [key, label] of [
      ['F10', 'Payment amount'],
      ['Alt+g', 'Gift card code'],
      ['Alt+i', 'Name or company'],
      ['Alt+v', 'Voucher or discount code'],
      ['Alt+p', 'Reason'],
      ['Control+ArrowDown', 'Customer name'],
    ] as const)
      await test.step(`${key} opens its form`, async () => {
        await page.keyboard.press('F1')
        await page.keyboard.press(key)
        await expect(page.getByLabel(label).first()).toBeVisible()
        await page.keyboard.press('Escape')
        await expect(page.getByLabel(label)).toBeHidden()
      })
    await counter.empty()

    await test.step('Esc releases seats whose hold is still pending', async () => {
      await page.keyboard.press('F1')
      await page.keyboard.press('Escape')
      await expect(basket).toContainText('The basket is empty')
      await expect.poll(left).toBe(before)
    })

    await test.step('holding Enter down sells once, and does not affect anything that follows', async () => {
      await page.keyboard.press('F1')
      for (let n = 0; n < 20; n++) await page.keyboard.down('Enter')
      await page.keyboard.up('Enter')
      await counter.orderNumber()
      await expect.poll(left).toBe(before?.replace(/\d+/, count => String(Number(count) - 1)))
    })

    await test.step('ten rapid key presses all register', async () => {
      const first = await counter.orderNumber()
      await pressAtOnce(
        page,
        'F1',
        'F2',
        'Enter',
        'PageDown',
        'F1',
        'F3',
        'F4',
        'Shift+F3',
        'Control+ArrowDown',
      )
      await page.keyboard.type('Oona')
      await expect(page.getByLabel('Customer name')).toHaveValue('Oona')
      await counter.orderNumber(first)
      await expect(basket.getByText(/· Zone B$/)).toHaveCount(2)
      await page.keyboard.press('Escape')
      await counter.empty()
    })
  },
)

test('keys pressed after Enter in the search apply to the event it opens, and are not added to the search', async ({
  counter,
}) => {
  const { page } = counter
  await counter.openEvent('Night Freight')
  await slowLine(page, 400)
  await page.keyboard.press('/')
  await page.keyboard.type('salt')
  for (const key of ['Enter', '2', 'F1']) await page.keyboard.press(key)
  await expect(page.getByRole('heading', { level: 1, name: seated })).toBeVisible()
  await expect.poll(() => counter.seatsHeld()).toHaveLength(2)
  await expect(page.getByRole('combobox', { name: 'Search events' })).toHaveValue('salt')
  await counter.empty()
})

test('keys pressed after a refused request are ignored, and the message says so', async ({ counter }) => {
  const { page } = counter
  await counter.openEvent(seated)
  // The refusal must arrive after the last key, even on a busy computer.
  await slowLine(page, 2_000)
  // Ask for more tickets than the zone has left.
  await page.keyboard.type('99')
  for (const key of ['F1', 'Alt+i']) await page.keyboard.press(key)
  // A longer name typed at this speed would be mistaken for a scan.
  await page.keyboard.type('zimm')
  await expect(counter.notice).toContainText('Any keys you pressed in the meantime were ignored')
  await expect(counter.tender.getByLabel('Name or company')).toBeHidden()
  await expect(counter.basket).toContainText('The basket is empty')
})

test(
  'keys pressed after a scan or search apply to the order it opens, and never sell the waiting basket',
  inSoak,
  async ({ counter }) => {
    const { page, lastSale } = counter
    const acts = page.getByRole('complementary', { name: 'Actions' })
    const toCounter = () => page.getByRole('link', { name: 'Counter' }).click()
    await counter.openEvent('Night Freight')
    for (const key of ['F1', 'Control+Enter', ...'Xuereb', 'Enter', 'F2']) await page.keyboard.press(key)
    const number = await counter.orderNumber()
    await counter.expectTotal('€8.00')
    await slowLine(page, 400)

    for (const key of ['Control+k', ...'xue', 'Enter', 'Alt+t', ...'50', 'Enter'])
      await page.keyboard.press(key)
    await expect(acts).toContainText(/Change due.*€34\.00/)
    await toCounter()

    await scan(page, 'T99-000001')
    await page.keyboard.press('Enter')
    await expect(counter.notice).toContainText(
      /was not recognised.*Any keys you pressed in the meantime were ignored/,
    )
    await expect(lastSale).toContainText(number)

    await scan(page, number)
    await page.keyboard.press('Alt+v')
    await expect(acts.getByRole('form', { name: /Void/ })).toBeVisible()
    await toCounter()
    await counter.expectTotal('€8.00')
  },
)

test('a click after a queued Enter applies to the next customer', async ({ counter }) => {
  const { page } = counter
  await counter.openEvent(seated)
  await slowLine(page, 600)
  await pressAtOnce(page, 'F1', 'Enter')
  await page.locator('[aria-keyshortcuts=F2]').click()
  await counter.expectTotal('€19.00')
  await counter.empty()
  // The last sale's amount is hidden while the next customer has tickets.
  await expect(counter.lastSale).toContainText('paid €38')
})

test('digits typed after submitting a form set the next customer’s ticket quantity', async ({ counter }) => {
  const { page } = counter
  await counter.openEvent('Night Freight')
  await slowLine(page, 400)
  for (const form of [
    ['Control+Enter', ...'Quigley'],
    [...'50', 'Enter', 'Alt+c', ...'52'],
  ]) {
    for (const key of ['F1', ...form, 'Enter', '3', 'F2']) await page.keyboard.press(key)
    await counter.expectTotal('€24.00')
    await counter.empty()
  }
})
