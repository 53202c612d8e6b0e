import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { inDays, ManagePage } from '../pages/manage-page'
import { SettingsPage } from '../pages/settings-page'
import { SignInPage } from '../pages/sign-in-page'

test(
  'a postponement marks buyers with an email address as notified, once the venue has a mail server',
  inSoak,
  async ({ startTill }) => {
    await using server = createServer(socket => socket.destroy()).listen(0, '127.0.0.1')
    await once(server, 'listening')
    const till = await startTill({ demo: true, nodes: 1 })
    const page = await till.openWindow()
    await new SignInPage(page).signInAs('admin')
    await new ManagePage(page).openEvent('Schubert After Dark')
    await page.getByLabel('Starts', { exact: true }).fill('2099-06-01 20:00')
    const rows = page.getByRole('list', { name: 'Tickets for the old date' }).getByRole('listitem')
    const [addressed, marked] = [rows.filter({ hasText: '@' }), rows.filter({ hasText: 'Notified by email' })]
    await expect(addressed.first()).toBeVisible()
    await expect(page.getByText('Email is not set up, so please')).toBeVisible()
    await expect(marked).toHaveCount(0)

    const office = await till.openWindow()
    await new SignInPage(office).signInAs('admin')
    const settings = new SettingsPage(office)
    await settings.open('Email')
    const card = settings.card('Mail server')
    await card.getByLabel('Outgoing server').fill('127.0.0.1')
    await card.getByLabel('Port', { exact: true }).fill(String((server.address() as AddressInfo).port))
    await card.getByLabel('Sender address').fill('tickets@example.test')
    await settings.save()
    await expect(marked).toHaveCount(await addressed.count())
    await expect(marked.filter({ hasNotText: '@' })).toHaveCount(0)
    await page.getByRole('button', { name: 'Discard' }).click()

    await page.getByRole('button', { name: 'Ticket holders', exact: true }).click()
    const holders = page.getByRole('list', { name: 'Ticket holders' }).getByRole('listitem')
    await expect(holders.last()).toBeVisible()
    const lines = await holders.allInnerTexts()
    expect(lines.findLastIndex(line => line.includes('@'))).toBeLessThan(
      lines.findIndex(line => line.includes('Walk-up')),
    )
  },
)

test(
  'a past performance is found by name and year, and postponing it shows a warning',
  inSoak,
  async ({ till }) => {
    const page = await till.openWindow()
    await new SignInPage(page).signInAs('manager')
    const year = inDays(-290, '19:30').match(/\d{4}/)?.[0]
    await page.keyboard.press('Control+k')
    await page.getByPlaceholder('Search…').fill(`weighmaster ${year}`)
    await page.getByRole('option', { name: 'All dates, prices and sales' }).click()
    await page.getByRole('table').getByRole('link').first().click()
    await page.getByText('Cancel or postpone…').click()
    await page.getByRole('button', { name: 'Postpone…' }).click()
    await page.getByLabel('New date and time').fill(inDays(30, '19:30'))
    await page.keyboard.press('Enter')
    await expect(page.getByText('If it went ahead, do not postpone it')).toBeVisible()
    await page.close()
  },
)
