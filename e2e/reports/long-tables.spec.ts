import { readFile } from 'node:fs/promises'
import { thisCheckout } from '../../electron/tools/bench/harness'
import { startCluster } from '../../electron/tools/testing/cluster'
import { adminOf, populate } from '../drivers/past-years'
import { temporaryDataDir } from '../drivers/till'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { ReportsPage } from '../pages/reports-page'
import { SignInPage } from '../pages/sign-in-page'

test(
  'a long table arrives in part, but is totalled, scrolled, exported and sorted in full',
  inSoak,
  async ({ launch }) => {
    test.slow()
    await using cluster = await startCluster()
    const { dataDir, remove } = await temporaryDataDir()
    await using _folder = { [Symbol.asyncDispose]: remove }
    await populate(thisCheckout, cluster, 2_000, dataDir)
    const till = await launch({ dataDir, endpoints: [...cluster.endpoints] })
    await using _till = { [Symbol.asyncDispose]: till.stop }
    const page = await till.openWindow()
    await new SignInPage(page).ready()
    await new SignInPage(page).signIn(await adminOf(cluster), 'populate')
    const reports = new ReportsPage(page)
    await reports.open()

    const table = page.locator('table[aria-rowcount]')
    const partial = page.getByText(/^This printout has the first 500 of/)
    const openInPart = async () => {
      await reports.openReport('Overview')
      await reports.openReport('Customers', 'Best customers')
      await expect(partial).toBeAttached()
    }
    await openInPart()
    const count = await reports.figure('Customers')
    const totals = await table.locator('tfoot').innerText()

    await table.locator('..').press('End')
    await expect(table.locator(`tr[aria-rowindex="${count + 1}"]`)).toBeAttached()
    await expect(partial).not.toBeAttached()
    expect(await table.locator('tfoot').innerText()).toBe(totals)
    const leastSpent = await table
      .locator(`tr[aria-rowindex="${count + 1}"] td`)
      .last()
      .innerText()

    await openInPart()
    const lines = (await readFile(await reports.export('Table as CSV'), 'utf8')).trim().split('\r\n')
    expect(lines).toHaveLength(count + 2)

    await openInPart()
    const spent = table.getByRole('columnheader').last()
    for (const direction of ['descending', 'ascending']) {
      await spent.getByRole('button').click()
      await expect(spent).toHaveAttribute('aria-sort', direction)
    }
    await expect(table.locator('tr[aria-rowindex="2"] td').last()).toHaveText(leastSpent)

    // A long chart's table is drawn only when a screen reader asks for it.
    await page.evaluate(() => location.assign('#/reports/by-day?period=everything'))
    await page.getByRole('button', { name: 'Chart data: Net sales' }).dispatchEvent('click')
    await expect(page.getByRole('table', { name: 'Chart data: Net sales' })).toContainText('Dec 2024')
  },
)
