import { expectAccessible } from '../drivers/accessible'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { CounterPage } from '../pages/counter-page'
import { SignInPage } from '../pages/sign-in-page'

test(
  'an admin backs up and restores, and sales made since the backup are recovered automatically',
  inSoak,
  async ({ startTill }) => {
    test.slow()
    const till = await startTill({ demo: true })
    const page = await till.openWindow()
    await new SignInPage(page).signInAs('admin')
    const openBackups = async () => {
      await page.getByRole('link', { name: 'Cluster' }).click()
      await page.getByRole('link', { name: 'Backups' }).click()
    }
    await openBackups()
    await page.getByRole('button', { name: 'Back up and verify now' }).click()
    await expect(page.getByRole('cell', { name: 'no errors' })).toBeVisible({ timeout: 60_000 })
    await expect(page.getByText('Just now')).toBeVisible()

    await page.getByRole('link', { name: 'Counter' }).click()
    const counter = new CounterPage(page)
    await counter.openEvent('The Salt Road')
    await counter.goToRow('Stalls centre, row H')
    const seat = String((await counter.freeSeats())[0])
    await counter.clickSeat(seat)
    await expect(counter.basket).toContainText(`Row H, seat ${seat}`)
    await page.keyboard.press('Enter')
    const number = await counter.orderNumber()

    await openBackups()
    await page.getByRole('button', { name: /^Restore the backup from/ }).click()
    await expect(page.getByText('Everything will be recovered automatically')).toBeVisible({
      timeout: 60_000,
    })
    await expect(page.getByRole('row', { name: /^Orders 1 €[\d.]+ all$/ })).toBeVisible()
    await expect(page.getByText('A restore does not undo mistakes')).toBeVisible()
    await expectAccessible(page)
    const restore = page.getByRole('button', { name: 'Restore', exact: true })
    await expect(restore).toBeDisabled()
    await page.getByLabel('Type “restore” to confirm').fill('restore')
    await restore.click()
    await expect(page.getByText('Unpacking the backup').first()).toBeVisible()
    await page.reload()
    await expect(page.getByText(/^\d+ changes recovered, no conflicts$/)).toBeVisible({ timeout: 90_000 })
    await page.getByRole('button', { name: 'Close', exact: true }).click()
    await expect(page.getByText(/^Restored today/)).toBeVisible()
    await page.getByRole('link', { name: 'Health', exact: true }).click()
    await expect(page.getByText(/restored a backup$/)).toBeVisible()
    await expect(page.getByText(/^Recovery finished after/).first()).toBeVisible()

    await page.getByRole('link', { name: 'Orders' }).click()
    await expect(page.getByText(number).first()).toBeVisible()
    await page.close()
  },
)
