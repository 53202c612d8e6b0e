import { expectAccessible } from '../drivers/accessible'
import { connectTo } from '../drivers/cluster'
import { nodePids } from '../drivers/nodes'
import { expect, test } from '../fixtures'
import { inSoak, mainJourney } from '../hosts'
import { SignInPage } from '../pages/sign-in-page'

// This file gets its own worker. Its name sorts first, so that it is not left running alone after all the others.
test.use({ nodes: 3 })

test(
  'row 2: an admin simulates a node failure, and sees that sales continue and how long they paused',
  mainJourney,
  async ({ till }) => {
    const page = await till.openWindow()
    await new SignInPage(page).signInAs('admin')
    await page.getByRole('link', { name: 'Cluster' }).click()
    await expect(page.getByText(/A test write took/)).toBeVisible()
    await expect(page.getByText(/^All the data is on T01.*. Sales stop if it fails/)).toBeVisible()
    await expectAccessible(page)

    await page.getByRole('link', { name: 'Maintenance' }).click()
    await page.getByRole('button', { name: 'Start drill…' }).click()
    await page.getByRole('button', { name: 'Start drill' }).click()
    await page.getByRole('link', { name: 'Counter' }).click()
    await page.getByRole('link', { name: /^node-\d is unreachable\. You can keep selling\.$/ }).click()
    const rows = page.getByRole('table', { name: 'Nodes' }).getByRole('row')
    await expect(rows.filter({ hasText: 'unreachable' })).toHaveCount(1)
    await expect(page.getByRole('heading', { name: 'Can we sell?' }).locator('..')).toContainText('Yes')
    await expect(page.getByRole('table', { name: 'Latency and sales' })).toContainText(/New leader: node-\d/)

    await page.getByRole('link', { name: 'Maintenance' }).click()
    const over = page.getByRole('status').filter({ hasText: 'The drill is complete' })
    await expect(over).toContainText(/The longest pause in writes was [\d.]+.m?s\./, {
      timeout: 40_000,
    })
    await page.close()
  },
)

test(
  'an admin is warned about defragmenting while a seat is held, but can proceed',
  inSoak,
  async ({ counter, till }) => {
    await counter.openEvent('The Salt Road')
    await counter.goToRow('Balcony, row T')
    const [seat] = await counter.freeSeats()
    await counter.clickSeat(String(seat))
    await expect(counter.basket).toContainText(`seat ${seat}`)

    const page = await till.openWindow()
    await new SignInPage(page).signInAs('admin')
    await page.getByRole('link', { name: 'Cluster' }).click()
    await page.getByRole('link', { name: 'Maintenance' }).click()
    await page.getByRole('button', { name: 'Advanced' }).click()
    await page.getByRole('button', { name: 'Defragment…' }).click()
    const warning = page.getByRole('status').filter({ hasText: /^1 sale is in progress/ })
    await expect(warning).toBeVisible()
    await expectAccessible(page)
    await counter.empty()
    await expect(warning).toBeHidden()
    await page.getByRole('button', { name: 'Defragment', exact: true }).click()
    await expect(
      page.getByRole('status').filter({ hasText: 'All nodes have been defragmented' }),
    ).toBeVisible()
    await page.close()
  },
)

test(
  'an admin can sign in while sales are stopped and fix the problem with one click',
  inSoak,
  async ({ till }) => {
    const nodes = await nodePids(till.dataDir)
    const hanging = nodes.slice(0, 2)
    for (const pid of hanging) process.kill(pid, 'SIGSTOP')
    const page = await till.openWindow()
    await expect(page.getByText('Sales have stopped: the venue’s data cannot be reached')).toBeVisible()
    await new SignInPage(page).signInAs('admin')
    await expect(page.getByText('Sales have stopped: only 1 of 3 nodes is reachable')).toBeVisible()
    await page.getByRole('link', { name: 'Cluster' }).click()
    const answer = page.getByRole('heading', { name: 'Can we sell?' }).locator('..')
    await expect(answer).toContainText('No')
    await expect(page.getByRole('heading', { name: 'How fast is a sale?' }).locator('..')).toContainText(
      'Stopped',
    )
    await expect(page.getByRole('table', { name: 'Latency and sales' })).toContainText('Outage')
    await expectAccessible(page)

    const toDo = page.getByRole('region', { name: 'Action needed' })
    await expect(toDo).toContainText(/node-\d and node-\d are unreachable/)
    await toDo.getByRole('button', { name: /^Restart node-\d$/ }).click()
    await expect(answer).toContainText('Yes')
    // The restarted node has a new process.
    const left = (await nodePids(till.dataDir)).filter(pid => hanging.includes(pid))
    for (const pid of left) process.kill(pid, 'SIGCONT')
    await expect(toDo).toBeHidden()
    await page.close()
  },
)

test(
  'an integrity check reports success in plain language, and identifies an inconsistent seat',
  inSoak,
  async ({ till }) => {
    const page = await till.openWindow()
    await new SignInPage(page).signInAs('admin')
    await page.getByRole('link', { name: 'Cluster' }).click()
    await page.getByRole('link', { name: 'Integrity check' }).click()
    const prove = page.getByRole('button', { name: 'Check now' })
    await prove.click()
    await expect(page.getByText('No problems found')).toBeVisible({ timeout: 60_000 })
    await expect(page.getByText(/seats are sold or held, with no double bookings/)).toBeVisible()
    await expect(page.getByText('1 till is in sync with the cluster')).toBeVisible()

    const keys = connectTo(till.endpoints)
    const { kvs } = await keys.range('claim:', 'claim;', { limit: 200 })
    const sold = kvs.find(({ value }) => value.includes('"state":"sale"'))
    if (!sold) throw new Error('nothing was sold')
    const { key, value } = sold
    await keys.txn({ compare: [], success: [{ op: 'delete', key }] })
    await prove.click()
    await expect(page.getByText('1 sold seat is still on sale')).toBeVisible({ timeout: 60_000 })
    await expectAccessible(page)
    await keys.txn({ compare: [], success: [{ op: 'put', key, value }] })
    await page.getByRole('link', { name: key, exact: true }).click()
    await expect(page.getByRole('heading', { level: 1, name: 'Keyspace' })).toBeVisible()
    await expect(page.getByText('"state": "sale"')).toBeVisible()

    // The top bar and the Health page show the finding until a later check passes.
    await expect(page.getByRole('button', { name: /^Sales status: \d issues?/ })).toBeVisible()
    await page.getByRole('link', { name: 'Cluster', exact: true }).click()
    const finding = page.getByRole('listitem').filter({ hasText: 'The last check found 1 error' })
    await expect(page.getByText('A check found 1 error in the data')).toBeVisible()
    await finding.getByRole('link', { name: 'Integrity check' }).click()
    await prove.click()
    await expect(page.getByText('No problems found')).toBeVisible({ timeout: 60_000 })
    await page.getByRole('link', { name: 'Health' }).click()
    await expect(page.getByText('A check found 1 error in the data')).toBeVisible()
    await expect(finding).toBeHidden()
    keys.close()
    await page.close()
  },
)

test('a manager checks whether the doors can open, and sees what to do first', inSoak, async ({ till }) => {
  const keys = connectTo(till.endpoints)
  await keys.txn({ compare: [], success: [{ op: 'put', key: 'order:half', value: '{"v":1,"half' }] })
  const page = await till.openWindow()
  await new SignInPage(page).signInAs('manager')
  await page.getByRole('button', { name: /Sales status/ }).click()
  await page.getByRole('button', { name: 'Ready to open the doors?' }).click()
  const answer = page.getByRole('dialog', { name: 'Ready to open the doors?' })
  await expect(
    answer.getByRole('listitem').filter({ hasText: '1 stored value cannot be read' }),
  ).toBeVisible()
  await expect(answer).toContainText('An admin can see the details under Admin → Unreadable values.')
  await expectAccessible(page)

  await keys.txn({ compare: [], success: [{ op: 'delete', key: 'order:half' }] })
  await answer.getByRole('button', { name: 'Check again' }).click()
  await expect(answer).toContainText('All stored data is readable')
  keys.close()
  await page.close()
})
