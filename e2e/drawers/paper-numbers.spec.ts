import { put } from '../../electron/cluster/etcd/txn/index'
import { keyspace } from '../../electron/data/keyspace/index'
import { connectTo } from '../drivers/cluster'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { SignInPage } from '../pages/sign-in-page'

test(
  'a cashier enters the last printed numbers, and the daily reconciliation and integrity check list what is missing',
  inSoak,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1 })
    const { page } = await openCounter(till)
    const keys = connectTo(till.endpoints)
    // The state that a restore leaves behind for a switched-off till.
    const absent = {
      terminalId: 'T09',
      name: 'Foyer',
      enrolledAt: '2026-01-01T12:00:00.000Z',
      folder: 'foyer',
      comparedWith: '',
    }
    await keys.txn({
      compare: [],
      success: [put(keyspace.terminal.key('T09'), keyspace.terminal.encode(absent))],
    })
    keys.close()
    await expect(page.getByRole('button', { name: 'Tell an admin' })).toBeVisible()

    await page.keyboard.press('Alt+s')
    const form = page.getByRole('form', { name: 'Last printed numbers' })
    const [z, shift] = [form.getByLabel('Z report'), form.getByLabel('Shift')]
    await expect(z).toBeFocused()
    const [lostZ, lostShift] = [Number(await z.inputValue()) + 1, Number(await shift.inputValue()) + 1]
    for (const [typed, sentence] of [
      ['150.00', 'Enter digits only'],
      ['0', 'already been issued'],
      ['99999', 'too far above'],
    ] as const) {
      await z.fill(typed)
      await page.keyboard.press('Enter')
      await expect(form.getByRole('alert')).toContainText(sentence)
    }
    await z.fill(String(lostZ))
    await page.keyboard.press('Tab')
    await page.keyboard.type(String(lostShift))
    await page.keyboard.press('Enter')
    await expect(form).toContainText(`Continue numbering after Z report ${lostZ} and Shift ${lostShift}?`)
    await expect(form.getByRole('button', { name: /^Continue/ })).toBeHidden()
    await page.keyboard.press('Alt+y')
    await expect(page.getByLabel('Float')).toBeFocused()
    await page.keyboard.type('150')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('region', { name: 'Cash drawer' })).toContainText('Drawer 1')

    const office = await till.openWindow()
    await new SignInPage(office).signInAs('admin')
    const open = async (...names: string[]) => {
      for (const name of names) await office.getByRole('link', { name, exact: true }).click()
    }
    const missing = office.getByRole('status').filter({ hasText: `Z report ${lostZ} is missing` })
    await open('Reports', 'Daily reconciliation')
    await expect(missing).toContainText('Foyer (T09) has not reported', { timeout: 60_000 })
    await expect(missing).not.toContainText('in cash belongs')
    await open('Cluster', 'Backups')
    await office.getByRole('button', { name: 'Stop waiting' }).click()
    await office.keyboard.press('Alt+y')
    await open('Integrity check')
    await office.getByRole('button', { name: 'Check now' }).click()
    await expect(missing).toContainText('No problems found, apart from gaps left by a restore', {
      timeout: 60_000,
    })
    await expect(missing).not.toContainText('in cash belongs')
  },
)
