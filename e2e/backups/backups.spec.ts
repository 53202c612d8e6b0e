import { expectAccessible } from '../drivers/accessible'
import { expect, test } from '../fixtures'
import { CounterPage, openCounter } from '../pages/counter-page'
import { SignInPage } from '../pages/sign-in-page'

test('an admin backs up, goes back to it, and brings back what was sold since', async ({ startTill }) => {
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
  await page.getByRole('button', { name: /^Restore the backup of/ }).click()
  await expect(page.getByText('1 order with 1 ticket will be lost')).toBeVisible()
  const restore = page.getByRole('button', { name: 'Restore', exact: true })
  await expect(restore).toBeDisabled()
  await page.getByLabel('Type “restore” to confirm').fill('restore')
  await restore.click()
  await expect(page.getByText(/^Restored today/)).toBeVisible({ timeout: 60_000 })

  // The cashier sees the missing sale, and nobody else gets the seat.
  const cashier = await openCounter(till)
  const strip = cashier.page.getByRole('region', { name: 'Missing sales' })
  await expect(strip).toContainText(`1 sale is missing · ${number}, The Salt Road, Row H, seat ${seat}`)
  await expectAccessible(cashier.page)
  await strip.getByRole('button', { name: 'Show them' }).click()
  await expect(cashier.page.getByRole('dialog', { name: 'Missing sales' })).toContainText(number)
  await cashier.page.keyboard.press('Escape')
  await cashier.openEvent('The Salt Road')
  await cashier.goToRow('Stalls centre, row H')
  await expect(cashier.seat(seat)).toHaveAccessibleName(new RegExp(`kept for ${number}`))
  await cashier.clickSeat(seat)
  await expect(cashier.notice).toContainText(`kept for ${number}`)

  await page.getByRole('link', { name: 'Health' }).click()
  await expect(page.getByText('1 sale is missing from the cluster')).toBeVisible()
  await page.getByRole('link', { name: 'Counter' }).click()
  await page.getByRole('link', { name: 'Decide' }).click()
  await page.getByRole('button', { name: 'Recover the sale' }).click()
  const row = page.getByRole('row', { name: number })
  await expect(row).toContainText('recovered')
  await expect(strip).toBeHidden()
  await row.getByRole('link', { name: number }).click()
  await expect(page.getByText('Recovered after the cluster had lost it')).toBeVisible()
  await cashier.page.close()
  await page.close()
})
