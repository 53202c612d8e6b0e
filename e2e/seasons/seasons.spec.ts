import { newId } from '#shared/base/ids'
import { countKeys } from '../drivers/counted-keys'
import { scan } from '../drivers/scanner'
import { secondLine } from '../drivers/second-line'
import { expect, test } from '../fixtures'
import { inSoak, journey } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { demoPassword } from '../pages/sign-in-page'

const eventIds = [
  'kestrel-singers',
  'salt-road-1',
  'salt-road-2',
  'ferry',
  'darragh-quintet',
  'harbour-sinfonia',
]
const prices = [{ zone: 'Zone D', priceType: 'adult', priceName: 'Adult', priceMinor: 100_01 }]

test(
  'a cashier sells six dates to two people in at most ten keys, and keeps the change',
  journey,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1 })
    const counter = await openCounter(till)
    const { page, basket, lastSale } = counter
    const { terminal, close } = await secondLine(till, page)
    await terminal.session.signIn({ username: 'aoife', password: demoPassword.manager })
    const wanted = { name: 'Six', currency: 'EUR', eventIds, prices, isOnSale: true }
    await terminal.seasons.set({ operationId: newId(), packageId: 'six', wanted })

    await counter.openEvent('Night Freight')
    const hand = countKeys(page)
    await hand.press('Control+s')
    await expect(page.getByRole('button', { name: /Six/ })).toBeVisible()
    await hand.press('ArrowDown', 'ArrowDown', '2', 'F1', 'Enter')
    await expect(basket.getByRole('combobox')).toBeFocused()
    await page.keyboard.type('200\n')
    await expect(basket.getByRole('alert')).toContainText(
      'Choose the season ticket holder before taking cash',
    )
    await basket.getByRole('combobox').fill('Oona Price')
    await page.keyboard.press('Enter')
    await expect(basket.getByRole('form', { name: 'New customer' })).toBeVisible()
    await basket.getByRole('button', { name: /^Card/ }).click()
    await page.keyboard.press('F9')
    await expect(basket.getByRole('alert')).toContainText('not been applied yet')
    await page.keyboard.press('Escape')
    await basket.getByRole('combobox').fill('Maura Cotter')
    await expect(page.getByRole('option', { name: /Maura Cotter/ }).first()).toBeVisible()
    await page.keyboard.press('F9')
    await expect(basket.getByRole('alert')).toContainText('not been applied yet')
    await hand.press('Enter')
    await counter.expectTotal('€200.02')
    await expect(basket.getByRole('heading', { name: '2 season tickets' })).toBeVisible()
    await expect(basket.getByRole('listitem', { name: /^Six/ })).toHaveText([/€100.01/, /€100.01/])
    await hand.press('Enter')
    const number = await counter.orderNumber()
    process.stdout.write(`a package of six dates for two people: ${hand.pressed} of at most 10\n`)
    expect(hand.pressed).toBeLessThanOrEqual(10)
    expect(await terminal.seasons.subscribers({ packageId: 'six' })).toMatchObject({
      subscribers: [{ name: 'Maura Cotter', state: 'new' }],
      figures: { sold: 2, salesMinor: 200_02 },
    })
    const ids = { basketId: newId(), orderId: newId() }
    await terminal.seasons.hold({
      ...ids,
      packageId: 'six',
      eventIds,
      priceTypes: ['adult'],
      isOnCard: false,
    })
    await terminal.selling.reserve({
      ...ids,
      buyer: 'maura',
      until: new Date(Date.now() + 600_000).toISOString(),
    })
    await close()

    // The counter is back on the performance that the cashier chose.
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Night Freight')
    await hand.press('F1', ...'50', 'Control+d', ...'20', 'Control+d')
    await expect(basket).toContainText(/Donation.*The change from €20.00.*€4.00/)
    await hand.press('F1')
    await expect(basket).toContainText('This no longer matches the change from €20.00')
    await hand.press('Shift+F1', ...'20', 'Control+d')
    await expect(basket).toContainText('20 leaves no change')
    await hand.press('Escape')
    await counter.expectTotal('€20.00')
    await hand.press('Enter')
    await counter.orderNumber(number)
    await expect(lastSale).toContainText('paid €20')

    await hand.press('Control+d')
    await page.getByRole('textbox', { name: /Donation/ }).fill('99,999')
    await hand.press('Alt+A')
    await expect(basket.getByRole('alert')).toContainText('not been applied yet')
    await hand.press('Enter')
    await expect(page.getByText('Is the donation really €99,999.00?')).toBeVisible()
    await hand.press('Escape')
    await expect(page.getByRole('textbox', { name: /Donation/ })).toBeFocused()
    await hand.press('Escape')

    await hand.press('F1', ...'20', 'Control+d', 'Control+ArrowDown', ...'Una', 'Enter')
    await hand.press('Control+ArrowUp')
    await expect(basket.getByRole('button', { name: /Una/ })).toContainText('; Donation')
    await hand.press('Escape')

    await hand.press('F1', ...'20', 'Enter')
    await expect(lastSale).toContainText('€4.00')
    await hand.press('Control+d')
    await expect(page.getByRole('textbox', { name: /Donation/ })).toHaveValue('4.00')
    await hand.press('Escape')

    await hand.press(...'25', 'Control+d')
    await counter.expectTotal('€25.00')
    await hand.press('Enter')
    await expect(lastSale).toContainText('€25')

    await hand.press('Control+s')
    await page.getByRole('button', { name: /Pick Three/ }).click()
    await hand.press('Alt+1', 'Alt+2', 'Alt+4', 'Alt+5')
    await expect(page.getByText('3 of 3 selected')).toBeVisible()
    await hand.press('Escape')

    await hand.press('Control+s')
    await page.getByRole('button', { name: /Six/ }).click()
    await hand.press('F1', 'Enter')
    await basket.getByRole('combobox').fill('Maura Cotter')
    await expect(page.getByRole('option', { name: /Maura Cotter/ }).first()).toBeVisible()
    await hand.press('Enter')
    await expect(basket).toContainText('Maura Cotter already has a reservation for this package')
    await hand.press('Escape')

    // A removed season ticket does not come back as single tickets.
    await hand.press('Control+s')
    await expect(page.getByRole('button', { name: /Six/ })).toBeVisible()
    await hand.press('ArrowDown', 'ArrowDown', '1', '2', 'F1')
    await expect(page.getByText('You can add up to 10 people at a time.')).toBeVisible()
    await hand.press(...'1T', 'F1', 'Enter')
    await expect(page.getByRole('complementary', { name: 'People' })).toContainText('Balcony, Row T, seat 1')
    await hand.press('Enter')
    await expect(basket.getByRole('combobox')).toBeFocused()
    await hand.press('Escape', 'Escape')
    await expect(counter.notice).toContainText('choose the season tickets again')
    await expect(page.getByRole('button', { name: /Add 6 again/ })).toBeHidden()

    await scan(page, number)
    await page
      .getByRole('button', { name: /^All dates/ })
      .first()
      .click()
    await expect(page.getByRole('checkbox', { checked: true })).toHaveCount(6)
    await hand.press('Alt+x')
    await expect(page.getByText('seats are changed one date at a time')).toBeVisible()
  },
)

test(
  'a manager creates next season’s package and runs renewals, and a cashier finds a renewal by name and takes payment',
  inSoak,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1 })
    const { page } = await openCounter(till, 'manager')
    const { terminal, close } = await secondLine(till, page)
    await terminal.session.signIn({ username: 'aoife', password: demoPassword.manager })
    const [old, next] = [eventIds.slice(0, 2), ['Ferry', 'Darragh']]
    const wanted = { name: 'Old', currency: 'EUR', eventIds: old, prices, isOnSale: true }
    await terminal.seasons.set({ operationId: newId(), packageId: 'old', wanted })
    const sale = { basketId: newId(), orderId: newId() }
    const request = { packageId: 'old', eventIds: old, priceTypes: ['adult'], isOnCard: true }
    const { totalMinor: amountMinor } = await terminal.seasons.hold({ ...sale, ...request })
    const payments = [{ method: 'cash' as const, amountMinor, tenderedMinor: amountMinor }]
    await terminal.selling.commit({ ...sale, buyer: 'maura', payments })
    await close()

    await page.getByRole('link', { name: 'Manage' }).click()
    await page.getByRole('link', { name: 'Packages' }).click()
    await page.getByRole('button', { name: 'New package' }).click()
    await page.getByLabel('Name', { exact: true }).fill('Next')
    await page.getByLabel('Last season’s package').selectOption({ label: 'Old' })
    for (const name of next) await page.getByRole('checkbox', { name }).check()
    await page.getByLabel('Zone D, Adult').fill('3o')
    await page.getByRole('button', { name: 'Save' }).click()
    await expect(page.getByText('Enter an amount above zero, such as 1200')).toBeVisible()
    await page.getByLabel('Zone D, Adult').fill('30')
    await page.getByRole('button', { name: 'Save' }).click()
    await expect(page.getByText('This will reserve 1 season ticket for 1 subscriber.')).toBeVisible()
    await page.getByLabel('Deadline').fill(`1 March ${new Date().getFullYear() + 3}`)
    await page.getByRole('button', { name: 'Reserve the seats' }).click()
    await expect(page.getByText(/Enter an earlier deadline/)).toBeVisible()
    await page.getByLabel('Deadline').fill('tomorrow')
    await page.getByRole('button', { name: 'Reserve the seats' }).click()
    await page.getByRole('button', { name: 'Reserve and email' }).click()
    await expect(page.getByText('1 season ticket reserved for 1 subscriber.')).toBeVisible()
    await expect(page.getByText(/This will reserve/)).toBeHidden()
    const subscribers = page.getByRole('table', { name: 'Subscribers' })
    await expect(subscribers).toContainText(/Cotter, Maura.*Not paid yet/)

    const links = page.getByRole('region', { name: 'Payment links' })
    await links.getByRole('button', { name: 'Email payment links' }).click()
    await links.getByRole('button', { name: 'Send links' }).click()
    await expect(links).toContainText('Links sent: 1 of 1.')
    await expect(links.getByRole('button', { name: 'Email payment links' })).toBeDisabled()

    await subscribers.getByRole('link', { name: 'Cotter, Maura' }).click()
    await expect(page.getByRole('button', { name: /^Take payment/ })).toBeVisible()
    for (const key of ['Alt+p', '1', 'Enter']) await page.keyboard.press(key)
    await expect(page.getByText(/Change the price: Row .*· Adult/)).toBeVisible()
    await page.keyboard.press('Escape')
    await page.getByRole('button', { name: /^Take payment/ }).click()
    await expect(page.getByRole('button', { name: /^Exact cash/ }).first()).toBeVisible()
    for (const key of ['Control+d', 'Escape', 'Control+d']) await page.keyboard.press(key)
    await page.getByRole('textbox', { name: /Donation/ }).fill('5000')
    for (const key of ['Enter', 'Escape']) await page.keyboard.press(key)
    await expect(page.getByRole('textbox', { name: /Donation/ })).toBeFocused()
    await page.keyboard.type('5')
    await expect(page.getByRole('button', { name: /^Exact cash/ })).toContainText('€35.00')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('button', { name: /Donation: €5.00/ })).toBeVisible()
    const donationAfter = async (keys: string[], sum: string) => {
      await page.getByRole('textbox', { name: /Cash received/ }).click()
      for (const key of keys) await page.keyboard.press(key)
      await expect(page.getByRole('button', { name: `Donation: ${sum}` })).toBeVisible()
    }
    await donationAfter(['Control+d', '7', 'Enter'], '€7.00')
    await donationAfter([...'90', 'Control+d'], '€60.00')
    // Entering a cash amount that leaves no change cancels the donation of the change, and restores the donation that the
    // customer specified.
    await donationAfter([...'35', 'Control+d', 'Enter'], '€7.00')
    await donationAfter([...'90', 'Control+d', ...'40', 'Control+d'], '€10.00')
    await scan(page, 'RAFFLE-50')
    await expect(page.getByText(/Gift card.*50/).first()).toBeVisible()
    await expect(page.getByRole('textbox', { name: /Gift card code/ })).toBeHidden()
    await page.keyboard.press('Enter')
    await expect(page.getByText(/€40.00 (by|with|from a|on a) gift card/i).first()).toBeVisible()
    await expect(page.getByRole('button', { name: /^Refund/ })).toBeVisible()
    await page.goBack()
    await expect(subscribers).toContainText(/Cotter, Maura.*Renewed/)
  },
)
