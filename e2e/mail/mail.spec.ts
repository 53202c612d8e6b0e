import {
  account,
  hasMailServers,
  needsMailServers,
  startMailServer,
} from '../../electron/tools/testing/mail-server'
import { expectAccessible } from '../drivers/accessible'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { CounterPage } from '../pages/counter-page'
import { ManagePage } from '../pages/manage-page'
import { OrdersPage } from '../pages/orders-page'
import { SettingsPage } from '../pages/settings-page'
import { SignInPage } from '../pages/sign-in-page'

test(
  'ticket emails wait for a mail server, show a bounce on their order, and are sent to the correct address',
  inSoak,
  async ({ till }) => {
    test.skip(!hasMailServers, needsMailServers)
    await using server = await startMailServer()
    const page = await till.openWindow()
    await new SignInPage(page).signInAs('admin')
    const counter = new CounterPage(page)
    /** The address is typed straight after the shortcut. Its letters must not be treated as commands. */
    const mailTo = async (address: string) => {
      await page.keyboard.press('Alt+m')
      await page.keyboard.type(address)
      await page.keyboard.press('Enter')
    }
    await counter.openEvent('Night Freight')
    for (const key of ['F1', 'Enter']) await page.keyboard.press(key)
    const number = await counter.orderNumber()
    await mailTo('nobody@example.test')
    await expect(page.getByRole('status', { name: 'Email' })).toContainText('nobody@example.testWaiting')

    const settings = new SettingsPage(page)
    await settings.open('Email')
    const card = settings.card('Mail server')
    await card.getByLabel('Outgoing server').fill('127.0.0.1')
    await card.getByLabel('Port', { exact: true }).fill(String(server.ports.starttls))
    await card.getByLabel('Username').fill(account.user)
    await card.getByLabel('Password').fill(account.password)
    await card.getByLabel('Sender address').fill(account.address)
    await card.getByLabel('uses a self-signed certificate').check()
    await card.getByLabel('Certificate to trust').fill(server.settings.certificate ?? '')
    await settings.save()
    await expect(card.getByLabel('Password')).toHaveValue('')
    await card.getByRole('button', { name: 'Send a test message' }).click()
    await expect(card).toContainText('The server accepted a test message')

    await page.getByRole('link', { name: 'Outbox' }).click()
    const listed = page.getByRole('listitem').filter({ hasText: number })
    await expect(listed).toContainText('The server rejected this address.')
    await listed.getByRole('button', { name: 'View' }).click()
    await expect(page.getByRole('article')).toContainText(
      new RegExp(`Your tickets for Night Freight, \\d.+ \\(${number}\\)`),
    )

    const orders = new OrdersPage(page)
    await orders.open()
    await orders.openOrder(number)
    await expect(page.getByText('The email was not delivered.')).toBeVisible()
    await mailTo('vera@example.test')
    await expect(page.getByRole('region', { name: 'Email' })).toContainText('Sentvera@example.test')
    expect(await server.taken('vera@example.test')).toBe(1)

    await settings.open('Email')
    await expect(card.getByLabel('Outgoing server')).toHaveValue('127.0.0.1')
    await card.getByLabel('Outgoing server').fill('')
    await settings.save()
  },
)

test(
  'a manager emails a performance’s customers by keyboard, and confirms before sending',
  inSoak,
  async ({ till }) => {
    const page = await till.openWindow()
    await new SignInPage(page).signInAs('admin')
    await new ManagePage(page).openEvent('Schubert After Dark')
    await page.getByRole('button', { name: 'Email ticket holders' }).click()
    await expect(page.getByLabel('Subject')).toBeFocused()
    await page.keyboard.type('The bridge is closed\n')
    await expect(page.getByText('Enter a message.')).toBeVisible()
    await page.keyboard.type('Come by the <b>quay</b>.')
    await expect(page.getByRole('article')).toContainText(
      /The bridge is closed: Schubert.*<b>quay<\/b>.*Cork/s,
    )
    for (const key of ['Tab', 'Enter', 'Enter']) await page.keyboard.press(key)
    await expect(page.getByText(/^Send this to \d+ customers? now\?$/)).toBeVisible()
    await expectAccessible(page)
    await page.keyboard.press('Alt+y')
    await expect(page.getByText('The message is being added to the outbox')).toBeVisible()
    await expect(page.getByRole('region', { name: 'Previous messages' })).toContainText(
      'The bridge is closed',
    )
    await expect(page.getByLabel('Subject')).toHaveValue('')
  },
)
