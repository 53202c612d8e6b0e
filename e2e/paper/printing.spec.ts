import { type FakePrinter, startFakePrinter } from '../../electron/tools/testing/fake-printer/index'
import type { TillDriver } from '../drivers/till'
import { expect, test } from '../fixtures'
import { inSoak, journey } from '../hosts'
import { type CounterPage, openCounter } from '../pages/counter-page'
import { OrdersPage } from '../pages/orders-page'
import { SettingsPage } from '../pages/settings-page'
import { SignInPage } from '../pages/sign-in-page'

/** A cashier's counter at a till that prints tickets on `printer`. */
async function counterThatPrints(till: TillDriver, printer: FakePrinter): Promise<CounterPage> {
  const office = await till.openWindow()
  await new SignInPage(office).signInAs('manager')
  const settings = new SettingsPage(office)
  await settings.open()
  await settings.printOn(printer.port)
  await office.close()
  const counter = await openCounter(till)
  await counter.openEvent('Night Freight')
  return counter
}

const printing = ({ page }: CounterPage) => page.getByRole('status', { name: 'Printing' })

test('each cash sale opens the drawer once, then prints its tickets', journey, async ({ startTill }) => {
  await using printer = await startFakePrinter()
  const counter = await counterThatPrints(await startTill({ demo: true, nodes: 1 }), printer)
  const { page } = counter
  for (let sale = 1; sale <= 3; sale++) {
    for (const key of ['F1', 'F1']) await page.keyboard.press(key)
    await expect(counter.pay).toContainText('€32.00')
    await page.keyboard.press('Enter')
    await printer.printed(2 * sale)
    expect(printer.kicks).toBe(sale)
    await expect(printing(counter)).toContainText('2 tickets printed')
  }

  await test.step('a customer comes back for the receipt, and the drawer stays shut', async () => {
    const number = await counter.orderNumber()
    const orders = new OrdersPage(page)
    await orders.open()
    await orders.openOrder(number)
    await page.getByRole('button', { name: 'Print the receipt' }).click()
    await printer.printed(7)
    expect(printer.kicks).toBe(3)
  })
})

test(
  'an offline, garbled, empty or slow printer is reported without blocking sales, and one key prints the remaining tickets',
  inSoak,
  async ({ startTill }) => {
    await using printer = await startFakePrinter()
    const counter = await counterThatPrints(await startTill({ demo: true, nodes: 1 }), printer)
    const { page } = counter
    const line = printing(counter)
    let number: string | undefined
    const sell = async () => {
      for (const key of ['F1', 'Enter']) await page.keyboard.press(key)
      number = await counter.orderNumber(number)
    }
    await sell()
    await expect(line).toContainText('1 ticket printed')

    await printer.become('off')
    await sell()
    await expect(line).toContainText('The printer is off or not connected.')
    await printer.become('garbled')
    await page.keyboard.press('Control+p')
    await expect(line).toContainText('The device at the printer’s address is not a receipt printer.')
    await printer.become('well')
    await page.keyboard.press('Control+p')
    await expect(line).toContainText('1 ticket printed')
    expect(printer.sheets).toHaveLength(2)

    await printer.become('out-of-paper')
    await sell()
    await expect(line).toContainText('The printer is out of paper. Load more paper and printing will resume.')
    await sell()
    await printer.become('well')
    await expect(line).toContainText('1 ticket printed')
    await printer.printed(4)

    await printer.become('stuck')
    await sell()
    await expect(line).toContainText('The printer is slow.')
    await line.getByRole('button', { name: 'Skip printing' }).click()
    await printer.become('well')
    await sell()
    await expect(line).toContainText('1 ticket printed')
    expect(printer.sheets).toHaveLength(6)
  },
)

test(
  'after a power cut the till asks which tickets printed, and a reprint is marked and replaces the original',
  inSoak,
  async ({ startTill }) => {
    await using printer = await startFakePrinter()
    const first = await startTill({ demo: true, nodes: 1 })
    const before = await counterThatPrints(first, printer)
    await printer.become('stuck')
    for (const key of ['3', 'F1', 'Enter']) await before.page.keyboard.press(key)
    const number = await before.orderNumber()
    await printer.printed(2)
    await first.kill()
    await printer.become('well')

    const till = await startTill({ dataDir: first.dataDir })
    const counter = await openCounter(till)
    const { page } = counter
    await expect(printing(counter)).toContainText(`2 items for ${number} may already have been printed`)
    expect(printer.sheets).toHaveLength(2)
    await printing(counter).getByRole('button', { name: 'Skip printing' }).click()

    const orders = new OrdersPage(page)
    await orders.open()
    await orders.openOrder(number)
    await orders.choose(/^Reprint tickets/)
    await orders.confirm.click()
    await printer.printed(5)
    for (const sheet of printer.sheets.slice(2)) expect(sheet.lines.join('\n')).toContain('REPRINT 2')
    await expect(orders.timeline).toContainText('Tickets reprinted')
  },
)
