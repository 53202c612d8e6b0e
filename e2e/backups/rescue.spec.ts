import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from '../fixtures'
import { SignInPage } from '../pages/sign-in-page'

test('whoever is at a till whose nodes are damaged rebuilds them from the good one', async ({
  startTill,
}) => {
  const before = await startTill({ demo: true })
  await new SignInPage(await before.openWindow()).ready()
  await before.kill()
  const dataOf = (node: string) => join(before.dataDir, 'etcd', node, 'data', 'member', 'snap', 'db')
  for (const node of ['node-1', 'node-3']) await writeFile(dataOf(node), 'not a database')

  const till = await startTill({ dataDir: before.dataDir, isAttended: true })
  const page = await till.openWindow()
  await expect(page.getByRole('heading', { name: 'The nodes on this computer do not start' })).toBeVisible({
    timeout: 60_000,
  })
  await page.getByRole('button', { name: 'Choose a backup…' }).click()
  await expect(page.getByText('There is no backup in this folder.')).toBeVisible()
  await page.getByRole('button', { name: 'Keep everything as it is' }).click()
  await page.getByRole('button', { name: 'Rebuild the nodes' }).click()
  await new SignInPage(page).signInAs('admin')
  await page.getByRole('link', { name: 'Cluster' }).click()
  await page.getByRole('link', { name: 'Backups' }).click()
  await expect(page.getByText(/^Restored today/)).toBeVisible()
  await page.close()
})

test('a new computer restores the house from its first screen, and leads to what is left', async ({
  startTill,
}) => {
  test.slow()
  const lost = await startTill({ demo: true })
  const before = await lost.openWindow()
  await new SignInPage(before).signInAs('admin')
  await before.getByRole('link', { name: 'Cluster' }).click()
  await before.getByRole('link', { name: 'Backups' }).click()
  await before.getByRole('button', { name: 'Back up and verify now' }).click()
  await expect(before.getByRole('cell', { name: 'no errors' })).toBeVisible({ timeout: 60_000 })
  await lost.kill()

  const page = await (await startTill({})).openWindow()
  await page.getByRole('button', { name: 'Restore a backup…' }).click()
  await expect(page.getByText('There is no backup in this folder.')).toBeVisible()
  await page.getByLabel('Folder or file').fill(join(lost.dataDir, 'backups'))
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: /^Choose the backup of/ }).click()
  await expect(page.getByText('Nothing comes back from this computer')).toBeVisible({ timeout: 60_000 })
  await page.getByLabel('Type “restore” to confirm').fill('restore')
  await page.getByRole('button', { name: 'Restore', exact: true }).click()
  await expect(page.getByText(/^Not heard from yet/)).toBeVisible({ timeout: 90_000 })
  await page.getByRole('button', { name: 'Show what is left to do' }).click()
  await new SignInPage(page).signInAs('admin')
  await expect(page.getByText(/^Restored today/)).toBeVisible()
  await page.close()
})
