import { expect, test } from '../fixtures'
import { byTouch, inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'

test(
  'mouse only: from the event list to the change, for two seats including one child',
  inSoak,
  async ({ counter }) => {
    const { page } = counter
    await counter.openEvent('The Salt Road')
    await counter.goToRow('Balcony, row P')
    await expect(counter.seat('2')).toBeAttached()
    const free = await counter.freeSeats()
    const first = free.find(seat => free.includes(seat + 1)) ?? 0
    await counter.clickSeat(String(first))
    await counter.clickSeat(String(first + 1))
    await expect.poll(() => counter.seatsHeld()).toHaveLength(2)
    const total = await counter.tender.getByRole('status', { name: 'Total' }).textContent()

    const child = counter.basket.getByRole('button', {
      name: `Row P, seat ${first} is Adult: change its price`,
    })
    await child.click()
    await page.getByRole('menuitemradio', { name: /^Child/ }).click()
    await expect(counter.basket.getByRole('listitem', { name: `Row P, seat ${first}, Child` })).toBeVisible()
    await expect(counter.tender.getByRole('status', { name: 'Total' })).not.toHaveText(total ?? '')
    expect(await counter.seatsHeld()).toEqual([`Row P, seat ${first}`, `Row P, seat ${first + 1}`])

    await counter.tender.getByRole('button', { name: /^€100/ }).click()
    await counter.orderNumber()
    await expect(counter.lastSale).toContainText('Change due, last sale')
    await expect(counter.basket).toContainText('The basket is empty')
  },
)

test(
  'touch only: three standing tickets, one too many, paid with a banknote',
  byTouch(inSoak),
  async ({ till }) => {
    const counter = await openCounter(till, 'cashier', { hasTouch: true })
    const { page } = counter
    await counter.eventRow('Night Freight').tap()
    await expect(page.getByRole('heading', { level: 1, name: 'Night Freight' })).toBeVisible()
    const more = page.getByRole('button', { name: 'Adult: add one' })
    for (let n = 0; n < 2; n++) await more.tap()
    await page.getByRole('group', { name: 'Adult' }).getByText('Adult').tap()
    await page.getByRole('button', { name: 'Adult: remove one' }).tap()
    await expect(counter.tender.getByRole('status', { name: 'Total' })).toHaveText('€32.00')
    for (const button of await counter.tender.getByRole('button').all()) {
      const box = await button.boundingBox()
      expect(Math.min(box?.height ?? 0, box?.width ?? 0)).toBeGreaterThanOrEqual(44)
    }
    await counter.tender.getByRole('button', { name: /^€50/ }).tap()
    await expect(counter.lastSale).toContainText('€18.00')
    await page.close()
  },
)
