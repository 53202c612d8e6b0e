import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { Page } from '@playwright/test'
import { expectAccessible } from '../drivers/accessible'
import { inviteOnLoopback } from '../drivers/invite'
import type { TillDriver } from '../drivers/till'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { CounterPage } from '../pages/counter-page'
import { demoPassword, SignInPage } from '../pages/sign-in-page'

const patiently = { timeout: 60_000 }

const open = (page: Page, name: string) => page.getByRole('link', { name, exact: true }).first().click()

/** The background processes that run a till's node. */
function nodeAgentsOf(till: TillDriver): number[] {
  const folder = join(till.dataDir, 'computers')
  const runs = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
    path => basename(path) === 'run.json',
  )
  return runs.map(path => JSON.parse(readFileSync(join(folder, path), 'utf8')).pid)
}

async function cutPower(till: TillDriver): Promise<void> {
  for (const pid of nodeAgentsOf(till)) process.kill(pid, 'SIGKILL')
  await till.kill()
}

async function sellOne(page: Page): Promise<string> {
  const counter = new CounterPage(page)
  await open(page, 'Counter')
  // On some weekdays this event is too far down the list to be rendered.
  await counter.search('Céilí')
  await counter.openEvent('The Big Céilí')
  await page.keyboard.press('F1')
  await page.keyboard.press('Enter')
  return counter.orderNumber()
}

test(
  'a second computer acts as standby, and a manager fails over to it when the primary dies',
  inSoak,
  async ({ startTill }) => {
    test.setTimeout(300_000)
    const main = await startTill({ demo: true, nodes: 1 })
    const office = await main.openWindow()
    await new SignInPage(office).signInAs('admin')
    await open(office, 'Cluster')
    await expect(office.getByText(/^All data is stored on/)).toBeVisible()
    await expect(office.getByText('Cooperage hatch')).toHaveCount(0)
    await open(office, 'Invite a computer')
    await office.getByRole('button', { name: 'Rename T01' }).click()
    await office.getByRole('textbox', { name: 'Name' }).fill('Office')
    await office.keyboard.press('Enter')
    await expect(office.getByText('Office', { exact: true })).toBeVisible()
    const code = await inviteOnLoopback(main, office, { keepsData: true })

    const copy = await startTill({ nodes: 1 })
    const page = await copy.openWindow()
    await page.getByLabel('Invitation code').fill(code)
    await page.keyboard.press('Enter')
    await new SignInPage(page).signInAs('admin')
    const soldAtOffice = await sellOne(office)
    await open(page, 'Cluster')
    const officeTile = page.getByRole('listitem', { name: 'Office' })
    const story = (at: Page) => at.getByRole('region', { name: 'Events, newest first' })
    const ownTile = page.getByRole('listitem').filter({ hasText: '· this computer' })

    await test.step('the diagram shows both computers, and a drill on the standby shows the pause', async () => {
      await expect(page.getByText(/^Office is the primary/)).toBeVisible(patiently)
      await expect(officeTile).toContainText('Leader')
      const rows = page.getByRole('table', { name: 'Nodes' }).getByRole('row')
      await expect(rows).toHaveCount(3)
      await expect(rows.filter({ hasText: 'standby' })).toContainText(
        /learner.*healthy.*term \d.*of 4\.3.GB/,
        patiently,
      )
      await ownTile.getByRole('button').click()
      await page.getByRole('button', { name: 'Run a failure drill' }).click()
      await expectAccessible(page)
      await page.getByRole('button', { name: 'Start drill' }).click()
      await expect(page.getByText(/the longest pause in sales was/)).toBeVisible(patiently)
      await expect(ownTile).toContainText('In sync')
      await expect(page.getByRole('button', { name: /2 of 2 computers$/ })).toBeVisible()
      await open(office, 'Cluster')
      await open(office, 'Health')
      await expect(story(office)).toContainText(
        /is reachable again.*The node on T.* was stopped for a drill.*was added/,
      )
      await expect(story(office)).toContainText('is now the standby')
      await expect(story(office)).not.toContainText(/Sales stopped|node-\d is unreachable/)
      await open(office, 'Counter')
    })

    await test.step('the standby identifies the dead computer and makes no promises', async () => {
      await new CounterPage(office).openEvent('The Salt Road')
      await office.keyboard.press('F1')
      await expect(office.getByText(/^Row \w+, seat/).first()).toBeVisible()
      await cutPower(main)
      await expect(page.getByRole('alert').filter({ hasText: 'Switch on Office.' })).toBeVisible(patiently)
      await expect(officeTile).toContainText('Unreachable')
      await expect(story(page)).toContainText('Office is unreachable')
      await expect(page.locator('body')).not.toContainText(/(is|are) safe|UNAVAILABLE/)
    })

    await test.step('only a manager can fail over', async () => {
      await page.getByRole('button', { name: 'Office is broken or missing…' }).click()
      await expect(page.getByText('This computer’s address is 127.0.0.1.')).toBeVisible()
      const unlock = async (username: string, password: string) => {
        await page.getByLabel('Username').fill(username)
        await page.getByLabel('Password').fill(password)
        await page.keyboard.press('Enter')
      }
      await unlock('nora', demoPassword.cashier)
      await expect(
        page.getByText('This username and password do not match a manager or admin account.'),
      ).toBeVisible()
      await unlock('aoife', demoPassword.manager)
      await page.getByRole('button', { name: 'Office is off – fail over' }).click()
      await expect(page.getByText(/^Switch on Office\./)).toHaveCount(0)
      await expect(ownTile).toContainText('Leader', patiently)
      await expect(page.getByText(/^A test write took/)).toBeVisible(patiently)
      await expect(story(page)).toContainText(/Aoife .* started a failover to T/)
      await expect(page.getByRole('button', { name: /1 of 2 computers\./ })).toBeVisible()
    })

    await test.step('the dead computer’s access is revoked in one step', async () => {
      await officeTile.getByRole('button').click()
      await page.getByRole('button', { name: 'Report as stolen' }).click()
      await page.getByRole('button', { name: 'Revoke access' }).click()
      await expect(page.getByText('Access for Office has been revoked.')).toBeVisible()
      await expect(story(page)).toContainText('An admin revoked access for Office')
      await expect(story(page)).not.toContainText(/(joined|left) the cluster/)
      await open(page, 'Tills and updates')
      await expect(page.getByRole('listitem').filter({ hasText: /^T01/ })).toContainText('access revoked')
    })

    await open(page, 'Backups')
    await expect(page.getByText(/^Failed over to T\d\d \(.+\) today/)).toBeVisible()
    expect(await sellOne(page)).not.toMatch(/^T01/)

    await test.step('the dead till’s customer pays for the same basket at this till', async () => {
      await page.keyboard.press('Control+ArrowUp')
      await expect(
        page.getByRole('button', { name: 'Recall the basket for Office: Fergal Dunne' }),
      ).toBeFocused(patiently)
      await page.keyboard.press('Enter')
      await expect(page.getByText(/^Row \w+, seat/).first()).toBeVisible()
      await page.keyboard.press('Enter')
      await expect.poll(() => new CounterPage(page).orderNumber()).toMatch(/-000002$/)
    })

    await page.keyboard.press('Control+k')
    await page.keyboard.type(soldAtOffice)
    await expect(page.getByRole('option').filter({ hasText: soldAtOffice })).toBeVisible()

    await test.step('closing the desktop application leaves the node running', async () => {
      await copy.stop()
      if (test.info().project.name === 'desktop') expect(nodeAgentsOf(copy)).toHaveLength(1)
      for (const pid of nodeAgentsOf(copy)) process.kill(pid, 'SIGTERM')
      await expect.poll(() => nodeAgentsOf(copy)).toEqual([])
    })
  },
)
