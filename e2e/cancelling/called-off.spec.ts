import { countKeys } from '../drivers/counted-keys'
import { savedFile } from '../drivers/saved-file'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { inDays, ManagePage } from '../pages/manage-page'
import { OrdersPage } from '../pages/orders-page'
import { SignInPage } from '../pages/sign-in-page'

const name = 'Storm Songs'

test(
  'a performance is postponed, then cancelled within twenty key presses, and a cashier serves its customers without a PIN',
  inSoak,
  async ({ till }) => {
    const office = await till.openWindow()
    await new SignInPage(office).signInAs('manager')
    const manage = new ManagePage(office)
    const putOnSale = async (days: number) => {
      await manage.fillNewEvent({ name, start: inDays(days, '19:30'), adult: '18', child: '9' })
      await manage.putOnSale()
      await expect(office.getByRole('heading', { level: 1, name })).toBeVisible()
      return office.url().split('/').at(-1)
    }
    const eventId = await putOnSale(200)
    const counter = await openCounter(till)
    const { page } = counter
    const { acts } = new OrdersPage(page)
    const { press } = countKeys(page)
    await page.evaluate(`location.hash = '/counter/${eventId}'`)
    await expect(page.getByRole('heading', { level: 1, name })).toBeVisible()
    await expect(page.getByRole('main')).toContainText('€9.00')
    const numbers: string[] = []
    for (const isByCard of [false, false, false, true]) {
      await press('F1')
      await counter.expectTotal('€18.00')
      if (isByCard) await press('F9')
      if (isByCard) await expect(counter.tender).toContainText('into the card terminal')
      await press('Enter')
      await expect.poll(() => counter.orderNumber()).not.toBe(numbers.at(-1))
      numbers.push(await counter.orderNumber())
    }
    await putOnSale(210)

    const goTo = (on: typeof page, topic = '') => on.evaluate(`location.hash = '/tonight/${eventId}${topic}'`)
    const serve = async (guest: number) => {
      await goTo(page, '/cancel')
      await page.getByLabel('Name, seat or number').fill(numbers[guest] ?? '')
      await press('Enter')
      await expect(page.getByRole('heading', { level: 1 })).toHaveText(numbers[guest] ?? '')
    }
    const main = office.getByRole('main')

    await test.step('postponed: a customer who cannot attend gets a cash refund', async () => {
      await goTo(office, '/cancel')
      await expect(main).toContainText('Total if all refunded€72.00')
      await office.keyboard.press('Alt+v')
      await expect(office.getByLabel('New date and time')).toBeFocused()
      await office.keyboard.type(inDays(205, '19:30'))
      await office.keyboard.press('Enter')
      await office.keyboard.press('Alt+y')
      await expect(main).toContainText('Moved from')
      await serve(0)
      await press('Alt+l', 'Enter')
      await expect(acts).toContainText('Pay refund: €18.00 in cash')
      await press('Alt+b')
      await expect(acts).toContainText('Give the customer €18.00 from the drawer.')
    })

    await test.step('cancelled from Front of house, with both lists', async () => {
      const keys = countKeys(office)
      await goTo(office)
      await keys.click(office.getByRole('link', { name: /Cancel or postpone/ }))
      await expect(main).toContainText('Total if all refunded€54.00')
      await keys.press('Alt+x', 'Enter')
      await expect(main).toContainText('3 tickets become invalid, and €54.00 must be refunded')
      await keys.press('Alt+y')
      await expect(main).toContainText('The tickets are no longer valid.')
      await expect(main).toContainText('Cash needed€36.00')
      await keys.press('Alt+t')
      await expect(main).toContainText('3 orders with no telephone number or email address')
      await keys.press('Alt+k')
      await expect(main).toContainText('Tick all')
      const { bytes } = await savedFile(office, () => keys.press('Alt+s'))
      expect(bytes.toString().trim().split('\r\n').slice(1)).toEqual([
        expect.stringContaining(`${numbers[3]},,,,18.00,EUR,Card,`),
      ])
      expect(keys.pressed).toBeLessThanOrEqual(20)
    })

    await test.step('a gift card, another date and a bank refund', async () => {
      await serve(1)
      await press('Alt+g')
      await expect(acts).toContainText('The customer gets a new gift card instead of money.')
      await expect(acts.getByRole('button', { name: /^Issue a gift card for €18.00/ })).toBeFocused()
      await press('Enter')
      await expect(acts).toContainText('€18.00 refunded to a new gift card')
      await serve(2)
      await press('Alt+o')
      await expect(acts).toContainText('The same seats')
      await press('9', '9', 'Enter')
      await expect(acts).toContainText('No performance on that day has seats available.')
      await press('Backspace', 'Backspace', 'Enter')
      await expect(acts).toContainText('The tickets have been exchanged.')
      await press('Escape')
      await page.getByRole('button', { name: /^Everyone/ }).focus()
      await press('z', 'z')
      await expect(page.getByLabel('Name, seat or number')).toHaveValue('zz')
      await page.getByLabel('Name, seat or number').fill('-0')
      await press('Enter')
      await expect(page.getByRole('main')).toContainText('4 orders match')
      await press('ArrowDown')
      await expect(page.getByRole('table').getByRole('link').nth(1)).toBeFocused()
      await serve(3)
      await press('Alt+k')
      await expect(acts.getByRole('button', { name: 'Refund €18.00 in cash' })).toBeVisible()
      await press('Escape')
      await press('Alt+b')
      await expect(acts).toContainText('Refund €18.00 on the card terminal first.')
      await office.getByLabel('Tick all').press('Space')
      await countKeys(office).press('Tab', ...'R7', 'Enter')
      await expect(main).toContainText('Has the bank paid out €18.00')
      await office.keyboard.press('Alt+y')
      await expect(main).toContainText('Refunds due€0.00')
    })
    await Promise.all([office.close(), page.close()])
  },
)
