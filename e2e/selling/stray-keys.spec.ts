import type { Page } from '@playwright/test'
import { giveGiftCard } from '../drivers/gift-card'
import { pressTwice, typeInOneGo } from '../drivers/hand-speed'
import { watchBooks } from '../drivers/watched-books'
import { expect, test } from '../fixtures'
import { inSoak, journey } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { OrdersPage } from '../pages/orders-page'

const standing = 'Night Freight' // adult €16

async function press({ keyboard }: Page, ...keys: string[]) {
  for (const key of keys) await keyboard.press(key)
}

test(
  'a surname and Enter find a customer, and never sell, void or move a drawer',
  journey,
  async ({ startTill }) => {
    // Uses its own venue, because other tests' sales would change the best seat, and some row names exist in two
    // sections.
    const till = await startTill({ demo: true, nodes: 1 })
    const counter = await openCounter(till, 'manager')
    const { page } = counter
    const search = page.getByRole('dialog', { name: 'Search' })
    const go = (path: string) => page.evaluate(hash => location.assign(hash), path)
    await counter.openEvent('The Salt Road')
    await press(page, 'F1', 'Enter')
    const number = await counter.orderNumber()
    const order = (await counter.lastSale.getByRole('link').getAttribute('href')) ?? ''
    const atCounter = new URL(page.url()).hash
    await press(page, 'F1')
    await expect.poll(() => counter.seatsHeld()).toHaveLength(1)
    using books = await watchBooks(till)

    for (const [path, heading, names] of [
      [atCounter, 'The Salt Road', ['burke', 'Walsh', "O'Brien", 'Best']],
      [order, number, ['vaughan']],
      ['#/drawer', /Drawer/, ['smith']],
    ] as const)
      for (const name of names) {
        await go(path)
        await expect(page.getByRole('heading', { level: 1, name: heading })).toBeVisible()
        await page.keyboard.type(name)
        await expect(search.getByRole('combobox')).toHaveValue(name)
        await expect(search).not.toContainText('Searching…')
        await press(page, 'Enter')
        // The search may close at any moment, and an Escape that arrived afterwards would empty the basket.
        await search.getByRole('combobox').evaluateAll(([field]) => {
          field?.dispatchEvent(
            new KeyboardEvent('keydown', { key: 'Escape', bubbles: true, cancelable: true }),
          )
        })
        await expect(search).toBeHidden()
      }
    await go(atCounter)
    await expect.poll(() => counter.seatsHeld()).toHaveLength(1)
    expect(await books.areUnchanged()).toBe(true)

    await test.step('a seat can be typed, and an unavailable shortcut explains why', async () => {
      const [seat = ''] = await counter.seatsHeld()
      await counter.empty()
      await press(page, 'Escape', 'Alt+v')
      await expect(counter.notice).toContainText('Add a ticket to the basket first.')
      await page.keyboard.type(seat.replace(/^Row (\w+), seat/, '$1'), { delay: 60 })
      await press(page, 'Enter')
      await expect.poll(() => counter.seatsHeld()).toEqual([seat])
      await page.keyboard.type(seat.replace(/^Row (\w+), seat/, '$1'), { delay: 60 })
      await expect(search).toContainText('Unavailable:')
      await press(page, 'Enter')
      await expect(counter.notice).toContainText('No seats were added.')
      await press(page, 'Shift', 'Enter')
      await expect(counter.notice).toContainText(/pressed it by accident.*No seats were added/)
      await counter.empty()
      await press(page, ...'tansey', 'Enter')
      await expect(page.getByRole('main')).toContainText('Mr Tansey')
    })
  },
)

test('digits followed immediately by letters go to the search, and are not treated as cash', async ({
  counter,
}) => {
  const { page, tender } = counter
  const search = page.getByRole('dialog', { name: 'Search' })
  await counter.openEvent('The Salt Road')
  await press(page, 'F1')
  await counter.expectTotal('€38.00')
  await typeInOneGo(page, '30 dec')
  await expect(search.getByRole('combobox')).toHaveValue('30 dec')
  await press(page, 'Escape')
  await expect(tender).toContainText('Exact cash€38.00')
  await press(page, 'F10')
  await expect(tender.getByRole('textbox')).toBeFocused()
  await typeInOneGo(page, '12F')
  await expect(search).toContainText(/row F, (seat )?12/i)
  await press(page, 'Escape')
  await expect(tender.getByRole('textbox')).toHaveValue('')
  await counter.empty()
})

test('the parts of a split payment survive a voucher and a reload, and are returned by their original methods', async ({
  till,
}) => {
  ;(await giveGiftCard(till)).close()
  const counter = await openCounter(till, 'manager')
  const { page, tender } = counter
  await counter.openEvent(standing)
  await press(page, '4', 'F1', 'Alt+g')
  await page.getByLabel('Gift card code').fill('GIFT-25')
  await press(page, 'Enter')
  await expect(tender).toContainText('Still to pay€39.00')
  await press(page, 'Alt+v')
  await page.getByLabel('Voucher or discount code').fill('WEIGH10')
  await press(page, 'Enter')
  await expect(tender).toContainText('Still to pay€32.60')
  await page.reload()
  await expect(tender).toContainText('Still to pay€32.60')

  // Digits typed after the last part of the payment give the value of the banknote. They are cleared when the sale ends.
  await press(page, 'Enter', '5', '0', 'Enter')
  await expect(counter.lastSale).toContainText('€17.40')
  await press(page, 'F1', 'F1')
  await counter.expectTotal('€32.00')
  await counter.empty()

  const orders = new OrdersPage(page)
  await counter.lastSale.getByRole('link').click()
  await orders.choose(/^Refund/)
  await orders.act(/^All 4/).click()
  await orders.act(/^Refund €57.60 by original method/).click()
  await expect(orders.acts).toContainText(
    'Give the customer €32.60 from the drawer.€25.00 refunded by gift card.',
  )
})

test(
  'the customer is chosen before the tickets, F9 pays her reservation by card, and unusual amounts prompt for confirmation',
  inSoak,
  async ({ startTill }) => {
    const counter = await openCounter(await startTill({ demo: true, nodes: 1 }))
    const { page, basket, tender } = counter
    await counter.openEvent(standing)
    await press(page, 'Alt+u', ...'brid.ahern@', 'Enter')
    await expect(basket).toContainText('Uses the hearing loop')
    await press(page, '2', '0', 'F2', '2', 'F1')
    await counter.expectTotal('€192.00')
    await press(page, 'Control+Enter', 'Enter')
    await expect(counter.lastSale).toContainText('not paid yet')
    await counter.lastSale.getByRole('link').click()
    await expect(page.getByRole('link', { name: 'Bríd Ahern' })).toBeVisible()
    await press(page, 'Alt+t', 'F9')
    await expect(tender).toContainText('Key €192.00 into the card terminal')
    await press(page, 'Enter')
    await expect(counter.lastSale).toContainText('Last sale, paid')

    await press(page, 'F1', ...'999999', 'Enter', 'Enter')
    await expect(tender).toContainText('The change would be €999,983.00.')
    await counter.expectTotal('€16.00')
    await press(page, 'Escape', 'Escape', 'Alt+s')
    await page.getByLabel('Float').fill('20')
    await press(page, 'Enter', 'Enter')
    await expect(basket).toContainText('Is there really €20.00 in the drawer?')
    await press(page, 'Alt+y')
    await expect(page.getByRole('region', { name: 'Cash drawer' })).toContainText('Drawer 1')
    await counter.empty()

    await page.getByRole('link', { name: 'Cash drawer', exact: true }).click()
    await page.getByRole('button', { name: /^Cash out/ }).click()
    await page.getByLabel('Amount').fill('45')
    await page.getByLabel('Reason').fill('milk')
    await press(page, 'Enter')
    await expect(page.getByText('This is more than the recorded balance of the drawer.')).toBeVisible()
    await press(page, 'Enter', 'Alt+y')
    await expect(page.getByRole('row', { name: /milk/ })).toContainText('€45.00')
    await press(page, 'Alt+z')
    await expect(page.getByRole('row', { name: /milk/ })).toHaveCount(2)
  },
)

test('an extra Enter, or an Enter in a dialog, takes no money', inSoak, async ({ startTill }) => {
  const counter = await openCounter(await startTill({ demo: true, nodes: 1 }))
  const { page, tender, lastSale } = counter
  await counter.openEvent(standing)
  await press(page, 'F1', 'Alt+v')
  await page.getByLabel('Voucher or discount code').fill('WEIGH10')
  await pressTwice(page, 'Enter')
  await expect(counter.notice).toContainText('in case you pressed it by accident')
  await counter.expectTotal('€14.40')

  await press(page, 'Alt+q')
  const dialog = page.getByRole('dialog', { name: 'Switch cashier' })
  await expect(dialog.getByRole('button', { name: /^Close/ })).toBeFocused()
  await press(page, 'Enter')
  await expect(dialog).toBeHidden()
  await counter.expectTotal('€14.40')

  await press(page, 'F10', '5', 'Enter', 'F9')
  await expect(tender).toContainText('Card terminal')
  await pressTwice(page, 'Enter')
  await expect(tender).toContainText('Key €9.40 into the card terminal')
  // Pressing Enter for the next customer does not confirm this card payment either.
  await press(page, 'F1', '5', '0', 'Enter', 'Alt+n')
  await expect(tender).toContainText('The card was not charged')
  // These keys do not take a cash payment either. Nor does pressing Enter after a shortcut that is unavailable here.
  for (const keys of [['2', 'F1', '5', '0'], ['Control+Enter']]) {
    await press(page, ...keys)
    await expect(tender).toContainText('Finish this payment first.')
    await press(page, 'Enter')
    await expect(tender).toContainText('in case you pressed it by accident')
  }
  await expect(lastSale).toBeHidden()
})

test(
  'the second click of a double click does not press a button that the first click revealed',
  inSoak,
  async ({ startTill }) => {
    const counter = await openCounter(await startTill({ demo: true, nodes: 1 }))
    const { page, tender, lastSale } = counter
    await counter.openEvent(standing)
    // Double-clicking the same button still counts as two presses.
    await page
      .getByRole('button', { name: /^Adult/ })
      .last()
      .dblclick({ delay: 50 })
    await counter.expectTotal('€32.00')
    // In a split payment, the second click would pay the remainder in cash. Digits go to the amount field, no matter
    // which element has the focus after the click.
    await press(page, 'F10')
    await expect(tender.getByRole('textbox')).toBeFocused()
    await press(page, '5')
    await tender.getByRole('button', { name: /^Cash/ }).dblclick({ delay: 50 })
    await press(page, '7', 'Enter')
    await expect(tender).toContainText('Still to pay€20.00')
    await press(page, 'Escape', 'Escape', 'Escape')
    await tender.getByRole('button', { name: /^Card/ }).click()
    await tender.getByRole('button', { name: /^Charged/ }).hover()
    await page.mouse.down({ clickCount: 2 })
    await page.mouse.up({ clickCount: 2 })
    await press(page, 'Alt+n')
    await expect(tender).toContainText('The card was not charged')
    await expect(lastSale).toBeHidden()
  },
)

test('an open form does not swallow digits or prompts', inSoak, async ({ startTill }) => {
  const counter = await openCounter(await startTill({ demo: true, nodes: 1 }))
  const { page, tender, notice } = counter
  await counter.openEvent(standing)
  await press(page, 'F1', 'Enter')
  await counter.orderNumber()
  await press(page, 'Alt+c')
  await expect(page.getByRole('form').getByRole('textbox')).toBeFocused()
  await press(page, '3', 'F1')
  await counter.expectTotal('€48.00')
  await press(page, '1', '0', '0', 'F1', 'Alt+a')
  await expect(notice).toContainText('100 × Adult?')
  await expect(notice).toContainText('Answer this question first.')

  await counter.empty()
  await press(page, 'Escape', 'Control+ArrowUp', 'F1')
  await expect(tender.getByRole('button', { name: /^Exact cash/ })).toBeVisible()
})

test('input and selections from one action never carry over to the next', inSoak, async ({ startTill }) => {
  const counter = await openCounter(await startTill({ demo: true, nodes: 1 }), 'manager')
  const { page, tender, notice, lastSale } = counter
  const { acts } = new OrdersPage(page)
  const search = page.getByRole('dialog', { name: 'Search' })
  await counter.openEvent('The Salt Road') // zone A: adult €38; zone D: adult €18, child €9

  await test.step('digits typed with an empty basket never become a cash amount', async () => {
    await press(page, 'F1')
    await expect.poll(() => counter.seatsHeld()).toHaveLength(1)
    const [seat = ''] = await counter.seatsHeld()
    await counter.empty()
    await notice.getByRole('button').last().click()
    await expect(notice).toBeHidden()
    await press(page, '5', '0', 'Enter')
    await expect(notice).toContainText('The basket is empty, so that amount was ignored.')
    await press(page, '5', '0')
    // Without a pause, the digits would go to the search.
    await page.waitForTimeout(1_100)
    await page.keyboard.type(seat.replace(/^Row (\w+), seat/, '$1'), { delay: 150 })
    await press(page, 'Enter')
    await expect(tender).toContainText('Exact cash€38.00')
  })

  await test.step('a cleared amount stays cleared, even after a declined card', async () => {
    await press(page, 'F9')
    await expect(tender).toContainText('into the card terminal')
    await press(page, 'Alt+n')
    await page.keyboard.type('10000', { delay: 150 })
    await press(page, 'Enter')
    await expect(tender).toContainText('The change would be')
    await press(page, 'Escape', '4', '0', 'Enter')
    await expect(lastSale).toContainText('€2.00')
    const number = await counter.orderNumber()
    await press(page, 'Control+z', 'Enter')
    await expect(counter.basket).toContainText('was undone')
    await page.keyboard.type(number, { delay: 150 })
    await expect(search).toContainText('€38.00 · Void')
    await press(page, 'Escape')
  })

  await test.step('a sale keeps its zone while the cashier looks at another screen', async () => {
    await press(page, 'PageDown', 'PageDown', 'PageDown', '3', 'F1')
    await counter.expectTotal('€54.00')
    await page.getByRole('link', { name: 'Orders', exact: true }).click()
    await page.getByRole('link', { name: 'Counter', exact: true }).click()
    await counter.expectTotal('€54.00')
    await press(page, 'F1')
    await counter.expectTotal('€72.00')
  })

  await test.step('ticked tickets are cleared after each step, and a partial collection shows its cost', async () => {
    await press(page, 'Control+Enter', ...'Quigley', 'Enter')
    await expect(lastSale).toContainText('not paid yet')
    await lastSale.getByRole('link').click()
    await expect(acts).toContainText('Take a deposit')
    await press(page, '4', 'Alt+p', 'F2', 'Enter')
    await expect(acts).toContainText('The reservation now costs €63.00')
    await expect(page.getByRole('checkbox', { checked: true })).toHaveCount(0)
    await press(page, 'Alt+a')
    await acts.getByRole('textbox').first().fill('50')
    await press(page, 'Enter')
    await acts.getByRole('button', { name: /^Exact cash/ }).click()
    await expect(acts).toContainText('€50.00 deposit taken')
    const orders = new OrdersPage(page)
    await expect(await orders.action('Remove tickets')).toBeEnabled()
    await expect(orders.menu).not.toContainText('Extend')
    await orders.closeMenu()
    await press(page, '1', '2', 'Alt+h')
    await expect(acts).toContainText('The deposit is more than the cost of either part of the order.')
    await press(page, '3')
    await expect(acts).toContainText('€4.00')
    await press(page, 'Escape', 'Alt+a')
    await acts.getByRole('textbox').first().fill('10')
    await press(page, 'Enter')
    await acts.getByRole('button', { name: /^Exact cash/ }).click()
    await expect(acts).toContainText('€10.00 deposit taken')
    await expect(await orders.action(/^Collect some now/)).toBeDisabled()
    await orders.closeMenu()
    await press(page, '1', 'Alt+h')
    await expect(acts.getByRole('alert')).toContainText('The deposit is too large to split the order.')
  })
})
