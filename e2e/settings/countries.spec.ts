import { startFakePrinter } from '../../electron/tools/testing/fake-printer/index'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { OrdersPage } from '../pages/orders-page'

/*
 * Each venue sells two tickets at 25.00 for 5 February, by phone, with a fee of 2.00 each. It then refunds one, and keeps
 * the fee. `tax` is the line on the receipt, and `cash` is the total in the country's coins.
 */
// biome-ignore format: a table
const countries = [
  { country: 'United States', zone: 'America/Chicago', typed: '2/5/2099 7:30pm', shown: /Feb 5, 2099, 7:30 PM/, rate: '7.25', tax: /Sales tax 7\.25% +\$3\.92/, cash: '$57.92', refund: '$26.81', basket: 'Cart' },
  { country: 'United Kingdom', zone: 'Europe/London', typed: '5/2/2099 7:30pm', shown: /5 Feb 2099, 19:30/, rate: '20', tax: /Includes VAT 20% +£9\.00/, cash: '£54.00', refund: '£25.00', basket: 'Basket' },
  { country: 'Ireland', zone: 'Europe/Dublin', typed: '5/2/2099 7:30pm', shown: /5 Feb 2099, 19:30/, rate: '9', tax: /Includes VAT 9% +€4\.46/, cash: '€54.00', refund: '€25.00', basket: 'Basket' },
  { country: 'Canada', zone: 'America/Toronto', typed: '2099-02-05 7:30pm', shown: /Feb 5, 2099, 7:30 PM/, rate: '13', tax: /HST 13% +\$7\.02/, cash: '$61.00', refund: '$28.25', basket: 'Basket' },
  { country: 'Australia', zone: 'Australia/Sydney', typed: '5/2/2099 7:30pm', shown: /5 Feb 2099, 7:30 pm/i, rate: '10', tax: /Tax invoice.*Includes GST 10% +\$4\.91/is, cash: '$54.00', refund: '$25.00', basket: 'Basket' },
  { country: 'New Zealand', zone: 'Pacific/Auckland', typed: '5/2/2099 7:30pm', shown: /5 Feb 2099, 7:30 pm/i, rate: '15', tax: /Includes GST 15% +\$7\.04/, cash: '$54.00', refund: '$25.00', basket: 'Basket' },
]

// The first country adds tax and the second includes it, so those two stand for the others outside the soak.
for (const [n, venue] of countries.entries())
  test(
    `an empty venue in ${venue.country} sells, refunds a part and prints`,
    n < 2 ? {} : inSoak,
    async ({ startTill }) => {
      await using printer = await startFakePrinter()
      const page = await (await startTill({ nodes: 1 })).openWindow()
      const field = (label: string | RegExp) =>
        page.getByLabel(label, { exact: true }).and(page.locator('input, select'))
      const click = (name: string | RegExp) => page.getByRole('button', { name }).click()
      const open = (path: string) => page.evaluate(hash => location.assign(hash), `#${path}`)
      const save = async () => {
        await page.keyboard.press('Enter')
        await expect(page.getByRole('region', { name: 'Changes' }).getByRole('status')).toHaveText(/^Saved/)
      }
      const printed = (text: RegExp) =>
        expect
          .poll(() => printer.sheets.map(({ lines }) => lines.join('\n')))
          .toContainEqual(expect.stringMatching(text))

      await test.step('set-up', async () => {
        await field('Your name').fill('Dana Ruiz')
        await field('Username').fill('dana')
        await field('Password').fill('lighthouse-7')
        await page.getByRole('combobox', { name: 'Country' }).selectOption(venue.country)
        await click('Create admin')
        await field('Name').fill('The Lyric')
        await field('Time zone').fill(venue.zone)
        await page.locator('input[name$=rate]').fill(venue.rate)
        await page.getByRole('combobox', { name: 'Connection' }).selectOption('Network printer')
        await page.locator('input[name=host]').fill('127.0.0.1')
        await page.getByLabel('Print a receipt after each sale').check()
        await field('Port').fill(String(printer.port))
        await save()
        await expect(page.getByText('may not be legal')).toBeHidden()

        await open('/manage/settings/money')
        await page.getByLabel('Charge a fee on every paid ticket').check()
        await page.getByLabel('At the counter').uncheck()
        await field('Fee name').fill('Booking fee')
        await page.locator('input[name=fee]').fill('2')
        await save()
      })

      await test.step('a performance', async () => {
        await page.keyboard.press('Control+k')
        await page.getByRole('dialog').getByRole('combobox').fill('new event')
        await page.getByRole('dialog').getByRole('option').first().click()
        await field('Starts').fill(venue.typed)
        await field('Name').fill('Our Town')
        await field('Type').fill('Play')
        await field('Location').fill('Main stage')
        await field(/area 1$/i)
          .last()
          .fill('80')
        await page.getByRole('textbox', { name: /Adult/ }).fill('25')
        await click(/^Create and/)
        await expect(page.getByRole('button', { name: /^Close sales/ })).toBeVisible()
      })

      await test.step('a sale', async () => {
        await page.getByRole('link', { name: 'Counter', exact: true }).click()
        await expect(page.getByRole('region', { name: 'Our Town' })).toBeVisible()
        for (const key of ['F1', 'F1', 'Control+b']) await page.keyboard.press(key)
        await expect(page.getByRole('complementary', { name: venue.basket })).toContainText('Booking fee')
        await expect(page.getByRole('button', { name: /Exact cash/ })).toContainText(venue.cash)
        await page.keyboard.press('Enter')
        await expect(field(/^(Float|Starting cash)$/)).toBeFocused()
        for (const key of [...'100', 'Enter']) await page.keyboard.press(key)
        await printed(venue.tax)
        await printed(venue.shown)
      })

      await test.step('a refund of one ticket', async () => {
        const orders = new OrdersPage(page)
        await page.getByRole('link', { name: /^T01-0+1/ }).click()
        await page
          .getByRole('checkbox', { name: /^Select / })
          .last()
          .check()
        await orders.choose(/^Refund/)
        await expect(orders.confirm).toContainText(venue.refund)
        await orders.confirm.click()
        await printed(new RegExp(`Refund receipt.*Refund +\\${venue.refund}`.replace(/\\([£€])/, '$1'), 'is'))
      })
    },
  )
