import { newId } from '#shared/base/ids'
import type { Order } from '#shared/orders/order'
import { allUnder } from '../../electron/cluster/etcd/all-under'
import { put } from '../../electron/cluster/etcd/txn/index'
import { keyspace } from '../../electron/data/keyspace/index'
import { lostOrder, lostStep } from '../../electron/services/selling/journal/missing-sales'
import { expectAccessible } from '../drivers/accessible'
import { giveGiftCard } from '../drivers/gift-card'
import { scan } from '../drivers/scanner'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'

/**
 * The conflicts that a till would report if it reconnected late: a gift card sale of this order's seat and one other
 * seat, a note on this order, and a settlement.
 */
function lossesBeside(order: Order, slotsFurther: number) {
  const { terminalId, startedAt: at, seller: by } = order
  const [orderId, operationId] = [newId(), newId()]
  const more = order.lines.map(line => ({ ...line, slot: line.slot + slotsFurther }))
  const paid = { paymentId: `${orderId}.0`, status: 'captured', receipt: 'T09-R000001', at } as const
  const sale = lostOrder({
    ...order,
    orderId,
    terminalId: 'T09',
    number: 'T09-000001',
    customerName: 'Quillfeather',
    lines: [...order.lines, ...more],
    payments: [
      { ...paid, method: 'gift', amountMinor: 25_00, reference: 'GIFT-25' },
      { ...paid, method: 'cash', amountMinor: 30_00 },
    ],
  })
  const steps = [{ operationId, action: 'note-set', at, by, terminalId, record: 9_999 }]
  const step = lostStep(
    { ...order, note: 'Comes late', operations: [...order.operations, operationId], steps },
    operationId,
    terminalId,
  )
  const { lost, conflict } = keyspace
  const success = [
    ...[sale, step].map(record => put(lost.key(record.terminalId, record.lostId), lost.encode(record))),
    put(
      conflict.key('one'),
      conflict.encode({
        changeId: 'one',
        at,
        topic: 'settlement',
        name: '7',
        actor: by,
        terminalId,
        locks: ['settlement:'],
      }),
    ),
  ]
  return { compare: [], success }
}

test(
  'the counter explains locks caused by a restore, until an admin resolves the conflicts from a single list',
  inSoak,
  async ({ startTill }) => {
    test.slow()
    const till = await startTill({ demo: true })
    const keys = await giveGiftCard(till)
    const counter = await openCounter(till, 'admin')
    const { page, tender, notice } = counter
    const go = (name: string) => page.getByRole('link', { name, exact: true }).click()
    await counter.openEvent('The Salt Road')
    await counter.goToRow('Stalls centre, row H')
    const [first = 0, second = 0, third = 0] = await counter.freeSeats()
    const choose = async (seat: number) => {
      await counter.clickSeat(String(seat))
      await expect(counter.basket).toContainText(`Row H, seat ${seat}`)
    }
    await choose(first)
    await page.keyboard.press('Enter')
    const number = await counter.orderNumber()
    const kv = (await allUnder(keys, 'order:')).find(({ value }) => value.includes(`"${number}"`))
    const order = (kv && keyspace.order.read(kv)) as Order
    const losses = lossesBeside(order, second - first)
    const strip = page.getByRole('region', { name: 'Missing sales' })

    await test.step('a sale can continue when its gift card is locked partway through', async () => {
      await choose(third)
      await page.keyboard.press('Alt+g')
      await page.getByLabel('Gift card code').fill('GIFT-25')
      await page.keyboard.press('Enter')
      await expect(tender).toContainText('Still to pay')
      await keys.txn(losses)
      keys.close()
      await expect(strip).toContainText('3 changes are missing')
      await page.keyboard.press('Enter')
      await page.keyboard.press('Enter')
      await expect(notice).toContainText('This gift card is locked')
      await tender.getByRole('button', { name: /Remove.*Gift/i }).click()
      await page.keyboard.press('Alt+g')
      await page.getByLabel('Gift card code').fill('gift25')
      await page.keyboard.press('Enter')
      await expect(tender).toContainText('This gift card is locked')
      await page.keyboard.press('Escape')
      await page.keyboard.press('Enter')
      await page.keyboard.press('Enter')
      await counter.orderNumber(number)
    })

    await test.step('the seat, the missing order and the changed order', async () => {
      await counter.goToRow('Stalls centre, row H')
      await counter.clickSeat(String(second))
      await expect(notice).toContainText('Locked for missing sale T09-000001')
      await expect(page.getByRole('button', { name: 'Release for sale' })).toBeHidden()
      const isMissing = page.getByText('Order T09-000001 has been missing since the restore or failover.')
      await scan(page, 'T09-000001')
      await expect(isMissing).toBeVisible()
      await go('Counter')
      await go('Orders')
      await page.getByRole('textbox', { name: 'Find an order' }).fill('quillfeather')
      await expect(isMissing).toBeVisible()
      await page.getByRole('textbox', { name: 'Find an order' }).fill(number)
      await page.keyboard.press('Enter')
      await expect(page.getByText('This order is locked')).toBeVisible()
      await expect(page.getByRole('button', { name: /^Refund/ })).toBeHidden()
    })

    await go('Counter')
    await go('Resolve')
    const entry = (name: string) => page.getByRole('listitem', { name })
    const press = (of: string, name: string) => entry(of).getByRole('button', { name }).click()
    await expect(entry('T09-000001')).toContainText(
      `Another customer now has Row H, seat ${first}.Order ${number}`,
    )
    await expect(page.getByRole('button', { name: 'Recover' })).toHaveCount(1)
    await expect(entry('Settlement 7')).toContainText(order.sellerName)
    await press('T09-000001', 'Discard…')
    await expect(entry('T09-000001')).toContainText('This will unlock 1 seat and gift card GIFT-25.')
    await expectAccessible(page)
    // Pressing Enter answers "No".
    await page.keyboard.press('Enter')
    for (const name of ['T09-000001', 'Settlement 7']) {
      await press(name, 'Discard…')
      await press(name, 'Yes, discard')
      await expect(entry(name)).toBeHidden()
    }
    await expect(page.getByText('Return €30.00 to the customer. Do not enter a refund').first()).toBeVisible()
    await press(number, 'Recover')
    await expect(page.getByText('There are no conflicts to resolve.')).toBeVisible()
    await page.getByText('3 changes resolved').click()
    await go(`Order ${number}`)
    await expect(page.getByText('Comes late')).toBeVisible()
    await expect(page.getByRole('button', { name: /^Refund/ })).toBeVisible()

    await test.step('a discarded sale can still be found, and shows the amount owed', async () => {
      const owed = page.getByText('Return €30.00 to the customer. Do not enter a refund')
      await go('Counter')
      await scan(page, 'T09-000001')
      await expect(page.getByText('Order T09-000001 was discarded after a restore.')).toBeVisible()
      await expect(owed).toBeVisible()
      await go('Counter')
      await go('Orders')
      await page.getByRole('textbox', { name: 'Find an order' }).fill('quillfeather')
      await expect(owed).toBeVisible()
    })
  },
)
