import { pressInOneGo } from '../drivers/hand-speed'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'

test(
  'a basket parked in one window is found by name and recalled at another till, with its voucher',
  inSoak,
  async ({ counter, till, startTill }) => {
    const southTill = await startTill({ endpoints: till.endpoints })
    const south = await openCounter(southTill, 'manager')
    await counter.openEvent('The Salt Road')
    await counter.page.keyboard.press('F1')
    await expect(counter.basket.getByRole('timer')).toBeVisible()
    for (const key of ['Alt+v', ...'weigh10', 'Enter']) await counter.page.keyboard.press(key, { delay: 60 })
    await expect(counter.basket).toContainText('WEIGH10')
    await counter.page.keyboard.press('Control+ArrowDown')
    await counter.page.keyboard.press('Enter')
    await expect(counter.basket.getByRole('alert')).toContainText('Enter a name for the basket')
    await counter.page.getByLabel('Customer name').fill('Abigail אביגיל 🎭')
    await counter.page.keyboard.press('Enter')
    await expect(counter.basket).toContainText('The basket is empty')

    await expect(south.basket).toContainText('1 parked basket')
    await south.openEvent('Night Freight')
    await south.page.keyboard.type('abig', { delay: 60 })
    await south.page.keyboard.press('Enter')
    await expect(
      south.page.getByRole('button', { name: 'Recall the basket for Abigail אביגיל 🎭' }),
    ).toBeFocused()
    await south.page.keyboard.press('Enter')
    await expect(south.basket.getByRole('timer')).toBeVisible()
    await expect(south.basket).toContainText('WEIGH10')
    await expect(south.page).toHaveURL(/counter\/salt-road/)
    await expect(counter.basket).not.toContainText('parked')
    await south.page.keyboard.press('Alt+x')

    // The recalled basket keeps its performance while the cashier looks at another screen, even after a reload.
    const heading = south.page.getByRole('heading', { level: 1 })
    await south.page.reload()
    await expect(south.basket.getByRole('timer')).toBeVisible()
    for (const name of ['Orders', 'Counter'])
      await south.page.getByRole('link', { name, exact: true }).click()
    await expect(heading).toHaveText('The Salt Road')
    await expect(south.pay).toBeEnabled()
    // The next customer's price key is pressed before the sale is confirmed.
    await pressInOneGo(south.page, ['Enter', 'F1'])
    await expect(heading).toHaveText('Night Freight')
    await south.expectTotal('€16.00')
    await south.page.close()
  },
)
