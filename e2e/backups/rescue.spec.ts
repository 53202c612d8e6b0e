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
  await expect(page.getByText('There is no backup in this folder.')).toBeVisible()
  await page.getByRole('button', { name: 'Rebuild the nodes' }).click()
  await new SignInPage(page).signInAs('admin')
  await page.getByRole('link', { name: 'Cluster' }).click()
  await page.getByRole('link', { name: 'Backups' }).click()
  await expect(page.getByText(/^Restored today/)).toBeVisible()
  await page.close()
})
