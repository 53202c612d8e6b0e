import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'

/** Avoid tonight's concert, because its sales close at eight. */
const concert = 'Ferry'

test(
  'a zone with no wheelchair space lists the zones that have one, and one key takes a space there',
  inSoak,
  async ({ counter }) => {
    const { page, basket } = counter
    await counter.search(concert)
    await counter.openEvent(concert)
    await page.keyboard.press('Alt+w')
    const notice = page.getByRole('alert', { name: 'Notice' })
    await expect(notice).toContainText('has no wheelchair spaces left')
    const offers = notice.getByRole('button', { name: / left/ })
    await expect(offers).toHaveCount(2)

    // The cashier carries on regardless, and the till warns that these are ordinary seats.
    await page.keyboard.press('F1')
    await page.keyboard.press('F7')
    await expect.poll(() => counter.seatsHeld()).toHaveLength(2)
    await expect(notice).toContainText('These are standard seats')

    await page.keyboard.press('Alt+j')
    await expect(basket.getByText(/^Wheelchair space · /)).toHaveCount(1)
    await expect(basket.getByText(/^Companion seat · /)).toHaveCount(1)
    await expect.poll(() => counter.seatsHeld()).toHaveLength(2)
    await counter.empty()
  },
)

test(
  'a school group that would be split is flagged, and one key seats it in consecutive rows with the teachers among the children',
  inSoak,
  async ({ counter }) => {
    const { page, basket } = counter
    await counter.openEvent('The Goat Who Minded the Lighthouse')
    for (const key of ['4', '0', 'F2', '3', 'F1']) await page.keyboard.press(key)
    await expect.poll(() => counter.seatsHeld()).toHaveLength(43)
    const notice = page.getByRole('alert', { name: 'Notice' })
    await expect(notice).toContainText(/43 seats in \d+ separate groups/)
    await expect(notice.getByRole('button', { name: /^Further back/ })).toBeVisible()

    await page.keyboard.press('Alt+j')
    await expect(page.getByRole('button', { name: /^43 seats together: rows / })).toBeVisible()
    const adults = basket.getByRole('listitem', { name: /, Adult$/ })
    await expect(adults).toHaveCount(3)
    const rows = (await adults.evaluateAll(lines => lines.map(line => line.getAttribute('aria-label')))).map(
      name => name?.split(',')[0],
    )
    expect(new Set(rows).size).toBeGreaterThan(1)
    await page.keyboard.press('Escape')
    await counter.empty()
  },
)

test('Alt+B moves on to other seats in the zone, and Shift+← goes back', inSoak, async ({ counter }) => {
  await counter.search(concert)
  await counter.openEvent(concert)
  const { page } = counter
  await page.keyboard.press('F1')
  await page.keyboard.press('F1')
  await expect.poll(() => counter.seatsHeld()).toHaveLength(2)
  const first = await counter.seatsHeld()
  await page.keyboard.press('Alt+b')
  await expect.poll(async () => (await counter.seatsHeld()).some(seat => first.includes(seat))).toBe(false)
  const second = await counter.seatsHeld()
  await page.keyboard.press('Alt+b')
  await expect.poll(async () => (await counter.seatsHeld()).some(seat => second.includes(seat))).toBe(false)
  expect((await counter.seatsHeld()).some(seat => first.includes(seat))).toBe(false)
  await page.keyboard.press('Shift+ArrowLeft')
  await expect.poll(() => counter.seatsHeld()).toEqual(second)
  await counter.empty()
})
