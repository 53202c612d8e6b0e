import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from '../fixtures'
import { journey } from '../hosts'

test(
  'training mode is labelled, ticks off a correct sale, and leaves the real window unchanged',
  journey,
  async ({ till, counter }) => {
    const { page } = counter
    const { keyboard } = page
    const band = page.getByRole('region', { name: 'Training' })
    const exercises = page.getByRole('complementary', { name: 'Exercises' })
    const askForTraining = async () => {
      await page.getByRole('button', { name: 'appearance and sign-out' }).click()
      await page.getByRole('menuitem', { name: 'Training' }).click()
      await page.getByRole('button', { name: 'Start training' }).click()
    }
    await counter.openEvent('Night Freight')
    const left = await counter.placesLeft()

    await keyboard.press('F1')
    await askForTraining()
    await expect(page.getByText('A sale is in progress in this window')).toBeVisible()
    await page.getByRole('button', { name: /^Close/ }).click()
    await expect(page.getByRole('dialog')).toBeHidden()
    await counter.pay.click()
    const realSale = await counter.orderNumber()

    await askForTraining()
    await expect(band).toBeVisible()
    await expect(page).toHaveTitle('TRAINING – NOT VALID')
    await counter.openEvent('Night Freight')
    await expect(counter.lastSale).toBeHidden()
    for (const key of ['F1', 'Enter']) await keyboard.press(key)
    await expect(exercises).toContainText('That was exact cash')
    expect(await counter.orderNumber()).toBe('T00-000001')
    for (const key of ['F1', '5', '0', 'Enter']) await keyboard.press(key)
    await expect(exercises).toContainText('Correct: Giving change')

    const help = page.getByRole('dialog', { name: 'Help' })
    await keyboard.press('Control+k')
    await page.getByRole('dialog').getByRole('combobox').fill('help')
    await page.getByRole('option', { name: 'Help', exact: true }).click()
    await expect(help.getByRole('textbox')).toBeFocused()
    await keyboard.press('Escape')
    await page.getByRole('button', { name: 'appearance and sign-out' }).click()
    await expect(page.getByRole('menuitem')).toHaveText(['Help', 'Sign out'])
    await page.getByRole('menuitem', { name: 'Help' }).click()
    await expect(help).toBeVisible()

    await page.reload()
    await expect(band).toBeVisible()
    await expect(exercises.getByRole('button', { name: 'Giving change: done' })).toBeVisible()
    await page.emulateMedia({ media: 'print' })
    await expect(page.getByText('TRAINING – NOT VALID')).toBeVisible()
    await page.emulateMedia({ media: 'screen' })

    await keyboard.press('Alt+q')
    await expect(counter.lastSale).toContainText(realSale)
    await expect(band).toBeHidden()
    await counter.openEvent('Night Freight')
    // There may be more places left than before, because holds from earlier specs expire.
    expect(await counter.placesLeft()).toBeGreaterThanOrEqual(left - 1)
    await expect.poll(() => existsSync(join(till.dataDir, 'training'))).toBe(false)
  },
)
