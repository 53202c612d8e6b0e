import { expectAccessible } from '../drivers/accessible'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { SignInPage } from '../pages/sign-in-page'

test(
  'an admin tests the connection to another cluster, sees where it fails, and can save only a connection that works',
  inSoak,
  async ({ till, startTill }) => {
    const another = await startTill({ nodes: 1 })
    const page = await till.openWindow()
    await new SignInPage(page).signInAs('admin')
    await page.getByRole('link', { name: 'Cluster' }).click()
    await page.getByRole('link', { name: 'Cluster connection' }).click()
    await expect(page.getByText('This computer’s own cluster')).toBeVisible()
    await expect(page.getByText(/etcdctl/)).toHaveCount(0)
    const addresses = page.getByLabel('Node addresses')
    const save = page.getByRole('button', { name: 'Use after a restart' })

    await addresses.fill('10.0.0.1:2379')
    await addresses.press('Enter')
    await expect(addresses).toBeFocused()
    await expect(page.getByText('Enter each node as http:// or https://')).toBeVisible()

    await addresses.fill('http://127.0.0.1:1')
    await addresses.press('Enter')
    await expect(page.getByText('nothing is listening on port 1.')).toBeVisible()
    await save.click()
    await expect(
      page.getByText('Not saved. The till would not be able to start with these settings.'),
    ).toBeVisible()
    await expectAccessible(page)

    await addresses.fill(till.endpoints.join(', '))
    await save.click()
    await expect(page.getByText('This is this computer’s own cluster').first()).toBeVisible()

    await addresses.fill(another.endpoints.join(', '))
    await save.click()
    await expect(page.getByText(/^After a restart: http/)).toBeVisible()
    await expectAccessible(page)
    await page.getByRole('button', { name: 'Use local cluster' }).click()
    await expect(page.getByText('This connection will also be used after a restart.')).toBeVisible()
    await page.close()
  },
)

test(
  'a till that cannot connect to any node shows the reason for each, and resumes once its addresses are corrected',
  inSoak,
  async ({ till, startTill }) => {
    const lost = await startTill({ endpoints: ['http://127.0.0.1:1', 'http://127.0.0.1:2'] })
    const page = await lost.openWindow()
    await expect(page.getByText('nothing is listening on port 1.')).toBeVisible()
    await expect(page.getByText('nothing is listening on port 2.')).toBeVisible()
    await expectAccessible(page)
    const addresses = page.getByLabel('Node addresses')
    await addresses.fill('http://127.0.0.1:3')
    await addresses.press('Enter')
    await expect(page.getByText('nothing is listening on port 3.')).toBeVisible()
    await addresses.fill(till.endpoints.join(', '))
    await addresses.press('Enter')
    await new SignInPage(page).signInAs('cashier')
    await page.close()
  },
)
