import { readFile } from 'node:fs/promises'
import { expect, test } from '../fixtures'
import { openCounter } from '../pages/counter-page'
import { ReportsPage } from '../pages/reports-page'

test('a production is compared with an earlier one, and its line, zones and seats lead to their orders', async ({
  till,
}) => {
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
  await reports.openReport('Productions', 'How is this production selling?')
  await expect(page.getByText(/% of the potential/)).toBeVisible()
  await choose('Weighmaster')
  await expect(page.getByText('there is nothing to compare')).toBeVisible()
  await choose('The Salt Road')
  await expect(page.getByRole('combobox', { name: 'Compared with', exact: true })).toHaveValue(/Weighmaster/)
  await expect(page.getByText(/the first night: (ahead|behind), with €.*Share sold: [1-9]/)).toBeVisible()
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
  // The plan of a production that is over.
  await choose('Weighmaster')
  await expect(page.getByRole('heading', { name: /Plan of 1 date/ })).toBeVisible()
  await expect(page.getByText('Never sold')).toBeVisible()
  await page.close()
})
