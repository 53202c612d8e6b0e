import { expect, test } from '../fixtures'
import { ReportsPage } from '../pages/reports-page'
import { SignInPage } from '../pages/sign-in-page'

test('a settlement asks before it pays more cash than the safe holds, and its own key does not answer', async ({
  startTill,
}) => {
  const page = await (await startTill({ demo: true, nodes: 1 })).openWindow()
  await new SignInPage(page).signInAs('manager')
  const reports = new ReportsPage(page)
  await reports.open()
  await reports.openReport('Promoter', 'Promoter’s statement')
  await page.getByLabel('Tick the events').fill('Homeward')
  await page
    .getByRole('checkbox', { name: /Songs for the Homeward Boat/ })
    .first()
    .check()
  await expect.soft(page.getByText('Songs for the Homeward Boat has not begun yet.')).toBeVisible()
  await page.getByLabel('These figures are right').check()
  for (const _press of ['first', 'again']) {
    await page.keyboard.press('Control+Enter')
    await expect(page.getByText('the safe holds less')).toBeVisible()
  }
  await page.keyboard.press('Alt+y')
  await expect(reports.heading('Settlement 1')).toBeVisible()
})
