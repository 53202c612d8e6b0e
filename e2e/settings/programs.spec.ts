import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { SignInPage } from '../pages/sign-in-page'

test('the API key list shows a key that was created elsewhere', inSoak, async ({ till }) => {
  async function openPrograms() {
    const page = await till.openWindow()
    await new SignInPage(page).signInAs('admin')
    await page.getByRole('link', { name: 'Admin' }).click()
    await page.getByRole('link', { name: 'Integrations' }).click()
    await expect(page.getByRole('table')).toBeVisible()
    return page
  }
  const [here, elsewhere] = [await openPrograms(), await openPrograms()]
  const name = elsewhere.getByRole('region', { name: 'New key' }).getByLabel('Name')
  await name.fill('Tourist office')
  await name.press('Enter')
  await expect(here.getByRole('table')).toContainText('Tourist office')
})
