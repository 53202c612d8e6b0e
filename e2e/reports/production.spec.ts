import { readFile } from 'node:fs/promises'
import { slowLine } from '../drivers/slow-line'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { ReportsPage } from '../pages/reports-page'

test(
  'a production is compared with an earlier one, and its line, zones and seats link to their orders',
  inSoak,
  async ({ till }) => {
    const { page } = await openCounter(till, 'manager')
    const reports = new ReportsPage(page)
    const production = page.getByRole('combobox', { name: 'Production', exact: true })
    const choose = async (name: string) => {
      await production.fill(name)
      await page.getByRole('option', { name }).click()
    }
    const expectOrders = async (address: RegExp) => {
      await expect(page).toHaveURL(address)
      await expect(page.getByRole('link', { name: /^\w+-\d+$/ }).first()).toBeVisible()
      await page.goBack()
    }
    await reports.open()
    // The answer to each of a manager's questions is at most two clicks away.
    await reports.openReport('Audience', 'Who are our best customers?')
    await reports.openReport('Audience → First visits', 'Who came for the first time?')
    await page.getByRole('link', { name: 'The day' }).click()
    await expect(page.getByText(/^Owed to customers/)).toBeVisible()
    // Text typed before the productions have loaded stays in the field.
    const mendLine = await slowLine(page, 700)
    await reports.openReport('Productions', 'How is this production selling?')
    await production.pressSequentially('Weigh')
    await mendLine()
    await expect(page.getByText(/% of the potential/)).toBeVisible()
    await expect(production).toHaveValue('Weigh')
    await page.keyboard.press('Enter')
    await expect(page.getByText('there is nothing to compare')).toBeVisible()
    await choose('The Salt Road')
    await expect(page.getByRole('combobox', { name: 'Compared with', exact: true })).toHaveValue(
      /Weighmaster/,
    )
    await expect(page.getByText(/the first night: \D+[1-9][\d.]*% sold.*Ticket sales: €/)).toBeVisible()
    expect(await readFile(await reports.export('Table as CSV'), 'utf8')).toContain('Potential (EUR)')
    await page.getByRole('img', { name: /^Ticket sales/ }).click()
    await expect(page).toHaveURL(/orders\?.*until=.*productionId=salt-road/)

    await reports.openReport('Prices', 'Which price should change?')
    await expect(page.getByRole('heading', { name: 'Average price by zone' })).toBeVisible()
    await page.getByRole('row').getByRole('link').first().click()
    await expectOrders(/productionId=salt-road.*zone=/)

    await reports.openReport('Prices → Hall plan', 'Which seats sell?')
    const plan = page.getByRole('listbox')
    await plan.focus()
    const seat = async () =>
      page.locator(`[id="${await plan.getAttribute('aria-activedescendant')}"]`).ariaSnapshot()
    while (!/Sold on [1-3] of/.test(await seat())) await page.keyboard.press('ArrowDown')
    await page.keyboard.press('Enter')
    await expectOrders(/seat=salt-road-3/)
    await expect(plan).toBeVisible()
    // The seating plan of a finished production.
    await choose('Weighmaster')
    await expect(page.getByRole('heading', { name: /Plan of 1 date/ })).toBeVisible()
    await expect(page.getByText('Never sold')).toBeVisible()
    await expect(page.getByRole('link', { name: 'Promoter' })).toHaveAttribute('href', /statement$/)

    await page.setViewportSize({ width: 960, height: 600 })
    await page.getByRole('link', { name: 'Tickets and prices' }).click()
    const table = page
      .getByRole('region')
      .filter({ has: page.getByRole('columnheader', { name: 'Given back' }) })
    expect(await table.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0)
    await page.close()
  },
)
