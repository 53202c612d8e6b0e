import { expectAccessible } from '../drivers/accessible'
import { countKeys } from '../drivers/counted-keys'
import { expect, test } from '../fixtures'
import { inSoak, journey } from '../hosts'
import type { CounterPage } from '../pages/counter-page'

const event = 'The Salt Road'

/** The rows of the seats in the basket, and the distance between the outermost seats. */
async function sitting(counter: CounterPage) {
  const seats = await counter.seatsHeld()
  const numbers = seats.map(seat => Number(seat.split(' ').at(-1)))
  return {
    rows: new Set(seats.map(seat => seat.split(',')[0])).size,
    span: Math.max(...numbers) - Math.min(...numbers) + 1,
  }
}

test(
  '4 B holds the best four adjacent seats, and B moves them to the newly selected zone',
  journey,
  async ({ counter }) => {
    await counter.openEvent(event)
    const keys = countKeys(counter.page)
    await keys.press('4', 'Alt+b')
    await expect.poll(() => counter.seatsHeld()).toHaveLength(4)
    expect(keys.pressed).toBe(2)
    expect(await sitting(counter)).toEqual({ rows: 1, span: 4 })
    const before = await counter.seatsHeld()

    // These seats are too expensive, so the customer wants the next zone.
    await keys.press('PageDown', 'Alt+b')
    await expect.poll(() => counter.seatsHeld()).not.toEqual(before)
    await expect.poll(() => counter.seatsHeld()).toHaveLength(4)
    expect(keys.pressed).toBe(4)
    const zones = counter.page.getByRole('group', { name: 'Price zones' })
    await expect(zones.locator('[aria-pressed=true]')).toHaveCount(1)
    const ticket = ((await zones.locator('[aria-pressed=true]').textContent()) ?? '').split(' · ')[0] ?? ''
    await expect(counter.basket.getByText(new RegExp(`· ${ticket}`))).toHaveCount(4)
    await counter.empty()
  },
)

test('W holds a wheelchair space, and the companion sits beside it', inSoak, async ({ counter }) => {
  await counter.openEvent(event)
  await counter.page.keyboard.press('PageDown')
  await counter.page.keyboard.press('Alt+w')
  await expect.poll(() => counter.seatsHeld()).toHaveLength(1)
  await counter.page.keyboard.press('F1')
  await expect.poll(() => counter.seatsHeld()).toHaveLength(2)
  expect(await sitting(counter)).toEqual({ rows: 1, span: 2 })
  await counter.page.getByRole('button', { name: /^Best 2: / }).focus()
  await expect(counter.page.getByText('Companion seat alongside')).toBeVisible()
  await counter.empty()

  // A party that already has standard seats moves, and does not grow.
  for (const key of ['PageDown', 'F1', 'F7', 'Alt+w']) await counter.page.keyboard.press(key)
  await expect(counter.basket).toContainText('Wheelchair space')
  expect(await sitting(counter)).toEqual({ rows: 1, span: 2 })
  await counter.empty()
})

test(
  'with the mouse, three options are shown with reasons, and one click holds the one the customer prefers',
  inSoak,
  async ({ counter }) => {
    const { page } = counter
    await counter.openEvent(event)
    await page.getByRole('button', { name: 'Best available' }).click()
    const panel = page.getByRole('dialog', { name: 'Best available' })
    const offers = panel.getByRole('listitem')
    await expect(offers).toHaveCount(3)
    await panel.getByRole('button', { name: 'Seats together: add one' }).click()
    await expect(offers.first().getByText('best', { exact: true })).toBeVisible()
    await expect(offers.first()).toContainText('All side by side')
    await expectAccessible(page)
    const words = (await offers.nth(1).textContent()) ?? ''
    await offers.nth(1).getByRole('button').click()
    await expect(panel).toBeHidden()
    await expect.poll(() => counter.seatsHeld()).toHaveLength(3)
    const [row = ''] = /Row [A-Z]+/.exec(words) ?? []
    await expect(counter.basket).toContainText(row)
    await counter.empty()
  },
)
