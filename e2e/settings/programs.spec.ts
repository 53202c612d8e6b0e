import { expect, test } from '../fixtures'
import { SettingsPage } from '../pages/settings-page'
import { SignInPage } from '../pages/sign-in-page'

test('the list of keys shows one that was made elsewhere', async ({ till }) => {
  async function openPrograms() {
    const settings = new SettingsPage(await till.openWindow())
    await new SignInPage(settings.page).signInAs('admin')
    await settings.open('Other programs')
    await expect(settings.page.getByRole('table')).toBeVisible()
    return settings
  }
  const [here, elsewhere] = [await openPrograms(), await openPrograms()]
  const form = elsewhere.card('New key')
  await form.getByLabel('Name').fill('Tourist office')
  await form.getByLabel('Name').press('Enter')
  await expect(here.page.getByRole('table')).toContainText('Tourist office')
})
