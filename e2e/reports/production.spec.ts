import { readFile } from 'node:fs/promises'
import { slowLine } from '../drivers/slow-line'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { ReportsPage } from '../pages/reports-page'

test(
  'a production is compared with an earlier one, and its line and zones link to their orders',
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
    await reports.openReport('Customers', 'Best customers')
    await reports.openReport('First visits')
    await page.getByRole('link', { name: 'Daily reconciliation' }).click()
    await expect(page.getByText(/^Owed to customers/)).toBeVisible()
    // Text typed before the productions have loaded stays in the field.
    const mendLine = await slowLine(page, 700)
    await reports.openReport('Production sales')
    await production.pressSequentially('Weigh')
    await mendLine()
    await expect(page.getByText(/% of the potential/)).toBeVisible()
    await expect(production).toHaveValue('Weigh')
    await page.keyboard.press('Enter')
    await expect(page.getByText('No earlier production has this name or type')).toBeVisible()
    await choose('The Salt Road')
    await expect(page.getByRole('combobox', { name: 'Compared with', exact: true })).toHaveValue(
      /Weighmaster/,
    )
    await expect(page.getByText(/the first night: \D+[1-9][\d.]*% sold against \d/)).toBeVisible()
    expect(await readFile(await reports.export('Table as CSV'), 'utf8')).toContain('Potential (EUR)')
    await page.getByRole('img', { name: /^Share sold/ }).click()
    await expect(page).toHaveURL(/orders\?.*until=.*productionId=salt-road/)

    await reports.openReport('Prices', 'Prices by zone')
    await expect(page.getByRole('heading', { name: 'Average price' })).toBeVisible()
    await page.getByRole('row').getByRole('link').first().click()
    await expectOrders(/productionId=salt-road.*zone=/)

    await expect(page.getByRole('link', { name: 'Promoter settlement' })).toHaveAttribute(
      'href',
      /statement$/,
    )

    await page.setViewportSize({ width: 960, height: 600 })
    await reports.openReport('Sales → Ticket type', 'Sales by ticket type')
    const table = page
      .getByRole('region')
      .filter({ has: page.getByRole('columnheader', { name: 'Gross sales' }) })
    expect(await table.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0)
    await page.close()
  },
)
