import { expect, test } from '../fixtures'
import { mainJourney } from '../hosts'
import { openCounter } from '../pages/counter-page'

const event = 'The Salt Road'
const row = 'Balcony, row T'

test(
  'a click holds a seat, another till sees who holds it, and after Pay it shows as sold everywhere',
  mainJourney,
  async ({ counter, till, startTill }) => {
    const southTill = await startTill({ endpoints: till.endpoints })
    const south = await openCounter(southTill, 'manager')
    for (const window of [counter, south]) {
      await window.openEvent(event)
      await window.goToRow(row)
    }
    await counter.clickSeat('2')
    await counter.clickSeat('3')
    await expect(counter.basket).toContainText('Row T, seat 2')
    await expect(counter.basket.getByRole('timer')).toBeVisible()
    await expect(south.seat('2')).toHaveAccessibleName(/Held by T01/)

    await south.clickSeat('3')
    await expect(south.seatCard('3')).toContainText('Held by T01')
    await expect(south.basket).not.toContainText('Row T, seat 3')

    await counter.pay.click()
    const number = await counter.orderNumber()
    await expect(south.seat('2')).toHaveAccessibleName(/Sold/)
    await expect(counter.seat('3')).toHaveAccessibleName(/Sold/)

    await test.step('two clicks open the order of a sold seat, and the basket in progress is kept', async () => {
      await south.page.keyboard.press('Escape')
      await south.clickSeat('4')
      await south.clickSeat('2')
      await expect(south.seatCard('2')).toContainText(`Walk-up sale${number} · Adult`)
      await south.seatCard('2').getByRole('button', { name: 'Open order' }).click()
      await expect(south.page.getByRole('heading', { level: 1, name: number })).toBeVisible()
      await south.page.keyboard.press('Escape')
      await expect.poll(() => south.seatsHeld()).toEqual(['Row T, seat 4'])
      await south.goToRow(row)
      await south.clickSeat('2')
      await expect(south.seatCard('2')).toBeVisible()
      await south.page.keyboard.press('Escape')
      await expect(south.seatCard('2')).toBeHidden()
      expect(await south.seatsHeld()).toEqual(['Row T, seat 4'])
    })

    await test.step('another till sees a reservation, opens it from the keyboard and releases it', async () => {
      await south.page.keyboard.press('Control+Enter')
      await south.page.getByLabel('Name for collection').fill('Ms Adeyemi')
      await south.page.keyboard.press('Enter')
      await expect(counter.seat('4')).toHaveAccessibleName(/Reserved/)
      await south.clickSeat('4')
      await expect(south.seatCard('4')).toContainText(/Reserved.*Ms Adeyemi.*€18\.00 to pay · held until/)
      const { keyboard } = counter.page
      await keyboard.type('T 4', { delay: 60 })
      await expect(counter.page.getByRole('dialog', { name: 'Search' })).toContainText('See who has row T, 4')
      await keyboard.press('Enter')
      await expect(counter.seatCard('4')).toContainText('Ms Adeyemi')
      // A second Enter within half a second would count as a double press.
      await counter.page.waitForTimeout(500)
      await keyboard.press('Enter')
      const number = `${await south.terminalId()}-`
      await expect(counter.page.getByRole('heading', { level: 1, name: number })).toBeVisible()
      await keyboard.press('Alt+l')
      await keyboard.press('Enter')
      await expect(south.seat('4')).toHaveAccessibleName(/Zone/)
      await expect(south.seatCard('4')).toBeHidden()
    })
    await south.page.close()
  },
)

test('clicking a seat again or pressing Esc immediately makes it available to everyone', async ({
  counter,
  till,
}) => {
  const second = await openCounter(till, 'manager')
  for (const window of [counter, second]) {
    await window.openEvent(event)
    await window.goToRow(row)
  }
  await counter.clickSeat('5')
  await counter.clickSeat('6')
  await expect(second.seat('5')).toHaveAccessibleName(/Held/)
  await counter.clickSeat('5')
  await expect(second.seat('5')).toHaveAccessibleName(/Zone/)
  await counter.page.keyboard.press('Escape')
  await expect(second.seat('6')).toHaveAccessibleName(/Zone/)
  await expect(counter.basket).toContainText('The basket is empty')
  await second.page.close()
})

test('a reload keeps the basket with its countdown', async ({ counter }) => {
  await counter.openEvent(event)
  await counter.goToRow(row)
  await counter.clickSeat('8')
  await expect(counter.basket).toContainText('Row T, seat 8')
  await counter.page.reload()
  await expect(counter.basket).toContainText('Row T, seat 8')
  await counter.page.keyboard.press('Escape')
  await expect(counter.basket).toContainText('The basket is empty')
})
