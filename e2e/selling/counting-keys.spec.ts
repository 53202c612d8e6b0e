import { pressTwice } from '../drivers/hand-speed'
import { expect, test } from '../fixtures'
import type { CounterPage } from '../pages/counter-page'

/** Presses the keys in turn at a practised typist's speed, and counts them. */
async function press({ page }: CounterPage, ...keys: string[]): Promise<number> {
  for (const key of keys) await page.keyboard.press(key, { delay: 10 })
  return keys.length
}

const standing = 'Night Freight'
const seated = 'The Salt Road'

test('the next event is open after signing in, and is still open after visiting Orders', async ({
  counter,
}) => {
  const { page } = counter
  const title = page.getByRole('heading', { level: 1 })
  await expect(page).toHaveURL(/#\/counter\/\w+/)
  await press(counter, 'F1', 'F1', 'Enter')
  await counter.orderNumber()

  await counter.openEvent(seated)
  await page.getByRole('link', { name: 'Orders' }).click()
  await expect(title).not.toHaveText(seated)
  await page.getByRole('link', { name: 'Counter' }).click()
  await expect(title).toHaveText(seated)
})

test.describe('standing places, keyboard only', () => {
  test('keys for the next customer can be pressed straight after Enter', async ({ counter }) => {
    await counter.openEvent(standing)
    await press(counter, 'F1', 'F1', 'Enter')
    const first = await counter.orderNumber()
    await expect(counter.lastSale).toContainText('Last sale, exact cash')

    await press(counter, 'F1', 'Enter', 'F1', 'F1', 'F1', 'Enter')
    await expect(counter.lastSale).toContainText('paid €48')
    const sold = Number((await counter.orderNumber()).slice(-6)) - Number(first.slice(-6))
    expect(sold).toBe(2)
  })

  test('two adults paid with €50 takes five keys, and the change stays visible during the next sale', async ({
    counter,
  }) => {
    await counter.openEvent(standing)
    expect(await press(counter, 'F1', 'F1', '5', '0', 'Enter')).toBe(5)
    await expect(counter.lastSale).toContainText('€18.00')
    // If a correction is opened by accident, it closes when the next sale starts.
    await press(counter, 'Alt+c', 'F1')
    await counter.expectTotal('€16.00')
    await expect(counter.lastSale).toContainText('€18.00')
  })

  test('43 tickets at the second price take three keys, and fifty child tickets need confirmation', async ({
    counter,
  }) => {
    await counter.openEvent(standing)
    // The cashier types a cash amount, and then the customer asks for a child ticket as well.
    await press(counter, 'F1', '5', '0', 'F2')
    await expect(counter.notice).toContainText('50 × Child?')
    await counter.expectTotal('€16.00')
    await press(counter, 'Enter')
    await counter.expectTotal('€24.00')
    await expect(counter.page.getByLabel('Cash received')).toHaveValue('50')
    await press(counter, 'Escape', 'Escape')
    for (const [count, says] of [
      ['0', 'the quantity was 0'],
      ['1000', 'up to 100 tickets'],
    ] as const) {
      await press(counter, ...count, 'F1')
      await expect(counter.notice).toContainText(says)
      await press(counter, 'Escape')
    }
    await counter.expectTotal('€0.00')
    expect(await press(counter, '4', '3', 'F2')).toBe(3)
    await counter.expectTotal('€344.00')
    await press(counter, 'Escape')
    await counter.expectTotal('€0.00')
  })

  test('F1, F3, F5, F6, F7 and F10 do not trigger the browser’s own actions', async ({ counter }) => {
    await counter.openEvent(standing)
    await press(counter, 'F1')
    await counter.expectTotal('€16.00')
    const isKept = (key: string) =>
      counter.page.evaluate(
        name =>
          !document.body.dispatchEvent(
            new KeyboardEvent('keydown', { key: name, cancelable: true, bubbles: true }),
          ),
        key,
      )
    for (const key of ['F3', 'F5', 'F6', 'F7', 'F10']) expect([key, await isKept(key)]).toEqual([key, true])
    expect(await isKept('F11')).toBe(false)
    // Marks the page, to show that F5 does not reload it.
    await counter.page.evaluate(() => Object.assign(window, { isSamePage: true }))
    await press(counter, 'F5')
    await expect(counter.tender).toBeVisible()
    expect(await counter.page.evaluate(() => 'isSamePage' in window)).toBe(true)
  })
})

test.describe('numbered seats, keyboard only', () => {
  const rowOf = (seat: string) => seat.split(',')[0]
  const numberOf = (seat: string) => Number(seat.split(' ').at(-1))

  test('F1 F1 F2 holds two adults and a child side by side, and Enter sells them', async ({ counter }) => {
    await counter.openEvent(seated)
    const keys = await press(counter, 'F1', 'F1', 'F2')
    expect(keys).toBe(3)
    await expect.poll(() => counter.seatsHeld()).toHaveLength(3)
    const seats = await counter.seatsHeld()
    expect(new Set(seats.map(rowOf)).size).toBe(1)
    const numbers = seats.map(numberOf)
    expect(Math.max(...numbers) - Math.min(...numbers)).toBe(2)
    await expect(counter.basket.getByText('Adult', { exact: true })).toHaveCount(2)
    await expect(counter.basket.getByText('Child', { exact: true })).toHaveCount(1)
    await press(counter, 'Enter')
    await counter.orderNumber()
  })

  test('Enter pressed straight after the price keys sells the seats they hold', async ({ counter }) => {
    await counter.openEvent(seated)
    const zone = counter.page.getByRole('group', { name: 'Price zones' }).locator('[aria-pressed=true]')
    await press(counter, 'PageDown')
    await expect(zone).toContainText('Zone B')
    expect(await press(counter, 'F1', 'F1', 'Enter')).toBe(3)
    await counter.orderNumber()
    await expect(counter.basket).toContainText('The basket is empty')
    // The next sale starts in the venue's first zone.
    await expect(zone).toContainText('Zone A')
  })

  test('Shift removes one seat and keeps the rest together', async ({ counter }) => {
    await counter.openEvent(seated)
    await press(counter, '5', 'F1')
    await expect.poll(() => counter.seatsHeld()).toHaveLength(5)
    const five = await counter.seatsHeld()
    await press(counter, 'Shift+F1')
    await expect.poll(() => counter.seatsHeld()).toHaveLength(4)
    const four = await counter.seatsHeld()
    expect(five.filter(seat => !four.includes(seat))).toHaveLength(1)
    const numbers = four.map(numberOf).sort((a, b) => a - b)
    if (new Set(five.map(rowOf)).size === 1) expect((numbers[3] ?? 0) - (numbers[0] ?? 0)).toBe(3)
    await press(counter, 'Escape')
    await expect(counter.basket).toContainText('The basket is empty')
  })

  test('43F2 splits a large group into blocks, and explains why', async ({ counter }) => {
    await counter.openEvent(seated)
    expect(await press(counter, '4', '3', 'F2')).toBe(3)
    await expect.poll(() => counter.seatsHeld()).toHaveLength(43)
    const notice = counter.page.getByRole('alert', { name: 'Notice' })
    await expect(notice).toContainText(/43 seats in \d+ separate groups/)
    await press(counter, 'Escape')
    const words = counter.page.getByRole('button', { name: /43 seats in \d+ separate groups/ })
    await expect(words).toBeVisible()
    await words.focus()
    await expect(counter.page.getByText('Why these seats')).toBeVisible()
    await press(counter, 'Escape', 'Escape', 'Escape')
    await expect(counter.basket).toContainText('The basket is empty')
  })

  test('a clicked seat is not moved, and the next key takes the seat beside it', async ({ counter }) => {
    await counter.openEvent(seated)
    await counter.goToRow('Balcony, row T')
    await expect(counter.seat('2')).toBeAttached()
    const numbers = await counter.freeSeats()
    // A seat with an available neighbour, but not the best seat in the auditorium.
    const chosen = numbers.findLast(seat => numbers.includes(seat - 1)) ?? 0
    await counter.clickSeat(String(chosen))
    await expect(counter.basket).toContainText(`Row T, seat ${chosen}`)
    await press(counter, 'F1')
    await expect.poll(() => counter.seatsHeld()).toHaveLength(2)
    const seats = await counter.seatsHeld()
    expect(seats).toContain(`Row T, seat ${chosen}`)
    expect(seats.map(numberOf).every(seat => Math.abs(seat - chosen) <= 1)).toBe(true)
    await press(counter, 'Escape')
    await expect(counter.basket).toContainText('The basket is empty')
  })

  test('two keys change a seat’s price type without changing the seat', async ({ counter }) => {
    await counter.openEvent(seated)
    await press(counter, 'F1', 'F1')
    await expect.poll(() => counter.seatsHeld()).toHaveLength(2)
    const before = await counter.seatsHeld()
    expect(await press(counter, 'Shift+ArrowUp', 'F2')).toBe(2)
    await expect(counter.basket.getByText('Child', { exact: true })).toHaveCount(1)
    expect(await counter.seatsHeld()).toEqual(before)

    // The effect of Esc can be undone, even if it was pressed twice.
    await pressTwice(counter.page, 'Escape')
    await expect(counter.notice).toContainText('Add 2 again')
    await expect(counter.basket).toContainText('The basket is empty')
    await press(counter, 'Enter')
    await expect.poll(() => counter.seatsHeld()).toEqual(before)
    await counter.empty()
  })
})
