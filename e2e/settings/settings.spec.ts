import { startFakePrinter } from '../../electron/tools/testing/fake-printer/index'
import { expectAccessible } from '../drivers/accessible'
import { expectDocumentTab } from '../drivers/document-tab'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { CounterPage } from '../pages/counter-page'
import { SettingsPage } from '../pages/settings-page'
import { SignInPage } from '../pages/sign-in-page'

test(
  'an admin sets up the printer, prints a test page, and sees the venue’s new name on the next ticket',
  inSoak,
  async ({ startTill }) => {
    await using printer = await startFakePrinter()
    const till = await startTill({ demo: true, nodes: 1 })
    const page = await till.openWindow()
    await new SignInPage(page).signInAs('admin')
    const settings = new SettingsPage(page)
    await settings.open()
    const card = settings.card('This till’s printer')
    await expectAccessible(page)

    // An invalid printer setting shows an error at its field, and nothing is saved.
    await card.getByLabel('Connection').selectOption('Network printer')
    await card.getByLabel('Address').fill('127.0.0.1')
    for (const port of ['0', '65536', 'ninety', '']) {
      await card.getByLabel('Port').fill(port)
      await page.getByRole('button', { name: 'Save' }).click()
      await expect(card.getByText('Enter a port from 1 to 65,535.')).toBeVisible()
    }
    await card.getByLabel('Connection').selectOption('Through a device file')
    for (const path of ['/etc/passwd', '/dev/sda', '']) {
      await card.getByRole('textbox', { name: 'Device file' }).fill(path)
      await page.getByRole('button', { name: 'Save' }).click()
      await expect(
        card.getByText('Enter the path of a printer or serial port, such as /dev/usb/lp0.'),
      ).toBeVisible()
    }
    // If a device path is well formed but does not exist, the error is reported when a page is printed.
    await card.getByRole('textbox', { name: 'Device file' }).fill('/dev/usb/lp97')
    await settings.save()
    await card.getByRole('button', { name: 'Print a test page' }).click()
    await expect(card.getByText('not responding')).toBeVisible()
    await expect(card).toContainText('The test page has not been printed.')
    await expect(card).toContainText('The port cannot be used.')

    await settings.printOn(printer.port)
    await card.getByRole('button', { name: 'Print a test page' }).click()
    await printer.printed(1)
    expect(printer.sheets[0]?.lines.join('\n')).toContain('Printer test')
    await expect(card.getByText('ready', { exact: true })).toBeVisible()

    await settings.open('Venue')
    const venue = settings.card('Venue details')
    await venue.getByLabel('Name', { exact: true }).fill('קול Hall 🎭')
    await venue.getByLabel('Footer text on tickets and receipts').fill('See you by the water')
    await settings.save()
    await page.getByRole('link', { name: 'Counter' }).click()
    const counter = new CounterPage(page)
    await counter.openEvent('Night Freight')
    for (const key of ['F1', 'Enter']) await page.keyboard.press(key)
    await printer.printed(2)
    const ticket = printer.sheets[1]
    expect(ticket?.lines.join('\n')).toContain('See you by the water')
    // The printer lacks these letters, so the name is printed as an image.
    expect(ticket?.pictures).toBe(1)
  },
)

test(
  'a stolen till’s ticket key is revoked, and this till signs nothing until it has a new one',
  inSoak,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1 })
    const page = await till.openWindow()
    await new SignInPage(page).signInAs('admin')
    const settings = new SettingsPage(page)
    await settings.open('Sales rules')
    const keys = settings.card('Ticket keys')
    await keys.getByRole('button', { name: /^Revoke key .* for T01$/ }).click()
    await keys.getByRole('button', { name: 'Revoke the key for T01', exact: true }).click()
    await expect(keys.getByText('Please fill this in.')).toBeVisible()
    await keys.getByLabel('Reason').fill('Stolen from the foyer 🙁')
    await expectAccessible(page)
    await keys.getByRole('button', { name: 'Revoke the key for T01', exact: true }).click()
    await expect(keys.getByText(/Revoked .* by .*: Stolen from the foyer/)).toBeVisible()

    const counter = new CounterPage(page)
    const sell = async () => {
      await page.getByRole('link', { name: 'Counter' }).click()
      await counter.openEvent('Night Freight')
      for (const key of ['F1', 'Enter']) await page.keyboard.press(key)
      await counter.orderNumber()
    }
    await sell()
    await page.keyboard.press('Alt+t')
    await expect(counter.notice).toContainText('This till’s ticket key has been revoked.')

    await settings.open('Sales rules')
    await keys.getByRole('button', { name: 'Create a new key' }).click()
    await expect(keys.getByText('in use')).toBeVisible()
    await page.getByRole('link', { name: 'Counter' }).click()
    await expectDocumentTab(page, () => page.getByRole('button', { name: 'Tickets as PDF' }).click())
  },
)
