import { put } from '../../electron/cluster/etcd/txn/index'
import { keyspace } from '../../electron/data/keyspace/index'
import { startFakePrinter } from '../../electron/tools/testing/fake-printer/index'
import { connectTo } from '../drivers/cluster'
import { countKeys } from '../drivers/counted-keys'
import { expect, test } from '../fixtures'
import { inSoak, journey } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { SettingsPage } from '../pages/settings-page'
import { SignInPage } from '../pages/sign-in-page'

/** Each figure is followed by Enter. */
const column = (...figures: string[]) => figures.flatMap(figure => [...figure, 'Enter'])

test(
  'a drawer is opened, handed over, counted and approved, each within its key-press budget',
  journey,
  async ({ startTill }) => {
    await using printer = await startFakePrinter()
    const till = await startTill({ demo: true, nodes: 1 })
    const office = await till.openWindow()
    await new SignInPage(office).signInAs('manager')
    const settings = new SettingsPage(office)
    await settings.open()
    await settings.printOn(printer.port)
    await settings.open('Tax and fees')
    const rules = office.getByRole('region', { name: 'Cash drawers' })
    await rules.getByLabel('Require a shift for cash').check()
    await settings.save()

    const counter = await openCounter(till)
    const { page } = counter
    const line = page.getByRole('region', { name: 'Cash drawer' })
    const press = async (...keys: string[]) => {
      const counting = countKeys(page)
      await counting.press(...keys)
      return counting.pressed
    }
    await counter.openEvent('Night Freight')

    await test.step('a cash sale prompts for a shift, rejects a negative float, and then sells the same basket', async () => {
      await press('F1', 'F1', '5', '0', 'Enter')
      await expect(page.getByLabel('Float')).toBeFocused()
      await expect(counter.basket).toContainText('2 tickets')
      await press(...column('-5'))
      await expect(counter.basket).toContainText('such as 0, 1000 or 150.50')
      await page.getByLabel('Float').clear()
      expect(await press(...column('150.00'))).toBeLessThanOrEqual(12)
      await expect(counter.lastSale).toContainText('€18')
      await expect(line).toContainText('Drawer 1')
    })

    await test.step('one key takes the tray out, one puts it back, and two open the drawer without a sale', async () => {
      await press('Alt+s')
      await expect(line).toContainText('No drawer')
      await press('Alt+s')
      await expect(line).toContainText('Drawer 1')
      const first = await counter.orderNumber()
      await press('F1', 'Enter')
      await counter.orderNumber(first)
      await press('Alt+o')
      await expect(page.getByLabel('Reason')).toBeFocused()
      await press('Enter')
      await expect(page.getByLabel('Reason')).toBeHidden()
    })

    await test.step('a handover to the next tray takes two keys', async () => {
      await press('Alt+h', 'Enter')
      await expect(line).toContainText('Drawer 2')
    })

    await test.step('the count rejects letters, survives a reload, and identifies the missing sale', async () => {
      await page.getByRole('link', { name: 'Cash drawer', exact: true }).click()
      await page.getByRole('link', { name: /^Drawer 1/ }).click()
      await press('Alt+c')
      await page.getByLabel('€50', { exact: true }).focus()
      await press(...column('2', 'x'))
      await expect(page.getByRole('alert')).toHaveText('Enter a whole number, such as 12.')
      await press(...column('4', '', '', '1'))
      await page.reload()
      await expect(page.getByLabel('€20', { exact: true })).toHaveValue('4')
      await press('Control+Enter')
      await expect(page.getByText('€16.00 short')).toBeVisible()
      await page.getByRole('link', { name: /^T\d+-/ }).click()
      await expect(page).toHaveURL(/#\/orders\//)
      await page.goBack()
      await expect(page.getByText('€16.00 short')).toBeVisible()
      // Pressing Enter repeatedly never closes the shift.
      await press('Enter', 'Enter', 'Alt+z', 'Enter', 'Enter')
      await expect(page.getByText('There is a difference, and you have not added a note.')).toBeVisible()
    })

    await test.step('a count of every denomination is entered and printed within 40 key presses', async () => {
      await press('F2')
      const counted = await press(
        ...column('', '1', '2', '3', '4', '12', '15', '20', '25', '26', '20', '14', '12'),
      )
      await expect(page.getByText('The cash is correct')).toBeVisible()
      expect(counted + (await press('Alt+z'))).toBeLessThanOrEqual(40)
      await expect(page.getByText('Z report 25 has been printed')).toBeVisible()
    })

    await test.step('a manager approves it, and the remaining cash becomes the next float', async () => {
      await office.getByRole('link', { name: 'Cash drawer', exact: true }).click()
      const closed = office.getByRole('link', { name: /Z 25/ })
      await expect(closed).toContainText('To approve')
      await closed.click()
      await office.getByRole('button', { name: 'Approve' }).click()
      await expect(office.getByText('Approved by')).toBeVisible()
      await expect(closed).not.toContainText('To approve')
      await page.getByRole('link', { name: 'Counter' }).click()
      await press('Alt+h')
      await expect(page.getByText('the amount left from the last shift')).toBeVisible()
      await press('Enter')
      await expect(line).toContainText('Drawer 1')
    })

    await test.step('a cash refund asks for the paused tray, and one Enter completes it', async () => {
      await press('Alt+s')
      await expect(line).toContainText('No drawer')
      await counter.lastSale.getByRole('link').click()
      await press('Alt+v', 'Enter')
      await expect(page.getByText('Nothing has been recorded yet')).toBeVisible()
      await press('Enter')
      await expect(page.getByText(/\d voided/).first()).toBeVisible()
    })

    await test.step('a cash-up with cash, vouchers and the card terminal is printed within 55 key presses', async () => {
      const keys = connectTo(till.endpoints)
      const voucher = keyspace.voucher.encode({
        name: 'Friends',
        uses: 0,
        discount: { kind: 'percentage', basisPoints: 1_000 },
      })
      await keys.txn({ compare: [], success: [put(keyspace.voucher.key('F'), voucher)] })
      keys.close()
      await page.getByRole('link', { name: 'Counter' }).click()
      await counter.openEvent('Night Freight')
      await press('9', 'F1', 'Alt+v', 'F', 'Enter')
      await counter.expectTotal('€129.60')
      await press('F9')
      await page.getByRole('button', { name: /^Charged/ }).click()
      await expect(counter.lastSale).toContainText('€129.60')
      await page.getByRole('link', { name: 'Cash drawer', exact: true }).click()
      await press('Alt+c')
      await expect(page.getByLabel(/Card terminal/)).toBeVisible()
      const cash = column('', '1', '1', '1', '2', '12', '10', '10', '10', '20', '12', '14', '12')
      const counted = await press(...cash, ...column('1', '129.60'))
      await expect(page.getByText('The cash is correct')).toBeVisible()
      expect(counted + (await press('Alt+z'))).toBeLessThanOrEqual(55)
      await expect(page.getByText('Z report 26 has been printed')).toBeVisible()
    })
  },
)

test(
  'a card payment confirmed during the count appears on that shift’s report',
  inSoak,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1 })
    const counter = await openCounter(till)
    const { page, tender } = counter
    const { press } = countKeys(page)
    const toDrawer = () => page.getByRole('link', { name: 'Cash drawer', exact: true }).click()
    await counter.openEvent('Night Freight')
    await press('Alt+s')
    await expect(page.getByLabel('Float')).toBeFocused()
    await press('Enter')
    await expect(page.getByRole('region', { name: 'Cash drawer' })).toContainText('Drawer 1')
    await press('F1', 'F9')
    await expect(tender).toContainText('into the card terminal')

    await toDrawer()
    await page.getByRole('button', { name: /^Count and close/ }).click()
    await expect(page.getByText('Card payment pending')).toBeVisible()
    await page.getByLabel('€50', { exact: true }).fill('3')
    await expect(page.getByRole('link', { name: /^Drawer 1/ }).first()).toContainText('Paused')
    const colleague = await till.openWindow()
    await new SignInPage(colleague).signInAs('manager')
    await colleague.getByRole('link', { name: 'Cash drawer', exact: true }).click()
    await expect(colleague.getByRole('heading', { name: 'Drawer 1' })).toBeVisible()
    await press('Control+Enter')
    await expect(page.getByText('Not all card payments have been resolved. If you compare now')).toBeVisible()
    await press('Escape', 'F6')
    await tender
      .getByRole('button', { name: /charged/i })
      .first()
      .click()
    await expect(counter.lastSale).toContainText('by card')
    await toDrawer()
    await expect(page.getByRole('main')).toContainText('By card€16.00')
  },
)

test(
  'a queried amount can be typed over, and an abandoned action is reported',
  inSoak,
  async ({ startTill }) => {
    const counter = await openCounter(await startTill({ demo: true, nodes: 1 }))
    const { page } = counter
    const { press } = countKeys(page)
    const line = page.getByRole('region', { name: 'Cash drawer' })
    const float = page.getByLabel('Float')
    const correctIt = page.getByRole('button', { name: /^Correct it/ })
    await counter.openEvent('Night Freight')
    await press('Alt+s')
    await expect(float).toBeFocused()
    for (const answer of [['Escape'], []]) {
      await float.fill('15000')
      await press('Enter')
      await expect(correctIt).toBeVisible()
      await press(...answer, ...'180')
      await expect(float).toHaveValue('180')
    }

    await press('F1')
    await expect(line).toContainText('The shift was not started.')
    await press('Alt+s')
    await expect(float).toBeFocused()
    await press('Enter')
    await expect(line).toContainText('Shift started')

    await page.getByRole('link', { name: 'Cash drawer', exact: true }).click()
    await page.getByRole('button', { name: /^Cash out/ }).click()
    await page.getByLabel('Amount').fill('1,000')
    await press('Enter')
    await expect(page.getByText('such as 1000 or 12.50')).toBeVisible()
    await page.getByLabel('Amount').fill('60')
    await page.getByLabel('Reason').fill('Flowers')
    await page.getByLabel(/PIN/).fill('1234')
    await press('Enter')
    await expect(page.getByText('Petty cash: €60.00')).toBeVisible()
    await expect(
      page
        .getByRole('row', { name: /Flowers/ })
        .getByRole('cell')
        .first(),
    ).toHaveText(/^\d+$/)
    await expect(
      page.getByText('A manager can reverse it under Reports → Daily reconciliation.'),
    ).toHaveCount(2)
    await expect(page.getByRole('button', { name: /^Reverse/ })).toHaveCount(0)
  },
)

test(
  'an outstanding card refund shows at cash-up, and causes no discrepancy when it is paid later',
  inSoak,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1 })
    const counter = await openCounter(till)
    const { page } = counter
    const { press } = countKeys(page)
    await counter.openEvent('Night Freight')
    await press('Alt+s')
    await page.getByLabel('Float').fill('150')
    await press('Enter')
    await expect(page.getByRole('region', { name: 'Cash drawer' })).toContainText('Drawer 1')
    await press('F1', 'F9')
    await page.getByRole('button', { name: /^Charged/ }).click()
    await counter.lastSale.getByRole('link').click()
    await press('Alt+v', 'Enter')
    await expect(page.getByText(/\d voided/).first()).toBeVisible()

    await page.getByRole('link', { name: 'Cash drawer', exact: true }).click()
    await expect(page.getByRole('row', { name: /Voided/ })).toContainText('€16.00 still to refund')
    await press('Alt+x')
    await expect(page.getByText('Figures so far.')).toBeVisible()
    await press('Escape')
    await expect(page.getByText('Figures so far.')).toBeHidden()
    await press('Alt+c')
    await expect(page.getByText('entering the count does not pause the shift')).toBeVisible()
    await press('Shift+F9')
    await expect(page.getByText('Entering a figure pauses the shift.')).toBeVisible()
    await expect(page.getByText(/Card refund due: T.*€16.00/)).toBeVisible()
    await page.getByLabel('€50', { exact: true }).fill('3')
    await page.getByLabel('total for the whole day').fill('61')
    await press('Control+Enter')
    await expect(page.getByText('Not all card refunds have been confirmed.')).toBeVisible()
    await page.getByRole('button', { name: /^Yes, compare/ }).click()
    await expect(page.getByText('Expected, whole day')).toBeVisible()
    await press('F2')
    await page.getByLabel('total for the whole day').fill('16')
    await press('Control+Enter')
    await expect(page.getByText('The cash is correct')).toBeVisible()
    await press('F6')
    await expect(page.getByText('not yet refunded').first()).toBeVisible()
    await press('Alt+b', 'Enter')
    await expect(page.getByText('not yet refunded')).toHaveCount(0)
    await page.goBack()
    await expect(page.getByText('The cash is correct')).toBeVisible()
    await press('Alt+z')
    await expect(page.getByText('Not approved yet')).toBeVisible()

    const office = await till.openWindow()
    await new SignInPage(office).signInAs('manager')
    await office.getByRole('link', { name: 'Reports' }).click()
    await office.getByRole('link', { name: 'Daily reconciliation' }).click()
    // In the morning, the page opens on the previous day.
    await office.getByRole('button', { name: /^Next day/ }).waitFor({ timeout: 30_000 })
    await office.keyboard.press('Alt+PageDown')
    await expect(office.getByText('was counted, a net €16.00 was refunded to cards')).toBeVisible({
      timeout: 30_000,
    })
    await expect(office.getByText('more than the orders')).toBeHidden()
    await expect(office.getByText(/Card terminal at T\d+: €61.00, then €16.00/)).toBeVisible()
    const shifts = office.getByRole('table', { name: 'Shifts' })
    await expect(shifts.getByRole('row', { name: /^(Outside a shift|Total)/ })).toHaveCount(2)
  },
)
