import { keyspace } from '../../electron/data/keyspace/index'
import { startFakeCardTerminal } from '../../electron/tools/testing/fake-card-terminal/index'
import { connectTo } from '../drivers/cluster'
import type { TillDriver } from '../drivers/till'
import { expect, test } from '../fixtures'
import { journey } from '../hosts'
import { ExchangePage } from '../pages/exchange-page'
import { OrdersPage } from '../pages/orders-page'
import { SettingsPage } from '../pages/settings-page'
import { SignInPage } from '../pages/sign-in-page'

/** Releases every basket, as if its hold had expired. */
async function loseBaskets({ endpoints }: TillDriver) {
  const keys = connectTo(endpoints)
  for await (const { kvs } of keys.pages(keyspace.basket.prefix()))
    for (const leaseId of new Set(kvs.flatMap(kv => kv.leaseId ?? []))) await keys.leases.revoke(leaseId)
  keys.close()
}

test(
  'an integrated card terminal handles setup, an abort, a status query across a reload, a reversal and end of day',
  journey,
  async ({ counter, till }) => {
    const { page } = counter
    await using device = await startFakeCardTerminal()
    const office = await till.openWindow()
    await new SignInPage(office).signInAs('manager')
    const settings = new SettingsPage(office)
    await settings.open()
    const cards = await settings.typeCardTerminal(device.settings)
    await cards.getByRole('button', { name: 'Test' }).click()
    await expect(cards).toContainText('is connected and ready')
    await settings.save()
    try {
      await counter.openEvent('Night Freight')
      const atTerminal = page.getByRole('status', { name: '€16.00 at the card terminal' })
      device.plan('waits')
      await page.keyboard.press('F1')
      await page.keyboard.press('F9')
      await expect(atTerminal).toContainText('Please present the card')
      await page.keyboard.press('Escape')
      await expect(page.getByRole('alert', { name: '€16.00 is still due' })).toContainText('cancelled')

      const presented = device.nextCard()
      await page.keyboard.press('F9')
      const happens = await presented
      await page.reload()
      await expect(atTerminal).toContainText('Please present the card')
      happens('cut-after-charge')
      await expect(counter.lastSale).toContainText('Last sale, paid')

      const number = await counter.orderNumber()
      await page.keyboard.press('Control+z')
      await expect(page.getByRole('status', { name: `Undo ${number}?` })).toBeVisible()
      await expect(counter.basket).toContainText('The till refunds €16.00 to the card')
      device.plan('cancels')
      await page.keyboard.press('Enter')
      await expect(page.getByText('The transaction was cancelled.')).toBeVisible()
      await page.keyboard.press('Shift+F10')
      await expect.poll(device.books.made).toEqual(['payment 1600', 'reversal 1600'])
      await expect(office.getByText(`€16.00 was refunded to the card for ${number}`)).toBeVisible()

      await test.step('an exchange that is rejected after the card was charged offers a refund', async () => {
        await counter.basket.getByRole('button', { name: 'Done' }).click()
        await page.keyboard.press('F2')
        await counter.pay.click()
        await counter.lastSale.getByRole('link').click()
        await new OrdersPage(page).choose(/^Exchange/)
        await expect(new ExchangePage(counter).strip).toContainText('0 of 1 chosen')
        await page.keyboard.press('F1')
        await expect(counter.tender).toContainText('To pay')
        const asked = device.nextCard()
        await page.keyboard.press('F9')
        const answers = await asked
        await loseBaskets(till)
        answers('approves')
        await expect(counter.tender).toContainText('Try the exchange again, or refund the payment.')
        await counter.tender.getByRole('button', { name: 'Refund…' }).click()
        await expect(page.getByText('has not been refunded to the card')).toBeVisible()
        await page.keyboard.press('Shift+F10')
        await expect.poll(() => device.books.made().at(3)).toMatch(/^reversal/)
        await expect(page.getByText('was refunded to the card')).toBeVisible()
      })

      await cards.getByRole('button', { name: 'End of day' }).click()
      await cards.getByRole('button', { name: 'Run end of day' }).click()
      await expect(cards).toContainText('This matches the till’s total.')
    } finally {
      // The other specs in this worker share the till.
      await settings.askCards('Standalone card terminal')
      await office.close()
    }
  },
)
