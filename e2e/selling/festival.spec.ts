import { tillsNow } from '../drivers/clock'
import { editEvent } from '../drivers/edit-event'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { inDays, ManagePage } from '../pages/manage-page'
import { ReportsPage } from '../pages/reports-page'
import { SignInPage } from '../pages/sign-in-page'

test(
  'a festival is scaled down, moved, sold on its second day, and settled with its promoter',
  inSoak,
  async ({ till, counter }) => {
    const name = 'Céilí Days'
    const page = await till.openWindow()
    await new SignInPage(page).signInAs('manager')
    const manage = new ManagePage(page)
    await manage.fillNewEvent({ name, start: inDays(40, '12:00'), adult: '30', child: '10' })
    await page.getByText('Promoter, description').click()
    await page.getByLabel('Promoter', { exact: true }).fill('Folk Ltd')
    await page.getByLabel('Ends', { exact: true }).fill(inDays(42, '22:00'))
    const secondDay = page.getByRole('region', { name: 'Valid on' }).getByRole('button').nth(1)
    await secondDay.click()
    const day = await secondDay.innerText()
    await manage.putOnSale()
    await expect(manage.changes).toBeVisible()

    await counter.page.keyboard.type('/ceili')
    await counter.openEvent(name)
    await expect(counter.page.getByRole('main')).toContainText(day)
    for (const key of ['F1', 'F1', 'Enter']) await counter.page.keyboard.press(key)
    const number = await counter.orderNumber()

    await page.getByLabel('Capacity of area 1').fill('10')
    await page.getByLabel('Starts', { exact: true }).fill(inDays(40, '14:00'))
    await expect(page.getByRole('list', { name: 'Tickets for the old date' })).toContainText(
      `${number} · 2 tickets`,
    )
    await manage.save()
    await expect(counter.page.getByRole('main')).toContainText('2 of 10 sold')

    const edit = await editEvent(till, counter.page)
    try {
      await edit.event(event => ({ ...event, start: new Date(tillsNow() - 2 * 86_400_000).toISOString() }))
      await counter.page.reload()
      await counter.openEvent(name)
      for (const key of ['F2', 'Enter']) await counter.page.keyboard.press(key)
      await expect(counter.page.getByRole('main')).toContainText('3 of 10 sold')
    } finally {
      await edit.back()
    }

    const reports = new ReportsPage(page)
    await reports.open()
    await reports.openReport('Promoter settlement')
    await page.getByPlaceholder('Name or promoter').fill('ceili')
    await page.getByRole('checkbox', { name }).check()
    await page.getByLabel('Promoter’s share').fill('70')
    await page.getByLabel('Cost 1: description').fill('Piano')
    await page.getByLabel('Cost 1: amount').fill('9')
    await page.getByLabel('By transfer').check()
    await expect(page.getByRole('main')).toContainText('To Folk Ltd')
    await expect.poll(() => reports.figure('To pay out')).toBe(40)
    await page.getByLabel('These figures are right').check()
    await page.keyboard.press('Control+Enter')
    await expect(reports.heading('Settlement 1')).toBeVisible()
    expect(await reports.figure('To pay out')).toBe(40)
    await page.emulateMedia({ media: 'print' })
    await expect(page.getByText('For the promoter: date, signature')).toBeVisible()
    await page.emulateMedia({ media: 'screen' })
    await page.keyboard.press('Escape')
    await expect(page.getByRole('main')).toContainText('Its sales have not changed')
    await page.close()
  },
)
