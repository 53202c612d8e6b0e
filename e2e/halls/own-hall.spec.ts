import type { PlanSeat } from '#shared/halls/plan'
import { gridPlan } from '#shared/testing/grid-plan'
import { allowOwnHalls, sellOwnHall } from '../../electron/tools/testing/own-hall'
import { newSale, startTerminal } from '../../electron/tools/testing/terminal'
import { tillsClock, tillsNow } from '../drivers/clock'
import { connectTo } from '../drivers/cluster'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'

const marks: Record<string, Partial<PlanSeat>> = {
  's1-1-1': { kind: 'restricted-view', viewNote: 'Behind a pillar' },
  's1-1-9': { kind: 'wheelchair', label: 'W', x: 7.5, insteadOf: ['s1-1-7', 's1-1-8'] },
}
const plan = (rows: number) =>
  gridPlan({ rows, seats: 9, change: seat => ({ door: '2', ...marks[seat.seatId] }) })
const prices = [
  { priceType: 'family', name: 'Family', priceMinor: 50_03, party: 4 },
  { priceType: 'group', name: 'School group', priceMinor: 9_00, fromCount: 10 },
]

test(
  'the counter sells a custom hall: parties, groups, restricted views, house seats and a new plan',
  inSoak,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1 })
    const counter = await openCounter(till, 'manager')
    const { page, basket, notice } = counter
    const press = async (...keys: string[]) => {
      for (const key of keys) await page.keyboard.press(key)
    }
    const keys = connectTo(till.endpoints)
    await allowOwnHalls(keys)
    await using office = await startTerminal(
      { connection: () => keys },
      { id: 'T90', namespace: keys.namespace, clock: tillsClock },
    )
    await sellOwnHall(office, plan(6), prices)
    await counter.search('a gala')
    await counter.openEvent('A Gala')

    await test.step('one key adds a family in adjacent seats, and the family is removed as a unit', async () => {
      await press('Alt+z', '1')
      await counter.expectTotal('€50.03')
      await expect(page.getByText(/^Best 4: Row \d, \d–\d$/)).toBeVisible()
      await expect(basket.getByText(/Door 2/)).toHaveCount(4)
      await basket
        .getByRole('button', { name: /^Remove/ })
        .first()
        .click()
      await expect(basket).toContainText('The basket is empty')
    })

    await test.step('a group price is found by name, and is not sold below the minimum group size', async () => {
      await press('9', 'Alt+z', 'g', 'r', 'Enter')
      await expect(counter.pay).toContainText('Too few tickets for this price')
      await press('Enter')
      await expect(notice).toContainText('School group requires at least 10 tickets. Add 1 more')
      await press('Alt+z', '2')
      await expect(counter.pay).toContainText('€90.00')
      await counter.empty()
    })

    await test.step('a restricted view is flagged before the sale', async () => {
      await counter.goToRow('Section 1, row 1')
      await counter.clickSeat('1')
      await expect(notice).toContainText('Restricted view (Behind a pillar): Row 1, seat 1.')
      await expect(basket.getByRole('note')).toContainText('Behind a pillar')
      await counter.empty()
    })

    await test.step('a wheelchair space makes the seats it replaces unavailable', async () => {
      await counter.clickSeat('W')
      await expect(counter.seat('8')).toHaveAccessibleName(/removed to make a wheelchair space/)
      await expect.poll(() => counter.placesLeft()).toBe(51)
      await counter.clickSeat('8')
      await expect(notice).toContainText('Row 1, seat 8 uses the same space')
      await counter.empty()
    })

    await test.step('an expired reservation says whose it is before its seat is sold to someone else', async () => {
      const sale = newSale()
      const seat = { eventId: 'gala', areaId: 's1', slot: 4, ticketType: 'seats', priceType: 'adult' }
      await office.selling.hold(office.seller, { ...sale, wanted: [{ pick: 'slot', ...seat }] })
      const until = new Date(tillsNow() + 3_000).toISOString()
      await office.selling.reserve(office.seller, { ...sale, until, customerName: 'Mr Late' })
      // The counter asks for expired reservations every 15 seconds.
      await expect(counter.seat('5')).toHaveAccessibleName(/Reservation expired/, { timeout: 45_000 })
      await counter.clickSeat('5')
      await expect(counter.seatCard('5')).toContainText('Mr Late')
      await expect(basket).toContainText('The basket is empty')
      await counter.seatCard('5').getByRole('button', { name: 'Release and add to basket' }).click()
      await expect(basket).toContainText('Row 1, seat 5')
      await counter.empty()
    })

    await test.step('a manager releases one house seat and sells another', async () => {
      const ranges = [{ areaId: 's1', first: 2, last: 3 }]
      await office.selling.blocks.block(office.seller, {
        operationId: 'hold',
        eventId: 'gala',
        ranges,
        kind: 'artist',
        reason: '',
      })
      await expect(counter.seat('3')).toHaveAccessibleName(/Held for the artists/)
      await counter.clickSeat('3')
      await press('Alt+j')
      await expect(counter.seat('3')).toHaveAccessibleName(/Adult €20/)
      await counter.clickSeat('4')
      await expect(notice).toContainText('Held for the artists')
      await press('Enter')
      await counter.expectTotal('€20.00')
      await page.keyboard.type('50')
      await press('Enter')
      await expect(counter.lastSale).toContainText('€30.00')
    })

    await test.step('a smaller plan appears immediately, wherever the keyboard focus was', async () => {
      await counter.goToRow('Section 1, row 6')
      await sellOwnHall(office, plan(2), prices)
      await expect(page.getByText('1 of 17 sold')).toBeVisible()
      await press('F1')
      await expect(basket.getByText(/^Row [12], seat/)).toBeVisible()
      await counter.empty()
    })

    await test.step('an Enter pressed before the restricted-view warning appears sells nothing', async () => {
      await sellOwnHall(office, gridPlan({ rows: 1, seats: 5, change: () => marks['s1-1-1'] }))
      await expect(page.getByText('1 of 5 sold')).toBeVisible()
      // Send both keys in one task, so that Enter is guaranteed to arrive before the response.
      await page.evaluate(() => {
        for (const key of ['F1', 'Enter'])
          document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }))
      })
      await expect(notice).toContainText(/Behind a pillar.*Any keys you pressed in the meantime were ignored/)
      await counter.expectTotal('€20.00')
    })
  },
)
