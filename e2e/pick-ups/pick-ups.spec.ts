import { countKeys } from '../drivers/counted-keys'
import { shownDocument } from '../drivers/document-tab'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { OrdersPage } from '../pages/orders-page'

test(
  'a phone sale is handed over in six keys, a reservation takes one key per step, and a manual ticket is recorded once',
  inSoak,
  async ({ counter }) => {
    const { page, lastSale } = counter
    const { press } = countKeys(page)
    const screen = page.getByRole('main')
    const rowOf = (name: string) => page.getByRole('option', { name })
    await counter.openEvent('Night Freight')
    const tonight = page.url().replace('#/counter/', '#/tonight/')
    await press('2', 'F1', 'Control+Enter', ...'Xanthe')
    await press('Alt+p')
    await expect(screen).toContainText('To be collected: Xanthe')
    await press('Enter')
    await expect(screen).toContainText('Left for collection')
    await press('F1', 'Control+Enter', ...'Xerxes', 'Enter')
    await expect(lastSale).toContainText('Reserved')

    await press('Control+k', ...'front of house', 'Enter')
    await expect(page).toHaveURL(/#\/tonight$/)
    await page.goto(tonight)
    await press('Control+k', ...'collections', 'Enter')
    await expect(rowOf('Xerxes')).toContainText('€16.00')
    await shownDocument(page, () => press('Alt+v', ...'xan'))
    await expect(screen.getByRole('combobox')).toHaveValue('xan')
    await expect(screen).toContainText('Have you printed it?')
    await press('Alt+y')
    await expect(rowOf('Xanthe')).toContainText('Ready to collect')

    await page.goto(tonight)
    const digit = await page.getByRole('link', { name: 'Collections' }).locator('kbd').innerText()
    const handing = countKeys(page)
    await handing.press(digit)
    await expect(rowOf('Xanthe')).toBeVisible()
    await handing.press(...'xan', 'Enter')
    await expect(screen).toContainText('Hand over the envelope: Xanthe')
    expect(handing.pressed).toBeLessThanOrEqual(6)

    await press('Alt+z', 'Enter', 'Alt+z')
    await expect(rowOf('Xanthe')).toContainText('Ready to collect')
    await press('Enter')
    await expect(screen).toContainText('Hand over the envelope: Xanthe')

    await press(...'xer', 'Alt+c')
    await expect(rowOf('Xerxes')).toContainText('Called')
    await press('Alt+u')
    await expect(screen).toContainText(/Extended until .*: Xerxes/)
    await press('Alt+l')
    await expect(rowOf('Xerxes')).toHaveCount(0)
    await expect(screen.getByRole('link', { name: /Xerxes.*Released/ })).toBeVisible()

    await press(...'xan', 'Alt+o')
    await expect(screen).toContainText('Actions')
    await press('Alt+z')
    await expect(screen).toContainText('Ready to collect')
    await press('Alt+j')
    await expect(screen).toContainText('Hand over the envelope: Xanthe')

    await page.goto(tonight.replace('#/tonight/', '#/counter/'))
    await counter.openEvent('Night Freight')
    await press('F1', 'Control+Enter', ...'Xiomara', 'Enter')
    await expect(lastSale).toContainText('Reserved')
    await page.goto(`${tonight}/pick-ups`)
    await rowOf('Xiomara').click()
    await press('Enter', 'Alt+z')
    await expect(page.getByLabel('Leave for collection')).toBeChecked()
    await press('Enter')
    await expect(screen).toContainText('Paid, not printed')
    await press('Escape')
    await expect(rowOf('Xiomara')).toBeVisible()

    await page.goto(`${tonight}/pack`)
    await expect(screen).toContainText('Save now')
    await press('Alt+s')
    await expect(screen).toContainText('101–120')
    await shownDocument(page, () => press('Alt+o'))
    for (const said of [
      'Manual ticket 101 was recorded as order',
      'Manual ticket 101 has already been entered',
    ]) {
      await press(...'101', 'Enter', 'Tab', 'ArrowDown', 'Enter')
      await expect(screen).toContainText(said)
    }
    await page.getByRole('row', { name: /^101/ }).getByRole('link').click()
    await new OrdersPage(page).choose(/^Void/)
    await page.getByRole('complementary').getByRole('button', { name: /^Void/ }).last().click()
    await expect(screen).toContainText('Voided')
    await page.goto(`${tonight}/pack`)
    await expect(page.getByRole('row', { name: /^101.*Voided/ })).toBeVisible()
    await press(...'101', 'Enter', 'Tab', 'ArrowDown', 'Tab', 'ArrowDown', 'Enter')
    await expect(screen).toContainText(/Manual ticket 101 was previously recorded at €\S+/)
    await press('Alt+y')
    await expect(screen).toContainText('Manual ticket 101 was recorded as order')
  },
)
