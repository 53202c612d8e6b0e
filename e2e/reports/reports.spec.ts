import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expectAccessible } from '../drivers/accessible'
import { savedFile } from '../drivers/saved-file'
import { slowLine } from '../drivers/slow-line'
import { expect, test } from '../fixtures'
import { inSoak, mainJourney } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { ReportsPage } from '../pages/reports-page'
import { SettingsPage } from '../pages/settings-page'

test('a counter sale appears live in the overview', mainJourney, async ({ till, counter }) => {
  const manager = await openCounter(till, 'manager')
  const reports = new ReportsPage(manager.page)
  await reports.open()
  const before = await reports.figure('Tickets')

  await counter.openEvent('Night Freight')
  for (const key of ['F1', 'F1', 'Enter']) await counter.page.keyboard.press(key)
  await counter.orderNumber()

  await expect.poll(() => reports.figure('Tickets')).toBe(before + 2)
  await manager.page.close()
})

test(
  'the overview compares with last year, remembers a chosen comparison and leads to the debts',
  inSoak,
  async ({ till }) => {
    const { page } = await openCounter(till, 'manager')
    await new ReportsPage(page).open()
    await expect(page.getByRole('combobox', { name: 'Period' })).toHaveValue('week')
    await expect(page.getByRole('combobox', { name: 'Comparison' })).toHaveValue('last-year')
    await expect(page.getByText(/ 20\d\d, up to \d\d:\d\d$/)).toBeVisible()

    const rows = page.getByRole('region', { name: /^Next six weeks/ }).locator('tbody tr')
    await expect(rows.first()).toContainText(/\d+ points behind/)
    const name = await rows.first().getByRole('link').innerText()
    const weakest = rows.filter({ has: page.getByRole('link', { name, exact: true }) }).first()
    await weakest.getByRole('button').click()
    await page.getByRole('button', { name: 'Clear: Earlier production' }).click()
    await expect(weakest).not.toContainText('behind')
    await page.reload()
    await weakest.getByRole('button', { name: 'Choose a production' }).click()
    await page.getByRole('button', { name: 'Use the suggestion' }).click()
    await expect(weakest).toContainText('behind')
    await page.keyboard.press('Escape')
    await weakest.getByRole('link').click()
    await expect(page.getByRole('combobox', { name: 'Production', exact: true })).toHaveValue(
      new RegExp(`^${name}`),
    )

    await page.goBack()
    await page.getByRole('link', { name: 'See who owes money' }).click()
    const reports = new ReportsPage(page)
    await expect(reports.row('Ardglen School')).toContainText('Invoice')
    expect(await reports.figure('Amount owed')).toBeGreaterThan(await reports.figure('Overdue'))
    expect(await readFile(await reports.export('Table as CSV'), 'utf8')).toMatch(
      /,Ardglen School,Invoice,F\d\d-I000001,[\d-]{10},\d+,([\d.]+),\1\r?\n/,
    )
    await reports.row('Ardglen School').click()
    await expect(page).toHaveURL(/#\/orders\/./)
    await expect(page.getByText('Ardglen School').first()).toBeVisible()
    await page.close()
  },
)

test(
  'a row opens its details by mouse and by keyboard, and the URL reflects the choice',
  mainJourney,
  async ({ till }) => {
    const { page } = await openCounter(till, 'manager')
    const reports = new ReportsPage(page)
    await reports.open()
    await reports.openReport('Sales → Event type', 'Sales by event type')
    await reports.row('Club').click()
    await expect(reports.heading('Sales by production')).toBeVisible()
    expect(page.url()).toContain('#/reports/by-event?period=28-days&eventType=Club')

    await reports.row('Night Freight').first().click()
    await expect(reports.heading('Sales by performance')).toBeVisible()
    await reports.row('Night Freight').getByRole('link').first().focus()
    await page.keyboard.press('Enter')
    await expect(reports.heading('Sales by ticket type')).toBeVisible()
    await expect(page.getByRole('combobox', { name: 'Production', exact: true })).toHaveValue(
      /^Night Freight/,
    )

    // The choice is stored only in the URL, so it survives a reload.
    await page.reload()
    await expect(page.getByRole('combobox', { name: 'Production', exact: true })).toHaveValue(
      /^Night Freight/,
    )

    // The first bar spans the chart, so a click in the middle hits the bar once it has grown that far.
    await expect(async () => {
      await page.getByRole('img', { name: /^Net sales: / }).click({ position: { x: 560, y: 12 } })
      await expect(reports.heading('Orders')).toBeVisible({ timeout: 2_000 })
    }).toPass()
    await expect(page.getByRole('button', { name: 'Clear filter: One price' })).toBeVisible()
    await page.close()
  },
)

test(
  'a manager sets a target, types a past date to look back, and clicks through to the orders',
  inSoak,
  async ({ till }) => {
    const { page } = await openCounter(till, 'manager')
    const reports = new ReportsPage(page)
    await reports.open()
    const period = page.getByRole('combobox', { name: 'Period' })
    await period.selectOption('last-month')
    await page.getByRole('button', { name: 'Set targets' }).click()
    const months = page.getByRole('dialog').getByRole('textbox')
    await months.first().fill('plenty')
    await page.keyboard.press('Enter')
    await expect(page.getByText('Type an amount of zero or more, such as 25000.')).toBeVisible()
    for (const month of await months.all()) await month.fill('70000')
    await page.keyboard.press('Enter')
    await expect(page.getByText(/% of the €70,000 target/)).toBeVisible()

    await period.selectOption('28-days')
    await period.selectOption('own')
    await page.getByLabel('First day').fill('1 Nov 2020')
    await page.getByLabel('Last day').fill('30 Nov')
    await page.getByLabel('First day').fill('1 Dec 2020')
    await page.getByLabel('Last day').fill('31 Dec')
    await expect(page).toHaveURL(/from=2020-12-01&until=2020-12-31/)
    await period.selectOption('28-days')
    await period.selectOption('own')
    await page.getByLabel('Last day').fill('26 Dec 2099')
    await page.keyboard.press('Enter')
    await expect(page.getByText(/^26 Dec 2099 is in the future. The page still shows/)).toBeVisible()

    await page.getByRole('img', { name: /^Net sales, running total/ }).click()
    const orders = page.getByRole('region', { name: 'Orders', exact: true })
    await expect(orders).toBeVisible()
    expect(page.url()).toMatch(/orders\?from=(.+)&until=\1$/)
    expect(await orders.evaluate(element => element.scrollWidth - element.clientWidth)).toBe(0)

    await page.keyboard.press('Control+k')
    await page.keyboard.type('payment methods')
    await page.getByRole('option', { name: /Sales by payment method/ }).click()
    await expect(page.getByRole('heading', { name: 'Money received' })).toBeVisible()
    await page.close()
  },
)

test('an exported table is sorted as on the screen', inSoak, async ({ till }) => {
  const { page } = await openCounter(till, 'manager')
  const reports = new ReportsPage(page)
  await reports.open()
  await reports.openReport('Sales → Event type', 'Sales by event type')
  await page.getByRole('columnheader').first().getByRole('button').click()
  const shown = await page.locator('main tr[aria-rowindex] td:first-child').allTextContents()
  expect(shown.length).toBeGreaterThan(2)
  expect(shown).toEqual(shown.toSorted())

  await page.getByRole('button', { name: 'Export' }).click()
  const { bytes } = await savedFile(page, () => page.getByRole('menuitem', { name: /CSV/ }).click())
  const firstCells = bytes
    .toString()
    .split('\r\n')
    .map(line => line.split(',')[0] ?? '')
  expect(firstCells.filter(cell => shown.includes(cell))).toEqual(shown)
  await page.close()
})

test(
  'figures from the previous filter are dimmed, and cannot be exported under the new filter',
  inSoak,
  async ({ till }) => {
    const { page } = await openCounter(till, 'manager')
    const reports = new ReportsPage(page)
    await reports.open()
    await reports.openReport('Sales → Event type', 'Sales by event type')
    const exporting = page.getByRole('button', { name: 'Export' })
    const old = page.locator('main [inert] table[aria-rowcount]')
    await expect(exporting).toBeVisible()

    await slowLine(page, 3_000)
    await page.getByRole('combobox', { name: 'Period' }).selectOption('everything')
    await expect(page.getByText('Calculating…')).toBeVisible()
    expect([await old.count(), await exporting.count()]).toEqual([1, 0])

    await expect(exporting).toBeVisible()
    await expect(old).toHaveCount(0)
    await page.close()
  },
)

test(
  'a figure shows its definition on hover and focus, and a chart has a tooltip and a table',
  inSoak,
  async ({ till }) => {
    const { page } = await openCounter(till, 'manager')
    const reports = new ReportsPage(page)
    await reports.open()
    await reports.openReport('Sales → Event type', 'Sales by event type')
    await page.getByRole('button', { name: 'Gross sales' }).hover()
    await expect(page.getByRole('tooltip')).toContainText(
      'The amount paid for tickets, including fees and tax.',
    )
    await page.getByRole('img', { name: /^Net sales: / }).hover()
    await expect(page.locator('.chart-tip')).toContainText(/€\d.*Click for details/)
    await page.getByRole('button', { name: 'Net tickets' }).focus()
    await page.keyboard.press('Tab')
    await page.keyboard.press('Tab')
    await expect(page.getByRole('tooltip')).toHaveText('Ticket refunds that have been paid to customers.')
    await page.keyboard.press('Escape')
    const net = await reports.row('Club').getByRole('cell').last().textContent()
    await expect(page.getByRole('table', { name: 'Chart data: Net sales' })).toContainText(`Club${net}`)
    await expectAccessible(page)

    // A saved address of a report that has left the sidebar still opens its table.
    await page.evaluate(() => location.assign('#/reports/by-terminal?period=everything'))
    await expect(page.getByRole('table', { name: 'Sales by till' })).toContainText('Gross sales')
    await page.close()
  },
)

test(
  'reports are exported as files, both manually and automatically at the end of the day',
  inSoak,
  async ({ till }) => {
    const { page } = await openCounter(till, 'manager')
    const reports = new ReportsPage(page)
    await reports.open()
    for (const [name, beginning] of [
      ['Table for Excel', 'PK'],
      ['Table as Parquet', 'PAR1'],
    ] as const) {
      const file = await readFile(await reports.export(name))
      expect(file.toString('latin1', 0, beginning.length)).toBe(beginning)
    }

    const folder = await mkdtemp(join(tmpdir(), 'box-office-summaries-'))
    const settings = new SettingsPage(page)
    await settings.open()
    const card = settings.card('Daily summary')
    await card.getByLabel('Folder').fill(folder)
    await settings.save()
    await expect(card.getByText(/^saved up to/)).toBeVisible()
    expect(await readdir(folder)).toEqual([expect.stringMatching(/^box-office \d{4}-\d\d-\d\d\.xlsx$/)])

    await card.getByLabel('Folder').fill('')
    await settings.save()
    await rm(folder, { recursive: true })
    await page.close()
  },
)

test('reports pass axe', inSoak, async ({ till }) => {
  const { page } = await openCounter(till, 'manager')
  const reports = new ReportsPage(page)
  await reports.open()
  await expect(page.getByRole('img').first()).toBeVisible()
  await expectAccessible(page)
  await reports.openReport('Sales → Hour', 'Sales by hour')
  await expect(page.getByRole('img', { name: /^Tickets sold: / })).toBeVisible()
  await expectAccessible(page)
  await reports.openReport('Customers → Mailing lists', 'Mailing lists')
  await expect(page.getByRole('table', { name: 'Mailing lists' })).toBeVisible()
  await expectAccessible(page)
  await page.close()
})
