import { canvasLibrary } from '../../electron/platform/canvas-library'
import { expectAccessible } from '../drivers/accessible'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { SignInPage } from '../pages/sign-in-page'

test(
  'a manager finds the branding settings, replaces the logo with a large photo and changes the website',
  inSoak,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1 })
    const page = await till.openWindow()
    await new SignInPage(page).signInAs('manager')
    await page.keyboard.press('Control+k')
    await page.getByRole('dialog').getByRole('combobox').fill('opening hours')
    await page.getByRole('option', { name: /Logo and contact details/ }).click()
    const logo = page.getByRole('img', { name: 'Logo' })
    await expect(logo).toHaveJSProperty('naturalWidth', 240)
    await expectAccessible(page)

    const choose = (name: string, buffer: Buffer) =>
      page.locator('input[type=file]').setInputFiles({ name, mimeType: 'image/jpeg', buffer })
    await choose('drawing.jpg', Buffer.from('<svg xmlns="http://www.w3.org/2000/svg"/>'))
    await expect(page.getByText('This file is not a JPEG or PNG picture.')).toBeVisible()
    await choose('photo.jpg', (await canvasLibrary()).createCanvas(6_000, 2_000).toBuffer('image/jpeg'))
    await expect(logo).toHaveJSProperty('naturalWidth', 600)
    await page.getByRole('button', { name: 'Remove' }).click()
    await expect(page.getByText('None yet')).toBeVisible()

    await page.getByLabel('Website').fill('www.example.org')
    await page.getByRole('button', { name: 'Save' }).click()
    await expect(page.getByLabel('Website')).toHaveValue('https://www.example.org')
  },
)
