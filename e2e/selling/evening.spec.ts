import { countKeys } from '../drivers/counted-keys'
import { giveGiftCard } from '../drivers/gift-card'
import { setPin } from '../drivers/supervisor'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { ExchangePage } from '../pages/exchange-page'
import { OrdersPage } from '../pages/orders-page'

test(
  'the tasks of a cashier’s evening stay within their key and click budgets',
  inSoak,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1, now: '2026-03-12T09:00:00.000Z' })
    await setPin(till, '4711')
    const cluster = await giveGiftCard(till, 'AFXE-H3WH-ETFK')
    cluster.close()
    const counter = await openCounter(till)
    const { page, basket, lastSale, tender } = counter
    const orders = new OrdersPage(page)
    const hand = countKeys(page)
    const { press, click } = hand
    const toCounter = () => page.getByRole('link', { name: 'Counter' }).click()

    /**
     * `most` is no higher than the number of presses that release 0.1.0 needed. The actual number is printed because
     * docs/internals/measurements.md quotes it.
     */
    const task = (name: string, most: number, work: () => Promise<void>) =>
      test.step(name, async () => {
        const before = hand.pressed
        await work()
        process.stdout.write(`${name}: ${hand.pressed - before} of at most ${most}\n`)
        expect(hand.pressed - before).toBeLessThanOrEqual(most)
      })

    await counter.openEvent('The Salt Road')
    await task('find the club, two adults, a fifty', 12, async () => {
      await press(...'/freig', 'Enter', 'F1', 'F1', ...'50', 'Enter')
      await expect(lastSale).toContainText('€18.00')
    })
    await task('correct the change after the sale', 4, async () => {
      await press('Alt+c', ...'52', 'Enter')
      await expect(lastSale).toContainText('€20.00')
    })
    await task('standing, two adults, exact cash', 3, async () => {
      await press('F1', 'F1', 'Enter')
      await expect(lastSale).toContainText('paid €32')
    })
    await task('undo a wrong sale', 2, async () => {
      await press('Control+z', 'Enter')
      await expect(basket).toContainText(/was undone.*Refund €32.00 cash/)
    })
    await press('F1')
    await task('a card is declined and tried again', 4, async () => {
      await press('F9')
      await expect(tender).toContainText('into the card terminal')
      await press('Alt+n')
      await expect(tender).toContainText('The card was not charged')
      await press('F9')
      await expect(tender).toContainText('into the card terminal')
      await press('Enter')
      await expect(lastSale).toContainText('Last sale, paid')
    })
    await task('a gift card, and the rest in cash', 20, async () => {
      await press('F1', 'F1', 'Alt+g', ...'AFXE-H3WH-ETFK', 'Enter')
      await expect(tender).toContainText('Still to pay€7.00')
      await press('Enter', 'Enter')
      await expect(lastSale).toContainText('paid €32')
    })
    await press('4', 'F1', 'Enter')
    await expect(lastSale).toContainText('paid €64')
    await task('refund one of four with a supervisor’s PIN', 10, async () => {
      await click(lastSale.getByRole('link'))
      await click(page.getByRole('checkbox', { name: /^Select Floor/ }).first())
      await press('Alt+r')
      await expect(page.getByLabel('PIN', { exact: true })).toBeFocused()
      await press(...'4711', 'Enter')
      await expect(orders.acts).toContainText('Give the customer €16.00 from the drawer.')
    })
    await toCounter()
    await task('find the play, two adults and a child, a hundred', 14, async () => {
      await press(...'/salt', 'Enter', 'F1', 'F1', 'F2', ...'100', 'Enter')
      await expect(lastSale).toContainText('€5.00')
    })
    await task('exchange for another date', 12, async () => {
      await click(lastSale.getByRole('link'))
      await press('Alt+x')
      await click(page.getByRole('option', { name: /, The Salt Road,/, selected: false }).first())
      await press('Alt+b', 'Enter')
      await expect(new ExchangePage(counter).done(3)).toBeVisible()
    })
    await press('F1', 'F1', 'F2', 'F2')
    await expect.poll(() => counter.seatsHeld()).toHaveLength(4)
    await task('a family moves to another zone', 2, async () => {
      await press('PageDown', 'Alt+b')
      await expect(basket.getByText(/· Zone B$/)).toHaveCount(4)
    })
    await task('other seats in the same zone', 3, async () => {
      const before = await counter.seatsHeld()
      await press('Alt+b')
      await expect.poll(() => counter.seatsHeld()).not.toEqual(before)
      await expect(basket.getByText(/· Zone B$/)).toHaveCount(4)
    })
    await counter.empty()
    await task('a reservation by telephone, with finding the event', 21, async () => {
      await press(...'/schub', 'Enter', 'F1', 'F1', 'Control+Enter', ...'Zimmermann', 'Enter')
      await expect(lastSale).toContainText('not paid yet')
    })
    await task('pick it up by two letters of the surname, exact cash', 6, async () => {
      await press(...'zi', 'Enter', 'Alt+t', 'Enter')
      await expect(orders.acts).toContainText(/T\d\d-\d{6} paid/)
    })
    await toCounter()
    await task('print tickets again', 4, async () => {
      await click(lastSale.getByRole('link'))
      await press('Alt+p', 'Enter')
      await expect(orders.timeline).toContainText(/reprinted/i)
    })
    await toCounter()
    await task('a wheelchair user and a carer', 4, async () => {
      await press('Alt+w')
      await expect(counter.notice).toContainText('has no wheelchair spaces left')
      await press('Alt+j')
      await expect(basket).toContainText('Wheelchair space')
      await press('F7')
      await expect(basket).toContainText('Companion seat')
      await press('Enter')
      await expect(basket).toContainText('The basket is empty')
    })
    await task('a school of 43 on invoice', 56, async () => {
      await press(...'/goat', 'Enter', 'PageDown', ...'40', 'F2', '3', 'F1')
      await expect.poll(() => counter.seatsHeld()).toHaveLength(43)
      await press('Alt+i')
      await expect(page.getByLabel('Name or company')).toBeInViewport({ ratio: 1 })
      await press(..."St Brigid's NS", 'Tab', ...'Main Street', 'Tab', ...'D02', 'Tab', ...'Dublin', 'Enter')
      await expect(lastSale).toContainText(/Invoice T\d\d-I\d{6}/)
    })
  },
)
