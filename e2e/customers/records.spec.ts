import { expect, test } from '../fixtures'
import { inSoak, journey } from '../hosts'
import { SignInPage } from '../pages/sign-in-page'

test(
  'an empty cluster prompts for its first admin, who can create a cashier with no access to admin pages',
  journey,
  async ({ startTill }) => {
    const till = await startTill({ nodes: 1 })
    const page = await till.openWindow()
    await expect(page.getByText('Welcome to your new box office')).toBeVisible({ timeout: 60_000 })
    await page.getByLabel('Your name').fill('Ines Calder')
    await page.getByLabel('Username').fill('ines')
    await page.getByLabel('Password').fill('short')
    await page.getByLabel('Country').selectOption('United Kingdom')
    const make = page.getByRole('button', { name: 'Create admin and sign in' })
    await make.click()
    await expect(page.getByText(/8 characters/).first()).toBeVisible()
    await page.getByLabel('Password').fill('lighthouse-7')
    await make.click()

    await page.getByRole('link', { name: 'Admin' }).click()
    await page.getByLabel('Name', { exact: true }).fill('Mira Okafor')
    await page.getByLabel('Username').fill('mira')
    await page.getByLabel('Password').fill('quayside-9')
    await page.getByRole('button', { name: 'Create user' }).click()
    await expect(page.getByText('Mira Okafor can now sign in.')).toBeVisible()

    const signIn = new SignInPage(page)
    await signIn.signOut()
    await signIn.signIn('mira', 'wrong password')
    await expect(page.getByRole('alert')).toBeVisible()
    await signIn.signIn('mira', 'quayside-9')
    await expect(page.getByRole('link', { name: 'Counter' })).toBeVisible()
    await expect(page.getByRole('link', { name: 'Admin' })).toBeHidden()
  },
)

test('the demo venue loads with one click on an empty cluster', inSoak, async ({ startTill }) => {
  const till = await startTill({ nodes: 1 })
  const page = await till.openWindow()
  await page.getByRole('button', { name: 'Load demo venue' }).click({ timeout: 60_000 })
  await new SignInPage(page).signInAs('cashier')
  await expect(page.getByRole('option').first()).toBeVisible()
})
