import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { ReportsPage } from '../pages/reports-page'
import { SignInPage } from '../pages/sign-in-page'

test(
  'a settlement has no default terms and warns before paying more cash than the safe holds, and its shortcut does not confirm the warning',
  inSoak,
  async ({ startTill }) => {
    const page = await (await startTill({ demo: true, nodes: 1 })).openWindow()
    await new SignInPage(page).signInAs('manager')
    const reports = new ReportsPage(page)
    await reports.open()
    await reports.openReport('Promoter settlement')
    await page.getByPlaceholder('Name or promoter').fill('Homeward')
    await page
      .getByRole('checkbox', { name: /Songs for the Homeward Boat/ })
      .first()
      .check()
    await expect(page.getByText('Enter the promoter’s share, a guarantee, or both.')).toBeVisible()
    await page.getByLabel('Promoter’s share').fill('70')
    await page.getByLabel('Guarantee').fill('€900,000')
    await page.getByLabel('Card commission').fill('2.5')
    await page.getByLabel('Royalties').fill('8')
    await page.getByLabel('Cost 1: description').focus()
    for (const typed of ['Piano tuning', '120', '=Posters', '80']) {
      await page.keyboard.type(typed)
      await page.keyboard.press('Tab')
    }
    const ours = page.getByRole('checkbox', { name: /Songs for the Homeward Boat/ }).first()
    const other = page.getByRole('checkbox', { name: /Saoirse Vale/ }).first()
    await page.getByPlaceholder('Name or promoter').clear()
    await ours.uncheck()
    await other.check()
    await expect(page.getByLabel('Cost 1: description')).toHaveValue('')
    await other.uncheck()
    await ours.check()
    await reports.openReport('Sales', 'Sales by production')
    await reports.openReport('Promoter settlement')
    await expect(page.getByText(/The safe holds €[1-9]/)).toBeVisible()
    await expect.soft(page.getByText(/Songs for the Homeward Boat, .* has not started yet/)).toBeVisible()
    await page.getByLabel('These figures are right').check()
    await expect(page.getByRole('button', { name: 'Close the settlement' })).toBeDisabled()
    await page.getByLabel('In cash at the safe').check()
    // The form is hidden while a cost is only partly entered.
    await page.getByLabel('Cost 3: description').fill('Flowers')
    await expect(page.getByLabel('In cash at the safe')).toBeHidden()
    await page.getByLabel('Cost 3: description').clear()
    await expect(page.getByLabel('In cash at the safe')).toBeChecked()
    await page.getByLabel('These figures are right').check()
    for (const _press of ['first', 'again']) {
      await page.keyboard.press('Control+Enter')
      await expect(page.getByText('the safe holds less')).toBeVisible()
    }
    await page.keyboard.press('Alt+y')
    await expect(reports.heading('Settlement 1')).toBeVisible()
    expect(await reports.figure('To pay out')).toBe(899_800)
    expect(await reports.figure('Costs: =Posters')).toBe(80)
    await expect(page.getByRole('table', { name: 'Sales by price' })).toBeVisible()
    await expect(page.getByRole('main')).not.toContainText(/hash|revision/i)
  },
)
