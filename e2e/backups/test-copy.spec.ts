import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expectAccessible } from '../drivers/accessible'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { SignInPage } from '../pages/sign-in-page'

const patiently = { timeout: 90_000 }

test('a backup is tested beside the venue and on a spare computer', inSoak, async ({ startTill }) => {
  test.slow()
  const till = await startTill({ demo: true, nodes: 1 })
  const office = await till.openWindow()
  const errors: unknown[] = []
  office.on('pageerror', error => errors.push(error))
  await new SignInPage(office).signInAs('admin')
  await office.getByRole('link', { name: 'Cluster' }).click()
  await office.getByRole('link', { name: 'Backups' }).click()
  await office.getByRole('button', { name: 'Back up and verify now' }).click()
  await expect(office.getByRole('cell', { name: 'no errors' })).toBeVisible(patiently)

  const testIt = office.getByRole('button', { name: /^Test the backup from/ })
  await testIt.click()
  await expect(office.getByRole('region', { name: 'Test copy' })).toContainText(
    /Backup from .*\d{4}/,
    patiently,
  )
  await expect(office).toHaveTitle('TEST COPY – NOT VALID')
  await expect(office.getByText(/^F01-\d{6}$/).first()).toBeVisible(patiently)
  const screens = office.getByRole('navigation', { name: 'Screens' }).getByRole('link')
  await expect(screens.last()).toContainText('Reports')
  for (const screen of await screens.all()) {
    await screen.click()
    await expect(screen).toHaveAttribute('aria-current', 'page')
    await expect(office.getByRole('heading', { level: 1 })).toBeAttached(patiently)
  }
  await expect(office.getByRole('main').getByText(/€\d/).first()).toBeVisible(patiently)
  await expectAccessible(office)
  await office.getByRole('button', { name: /^End test/ }).click()
  await expect(testIt).toBeFocused(patiently)
  await expect.poll(() => existsSync(join(till.dataDir, 'test-copy')), patiently).toBe(false)
  expect(errors).toEqual([])

  const spare = await startTill({ nodes: 1 })
  const page = await spare.openWindow()
  await page.getByRole('button', { name: 'Restore a backup…' }).click()
  await page.getByLabel('Folder or file').fill(join(till.dataDir, 'backups'))
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: /^Choose the backup from/ }).click()
  const testThis = page.getByRole('button', { name: 'Test this backup' })
  await testThis.click(patiently)
  await expect(page.getByText('Sign in with an account from this backup')).toBeVisible(patiently)
  await new SignInPage(page).signInAs('admin')
  await page.getByRole('button', { name: /^End test/ }).click()
  await expect(page.getByText('Backup of “The Weighhouse”')).toBeVisible(patiently)

  await testThis.click()
  await expect(page.getByRole('region', { name: 'Test copy' })).toBeVisible(patiently)
  await spare.kill()
  const copy = join(spare.dataDir, 'test-copy')
  expect(existsSync(copy)).toBe(true)
  await startTill({ nodes: 1, dataDir: spare.dataDir })
  await expect.poll(() => existsSync(copy), patiently).toBe(false)
})
