import { remove } from '../../electron/cluster/etcd/txn'
import { keyspace } from '../../electron/data/keyspace'
import { enrolOlderTill } from '../../electron/tools/testing/older-till'
import { expectAccessible } from '../drivers/accessible'
import { connectTo } from '../drivers/cluster'
import { inviteOnLoopback } from '../drivers/invite'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { SignInPage } from '../pages/sign-in-page'

test(
  'an admin invites a till, which joins by code and sells with the others, then has its access revoked and rejoins',
  inSoak,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1 })
    const page = await till.openWindow()
    await new SignInPage(page).signInAs('admin')
    await page.getByRole('link', { name: 'Cluster' }).click()
    await page.getByRole('link', { name: 'Tills' }).click()
    await expect(page.getByText('this till')).toBeVisible()
    await expect(page.getByText(/^npm start -- --data-dir/)).toContainText(
      `--endpoints ${till.endpoints.join()}`,
    )
    await expectAccessible(page)
    const news = page.getByRole('region', { name: 'New features', exact: true })
    await expect(news).toBeHidden()
    // A venue set up by an earlier release has no format version.
    const keys = connectTo(till.endpoints)
    try {
      const olderTill = await enrolOlderTill(keys)
      await keys.txn({ compare: [], success: [remove(keyspace.config.level.key())] })
      await news.getByRole('button', { name: 'Enable new features…' }).click()
      await keys.txn({ compare: [], success: [remove(olderTill)] })
    } finally {
      keys.close()
    }
    await news.getByRole('button', { name: 'Enable now' }).click()
    await expect(news).toContainText('All features are enabled.')
    const code = await inviteOnLoopback(till, page)
    await expectAccessible(page)

    const second = await startTill({ nodes: 1 })
    const other = await second.openWindow()
    const field = other.getByLabel('Invitation code')
    await field.fill(`${code.startsWith('0') ? '1' : '0'}${code.slice(1)}`)
    await field.press('Enter')
    await expect(other.getByText('There is a typo in group 1')).toBeVisible()
    await expect(field).toBeFocused()
    await expectAccessible(other)
    await field.fill(code)
    await field.press('Enter')
    await new SignInPage(other).signInAs('cashier')
    // The id varies, because other tills may have been enrolled earlier.
    const id = await other.getByText(/^T\d\d$/).textContent()
    await page.getByRole('button', { name: `Rename ${id}` }).click()
    await page.getByRole('textbox', { name: 'Name' }).fill('Balcony bar')
    await page.getByRole('textbox', { name: 'Name' }).press('Enter')
    await expect(page.getByText('Balcony bar')).toBeVisible()
    await page.getByRole('button', { name: `Renew the certificate for ${id}` }).click()
    await expect(page.getByText(/certificate valid until/)).toBeVisible()
    // An open invitation keeps this computer listening, so the other till can ask at any time why it was disconnected.
    const another = await inviteOnLoopback(till, page)
    await page.getByRole('button', { name: `Revoke access for ${id}…` }).click()
    await expectAccessible(page)
    await page.getByRole('button', { name: `Revoke access for ${id}`, exact: true }).click()
    await expect(page.getByRole('button', { name: `Revoke access for ${id}…` })).toBeHidden()
    await expect(other.getByText('Sales have stopped: this till’s access has been revoked')).toBeVisible()
    await expectAccessible(other)

    await other.getByRole('button', { name: 'Enter a code' }).click()
    await expect(other.getByText('An admin has revoked this till’s access.')).toBeVisible()
    await expectAccessible(other)
    await field.fill(another)
    await field.press('Enter')
    await new SignInPage(other).signInAs('admin')
    await expect(other.getByText(id ?? '', { exact: true })).toBeVisible()

    await other.getByRole('link', { name: 'Cluster' }).click()
    await other.getByRole('link', { name: 'Maintenance' }).click()
    await expect(other.getByText('The nodes run on the till that invited this one.')).toBeVisible()
    await expect(other.getByRole('button', { name: 'Reclaim space now…' })).toBeVisible()
    await expect(other.getByRole('button', { name: /^(Add|Remove|Stop) node…$/ })).toHaveCount(0)
    await expectAccessible(other)
    await other.getByRole('link', { name: 'Backups' }).click()
    await expect(other.getByText(/^To restore a backup, go to the till that invited this one/)).toBeVisible()
    await expectAccessible(other)
    await other.close()
    await page.close()
  },
)
