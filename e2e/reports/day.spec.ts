import { newId } from '#shared/base/ids'
import { markOf } from '#shared/drawers/shift'
import { first } from '../../renderer/gallery/first'
import { expectAccessible } from '../drivers/accessible'
import { savedFile } from '../drivers/saved-file'
import { secondLine } from '../drivers/second-line'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { demoPassword, SignInPage } from '../pages/sign-in-page'

test(
  'a manager finds a discrepancy, approves it, prepares the bank bag, and exports the day for the accountant',
  inSoak,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1 })
    const page = await till.openWindow()
    await new SignInPage(page).signInAs('manager')
    const { terminal, close } = await secondLine(till, page)
    const { demoUsers } = await terminal.system.welcome()
    const username = demoUsers.find(({ role }) => role === 'admin')?.username ?? ''
    await terminal.session.signIn({ username, password: demoPassword.admin })
    const { drawers } = terminal
    await drawers.open({ operationId: newId(), drawer: 4, floatMinor: 100_00 })
    const opened = (await first(drawers.state(), ({ here }) => here === 4)).drawers.at(-1)?.shift
    if (!opened) throw new Error('No shift is open')
    const shift = markOf(opened)

    await page.getByRole('link', { name: 'Reports' }).click()
    await page.getByRole('link', { name: 'Daily reconciliation' }).click()
    await expect(page.getByText('1 shift is still to be closed')).toBeVisible({ timeout: 30_000 })
    await drawers.count({ operationId: newId(), shift, counted: { cash: { EUR: 95_00 } } })
    await drawers.close({ operationId: newId(), shift })
    await close()
    await expect(page.getByText('The cash in Z report 25 is €5.00 short.')).toBeVisible({ timeout: 15_000 })
    await page.keyboard.press('Alt+a')
    await expect(page.getByText('Approved by Aoife Sexton')).toHaveCount(4)

    await page.keyboard.press('Alt+b')
    await page.keyboard.type('9000\n')
    await expect(page.getByText('The safe holds less than that.')).toBeVisible()
    const safe = page.getByRole('region', { name: 'Safe and floats' })
    const heldMinor = async () =>
      Number(/now€([\d,.]+?\.\d\d)/.exec((await safe.textContent()) ?? '')?.[1]?.replace(/\D/g, ''))
    const before = await heldMinor()
    await page.getByLabel('Amount').fill('300')
    await page.getByLabel('Bag number').fill('B-17')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('cell', { name: /B-17/ }).first()).toBeVisible()
    expect(await heldMinor()).toBe(before - 300_00)
    await expectAccessible(page)

    await page.getByText('Live', { exact: true }).click()
    await page.evaluate(() => {
      window.print = () => document.body.setAttribute('data-printed', document.body.innerText)
    })
    for (const amount of ['10', '20']) {
      await page.getByLabel('Amount').fill(amount)
      await page.getByLabel('Bag number').fill(`C-${amount}`)
      await page.keyboard.press('Enter')
      await expect(safe.getByRole('status')).toContainText(`€${amount}.00`)
    }
    await page.keyboard.press('Alt+p')
    await expect(page.locator('body')).toHaveAttribute('data-printed', /C-20/)
    expect(await heldMinor()).toBe(before - 330_00)
    await page.getByText('Live', { exact: true }).click()

    await page.getByRole('link', { name: 'Journal for this day' }).click()
    await page.getByRole('button', { name: 'Change', exact: true }).click()
    await page.getByLabel('Cash differences', { exact: true }).fill('4970')
    await page.getByLabel('Name: Cash differences').fill('Over and short')
    await page.keyboard.press('Enter')
    await expect(page.getByText('4970 Over and short')).toBeVisible()
    await expect(page.getByRole('table', { name: 'Totals by account' })).toContainText(
      'Over and short€5.00–€5.00',
    )
    await page.getByLabel('File layout').selectOption('quickbooks')
    const forImport = await savedFile(page, () => page.keyboard.press('Alt+s'))
    expect(forImport.bytes.toString()).toContain(',Over and short,5.00,,Cash differences: Z 25,')
    await expect(page.getByRole('status').getByText('These days are not all closed')).toBeVisible()
    await page.getByLabel('File layout').selectOption('simple')
    // Both the shortcut and the button must export only the dates that were just typed.
    const save = page.getByRole('button', { name: /^Save as CSV/ })
    const presses = { '31 Nov': () => page.keyboard.press('Alt+s'), '31 Sep': () => save.click() }
    for (const [typed, press] of Object.entries(presses)) {
      await page.getByLabel('Last day').fill(typed)
      await press()
      await expect(page.getByRole('alert').getByText('The calendar has no such day')).toBeVisible()
      await expect(save).not.toHaveAttribute('aria-busy', 'true')
      await expect(page.getByRole('status').getByText('These days are not all closed')).toBeHidden()
    }
    const { bytes } = await savedFile(page, () => page.keyboard.press('Alt+s'))
    const lines = bytes.toString().trim().split('\r\n').slice(1)
    expect(lines).toContain(`${shift.day},4970,,5.00,Cash differences: Z 25`)
    expect(lines).toContainEqual(expect.stringMatching(`^${shift.day},1360,,300.00,Bank bag: #\\d+ B-17$`))
    expect(lines.reduce((sum, line) => sum + Math.round(Number(line.split(',')[3]) * 100), 0)).toBe(0)

    await page.getByRole('link', { name: 'Daily reconciliation' }).click()
    await page.getByRole('link', { name: /Z 25/ }).click()
    await page.getByRole('button', { name: /^Correct/ }).click()
    await page.getByLabel('Amount').fill('3')
    await page.getByLabel('Reason').fill('found under the tray')
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: /^Back/ }).click()
    await expect(page.getByText('After later changes: €2.00 short')).toBeVisible()
    await expect(page.getByText('€5.00 short at closing')).toBeVisible()

    await page.getByRole('link', { name: 'Reports' }).click()
    await page.getByRole('link', { name: 'Daily reconciliation' }).click()
    const reverse = (name: RegExp) =>
      page
        .getByRole('row', { name })
        .getByRole('button', { name: /^Reverse/ })
        .click()
    await reverse(/found under the tray/)
    await page.getByRole('button', { name: /^Keep it/ }).click()
    await reverse(/found under the tray/)
    await expect(page.getByText('changes its difference by €3.00')).toBeInViewport()
    await page.keyboard.press('Alt+y')
    await expect(page.getByText('Its cash is €5.00 short.')).toBeVisible({ timeout: 15_000 })

    await page.getByLabel('Amount').fill('20')
    await page.getByLabel('Bag number').fill('B-18')
    await page.keyboard.press('Enter')
    await expect(safe).toContainText('The bag contains €20.00.')
    await expect(page.getByRole('columnheader', { name: 'No.' })).toBeVisible()
    await reverse(/B-18/)
    await expect(safe).not.toContainText('The bag contains', { timeout: 15_000 })

    const toBookings = page.getByRole('link', { name: 'Journal for this day' })
    await page.keyboard.press('Alt+PageUp')
    await expect(safe).toContainText('In the safe after this day')
    await expect(page.getByLabel('Bag number')).toBeHidden()
    await expect(toBookings).not.toHaveAttribute('href', new RegExp(shift.day))
    const ofDayBefore = await toBookings.getAttribute('href')
    for (const name of ['Orders', 'Reports'])
      await page.getByRole('link', { name, exact: true }).first().click()
    await page.getByRole('link', { name: 'Daily reconciliation' }).click()
    await expect(toBookings).toHaveAttribute('href', ofDayBefore ?? '')

    await toBookings.click()
    await page.getByRole('button', { name: /^Review \w+ \d{4}/ }).click()
    for (const name of ['Promoter settlement', 'Journal'])
      await page.getByRole('link', { name, exact: true }).click()
    await page.getByRole('button', { name: 'Change', exact: true }).click()
    await page.getByLabel('Tickets earned', { exact: true }).fill('1000')
    await page.keyboard.press('Enter')
    await expect(page.getByText('share “1000”')).toBeInViewport()
    await page.keyboard.press('Alt+y')
    await expect(page.getByText('The accounts are saved.')).toBeInViewport()
    await expect(page.getByText(/Before you close|All cash is counted/)).toBeVisible()
    await page.getByRole('button', { name: /^Close \w+ \d{4}/ }).click()
    await page.keyboard.press('Alt+y')
    const closed = page.getByRole('status').filter({ hasText: 'Closed up to and including' })
    await expect(closed).toBeVisible({ timeout: 30_000 })
  },
)
