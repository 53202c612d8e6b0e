import { testTicketCode } from '#shared/codes/ticket-code'
import { scan } from '../drivers/scanner'
import { expect, test } from '../fixtures'
import { inSoak, journey } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { OrdersPage } from '../pages/orders-page'

test(
  'a scan opens its order from any screen, including during a sale, while typing and on manager pages',
  journey,
  async ({ till }) => {
    const counter = await openCounter(till, 'admin')
    const { page } = counter
    await counter.openEvent('Night Freight')
    await page.keyboard.press('F1')
    await page.keyboard.press('Enter')
    const number = await counter.orderNumber()
    const opened = page.getByRole('heading', { level: 1, name: number })
    const goTo = (screen: string) => page.getByRole('link', { name: screen, exact: true }).first().click()

    await test.step('from the counter, with a ticket in the basket, which is still there afterwards', async () => {
      await page.keyboard.press('F2')
      await scan(page, number, { computer: 'german' })
      await expect(opened).toBeVisible()
      await goTo('Counter')
      await counter.expectTotal('€8.00')
      await counter.empty()
    })

    await test.step('from the event search, which keeps its text', async () => {
      const search = page.getByRole('combobox', { name: 'Search events' })
      await search.focus()
      await page.keyboard.type('night')
      await scan(page, `]Q1${number}`, { computer: 'swiss', end: '\t' })
      await expect(opened).toBeVisible()
    })

    await test.step('from the order search, and from another order', async () => {
      const orders = new OrdersPage(page)
      await goTo('Orders')
      await expect(orders.search).toBeFocused()
      await scan(page, number, { computer: 'russian', capsLock: 'letters', end: '\r\n' })
      await expect(opened).toBeVisible()
      await scan(page, number)
      // The order is already open. Keys wait for a scan, so the focus shows that this one has finished.
      await page.keyboard.press('/')
      await expect(orders.search).toBeFocused()
      await expect(opened).toBeVisible()
    })

    await test.step('from the palette, which closes', async () => {
      await goTo('Counter')
      await page.keyboard.press('Control+k')
      await expect(page.getByRole('dialog')).toBeVisible()
      await scan(page, number)
      await expect(opened).toBeVisible()
      await expect(page.getByRole('dialog')).toBeHidden()
    })

    await test.step('from a form under Manage', async () => {
      await goTo('Manage')
      await page.getByRole('link', { name: 'Vouchers', exact: true }).click()
      await page.getByLabel('Name', { exact: true }).fill('Half a name')
      await scan(page, number, { computer: 'french', setTo: 'french', end: '' })
      await expect(opened).toBeVisible()
    })

    await test.step('a scanned gift card code goes into gift card fields exactly as printed', async () => {
      const german = { computer: 'german', end: '\t' } as const
      await goTo('Manage')
      await page.getByRole('link', { name: 'Gift cards', exact: true }).click()
      await expect(page.getByLabel('Code', { exact: true })).toBeVisible()
      // The page detects the scanner's configuration from the test ticket.
      await scan(page, testTicketCode, { ...german, lateMs: 500 })
      await expect(page.getByRole('alert')).toContainText('The scanner works')
      await expect(page.getByRole('dialog')).toBeHidden()
      await page.getByLabel('Code', { exact: true }).focus()
      await scan(page, ']C0LAZY2468', german)
      await expect(page.getByLabel('Code', { exact: true })).toHaveValue('LAZY2468')
      await page.getByLabel('Amount').fill('5')
      await page.keyboard.press('Enter')
      await expect(page.getByRole('cell', { name: 'LAZY2468' })).toBeVisible()

      await goTo('Counter')
      await page.keyboard.press('F1')
      await counter.expectTotal('€16.00')
      await scan(page, 'LAZY2468', { computer: 'german', setTo: 'german' })
      await expect(counter.tender).toContainText('Still to pay€11.00')
      await page.keyboard.press('Escape')
      await page.keyboard.press('Alt+g')
      const field = page.getByLabel('Gift card code')
      await expect(field).toBeFocused()
      await scan(page, '4006381333931', german)
      await expect(page.getByRole('alert')).toContainText(
        'There is no gift card or voucher with the code 4006381333931',
      )
      await expect(field).toHaveValue('')
      await scan(page, 'LAZY2468', german)
      await expect(counter.tender).toContainText('€11.00')
      await page.keyboard.press('Escape')
      await counter.empty()
    })

    await test.step('from the admin pages', async () => {
      await goTo('Admin')
      await expect(page.getByRole('button', { name: 'Create user' })).toBeVisible()
      await scan(page, number)
      await expect(opened).toBeVisible()
    })

    await page.close()
  },
)

test(
  'an unrecognised scan types nothing and sells nothing, whether in a sale or in a field',
  inSoak,
  async ({ counter }) => {
    const { page } = counter
    await counter.openEvent('Night Freight')
    // A scan adds no digits to a typed quantity or cash amount.
    await page.keyboard.press('2')
    await scan(page, '9781234567873')
    await expect(page.getByRole('alert')).toContainText(
      '9781234567873 was not recognised and looks like a product barcode',
    )
    await page.keyboard.press('F1')
    await counter.expectTotal('€32.00')
    await page.keyboard.press('Shift+F1')
    await page.keyboard.type('50')
    await scan(page, '9781234567897')
    await expect(page.getByRole('alert')).toContainText(
      '9781234567897 was not recognised and looks like a product barcode',
    )
    await expect(counter.lastSale).toBeHidden()
    await counter.expectTotal('€16.00')

    const search = page.getByRole('combobox', { name: 'Search events' })
    await search.focus()
    await page.keyboard.type('night')
    await scan(page, '9781234567880')
    await expect(page.getByRole('alert')).toContainText(
      '9781234567880 was not recognised and looks like a product barcode',
    )
    await scan(page, 'T01-0', { computer: 'greek', end: '\t' })
    await expect(page.getByRole('alert')).toContainText('was only partly read')
    await scan(page, 'T01-000001\rT01-000002')
    await expect(page.getByRole('alert')).toContainText('Several codes were scanned at once')
    await expect(search).toHaveValue('night')
    await expect(search).toBeFocused()

    await page.evaluate('document.activeElement?.blur()')
    await page.keyboard.press('Enter')
    await expect(counter.lastSale).toContainText('€34.00')
  },
)
