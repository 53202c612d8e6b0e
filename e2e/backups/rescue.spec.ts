import { writeFile } from 'node:fs/promises'
import { hostname } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { CounterPage } from '../pages/counter-page'
import { OrdersPage } from '../pages/orders-page'
import { SignInPage } from '../pages/sign-in-page'

test(
  'anyone at a till with damaged nodes can rebuild them from the healthy node',
  inSoak,
  async ({ startTill }) => {
    const before = await startTill({ demo: true })
    await new SignInPage(await before.openWindow()).ready()
    await before.kill()
    const dataOf = (node: string) => join(before.dataDir, 'etcd', node, 'data', 'member', 'snap', 'db')
    for (const node of ['node-1', 'node-3']) await writeFile(dataOf(node), 'not a database')

    const till = await startTill({ dataDir: before.dataDir, isAttended: true })
    const page = await till.openWindow()
    await expect(
      page.getByRole('heading', { name: 'The nodes on this computer will not start' }),
    ).toBeVisible({
      timeout: 60_000,
    })
    await page.getByRole('button', { name: 'Choose a backup…' }).click()
    await expect(page.getByText('There are no backups in this folder.')).toBeVisible()
    await page.getByRole('button', { name: 'Cancel restore' }).click()
    await page.getByRole('button', { name: 'Rebuild the nodes' }).click()
    await new SignInPage(page).signInAs('admin')
    await page.getByRole('link', { name: 'Cluster' }).click()
    await page.getByRole('link', { name: 'Backups' }).click()
    await expect(page.getByText(/^Restored today/)).toBeVisible()
    await page.close()
  },
)

test(
  'a new computer restores the venue from its first screen, and guides the user through the remaining steps',
  inSoak,
  async ({ startTill }) => {
    test.slow()
    const lost = await startTill({ demo: true })
    const before = await lost.openWindow()
    await new SignInPage(before).signInAs('admin')
    const old = new CounterPage(before)
    await old.openEvent('Night Freight')
    await expect(before.getByRole('region', { name: 'Cash drawer' })).toContainText('No drawer')
    await before.keyboard.press('Alt+s')
    await before.getByLabel('Float').fill('150')
    await before.keyboard.press('Enter')
    await expect(before.getByRole('region', { name: 'Cash drawer' })).toContainText('Drawer 1')
    for (const key of ['F1', 'Enter']) await before.keyboard.press(key)
    const known = await old.orderNumber()
    const lostId = await old.terminalId()
    await before.getByRole('link', { name: 'Cluster' }).click()
    await before.getByRole('link', { name: 'Backups' }).click()
    await before.getByRole('button', { name: 'Back up and verify now' }).click()
    await expect(before.getByRole('cell', { name: 'no errors' })).toBeVisible({ timeout: 60_000 })
    await lost.kill()

    const page = await (await startTill({})).openWindow()
    await page.getByRole('button', { name: 'Restore a backup…' }).click()
    await expect(page.getByText('There are no backups in this folder.')).toBeVisible()
    await page.getByLabel('Folder or file').fill(join(lost.dataDir, 'backups'))
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: /^Choose the backup from/ }).click()
    await expect(page.getByText('Nothing can be recovered from this computer')).toBeVisible({
      timeout: 60_000,
    })
    await expect(page.getByText('each of them will need a new invitation code')).toBeVisible()
    await expect(page.getByText('Cooperage hatch')).toHaveCount(0)
    await page.getByLabel('Type “restore” to confirm').fill('restore')
    await page.getByRole('button', { name: 'Restore', exact: true }).click()
    await expect(page.getByText(/^Still waiting for/)).toBeVisible({ timeout: 90_000 })
    await expect(page.getByText('the “Last printed numbers” form')).toBeVisible()
    await page.getByRole('button', { name: 'Show remaining tasks' }).click()
    await new SignInPage(page).signInAs('admin')
    await expect(page.getByText(/^Restored today/)).toBeVisible()
    await test.step('the old computer is listed by name, with a code instead of the advice to start it', async () => {
      await expect(page.getByText('Computers that need a new invitation code')).toBeVisible()
      await expect(page.getByText(`on the computer “${hostname()}”`)).toBeVisible()
      await expect(page.getByText('Start each one')).toBeHidden()
      await expect(page.getByText('Invite a till')).toBeVisible()
    })
    const open = (name: string) => page.getByRole('link', { name, exact: true }).click()
    const giveUp = page.getByRole('button', { name: 'Stop waiting' })
    await giveUp.click()
    await page.keyboard.press('Alt+y')
    await expect(giveUp).toBeHidden()

    const orders = new OrdersPage(page)
    await test.step('changing an order prompts for the last printed numbers', async () => {
      await orders.open()
      await orders.openOrder(known)
      await expect(page.getByText('This order may be incomplete')).toBeVisible()
      await orders.choose(/^Add a note/)
      await expect(orders.acts.getByRole('form', { name: 'Last printed numbers' })).toBeVisible()
    })

    await test.step('the first card sale prompts for the last printed numbers', async () => {
      await open('Counter')
      const counter = new CounterPage(page)
      await counter.openEvent('Night Freight')
      for (const key of ['F1', 'F9']) await page.keyboard.press(key)
      const form = page.getByRole('form', { name: 'Last printed numbers' })
      await expect(form.getByLabel('Z report')).toBeFocused()
      await expect(form).toContainText('on the latest Z report')
      await expect(form).not.toContainText('which tills to start')
      await page.keyboard.press('Escape')
      await expect(form).toBeHidden()
      await page.keyboard.press('Enter')
      await expect(form.getByLabel('Z report')).toBeFocused()
      await form.getByLabel('Order').clear()
      await form.getByLabel('Order').press('3')
      await page.keyboard.press('Enter')
      await expect(form).toContainText('Continue numbering after Order 3?')
      await page.keyboard.press('Alt+y')
      await expect(form).toBeHidden()
      await page.keyboard.press('Enter')
      expect(await counter.orderNumber()).toMatch(/-000004$/)
    })

    await test.step('a search warns that an order from the old till may be lost', async () => {
      const firstNumber = await new CounterPage(page).orderNumber()
      await orders.open()
      await orders.search.fill(`${lostId}-099999`)
      await expect(page.getByText('may have been lost in the restore')).toBeVisible()
      await page.keyboard.press('Control+k')
      const palette = page.getByRole('dialog')
      // The new till has skipped the first numbers in its own sequence.
      await palette.getByRole('combobox').fill(firstNumber.replace(/4$/, '3'))
      await expect(palette).toContainText('may have been lost in the restore')
      await page.keyboard.press('Escape')
    })

    await test.step('the cash count, Z report and daily reconciliation attribute the difference to the restore', async () => {
      await open('Cash drawer')
      await page.getByRole('link', { name: /^Drawer 1/ }).click()
      await page.getByRole('button', { name: /^Count and close/ }).click()
      await page.getByLabel('€50', { exact: true }).fill('3')
      await page.keyboard.press('Control+Enter')
      const note = page.getByText('This shift may be incomplete.')
      await expect(note).toBeVisible()
      await expect(page.getByText(known)).toBeHidden()
      await page.getByLabel('Note', { exact: true }).fill('Closed before, on paper')
      await page.keyboard.press('Alt+z')
      // The note appears twice: above the report and inside it.
      await expect(note).toHaveCount(2)
      await open('Reports')
      await open('Daily reconciliation')
      await expect(page.getByText('figures that may be incomplete')).toBeVisible({ timeout: 60_000 })
      await expect(page.getByText(/^The latest orders, receipts and invoices from/)).toContainText(lostId)
    })

    await test.step('the counter shows a warning until an admin has entered the lost records', async () => {
      const warning = page.getByText(/^Seats sold at .* may show as available/)
      await open('Cluster')
      await open('Health')
      await expect(warning).toBeVisible()
      await open('Counter')
      await new CounterPage(page).openEvent('Night Freight')
      await expect(warning).toBeVisible()
      for (const key of ['F1', 'Alt+g']) await page.keyboard.press(key)
      await page.getByRole('textbox', { name: /gift card/i }).fill('9U34-V6Q6-DJFF')
      await page.keyboard.press('Enter')
      await expect(page.getByText('the card may have been lost when a backup was restored')).toBeVisible()
      await open('Cluster')
      await page.getByRole('link', { name: 'Backups' }).first().click()
      await page.getByRole('button', { name: 'Mark as done' }).click()
      await page.keyboard.press('Alt+y')
      await expect(page.getByText('Re-enter lost transactions')).toBeHidden()
      await open('Counter')
      await expect(warning).toBeHidden()
    })
    await page.close()
  },
)
