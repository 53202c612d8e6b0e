import { setTimeout as pause } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { seatOn, sellSeats, startPrintingTill, until } from '../../tools/testing/printing-till'
import { newSale, seats } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { currentForMs, latestOf } from './latest-order'

const { eventId, hall } = smallVenue
const place = (slot: number) => ({ eventId, areaId: hall.areaId, slot })

it('a delayed job omits tickets that were undone or exchanged while it waited', async () => {
  await using till = await startPrintingTill({ printsReceipt: true })
  const { page, printer } = till
  await printer.become('out-of-paper')
  const exchanged = await sellSeats(page, 0, 1)
  const undone = await sellSeats(page, 2, 3)
  await page.orders.void({ orderId: undone.order.orderId, operationId: newId() })
  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: seats(4) })
  await page.orders.exchange({
    orderId: exchanged.order.orderId,
    operationId: newId(),
    from: [place(1)],
    basketId: sale.basketId,
    payments: [],
    to: { method: 'cash' },
  })
  await until(page, ({ jobs }) => jobs.length === 4)
  await pause(currentForMs)
  await printer.become('well')
  await until(page, ({ jobs }) => jobs.every(({ state }) => state === 'printed'))
  expect(printer.sheets.flatMap(sheet => seatOn(sheet) ?? [])).toEqual(['A 1', 'A 5'])
  // Each receipt still shows its own step.
  const receipts = printer.sheets.filter(sheet => !seatOn(sheet)).map(({ lines }) => lines.join('\n'))
  expect(receipts.map(text => text.includes('Refunded'))).toEqual([false, false, true])
})

it('an order that becomes unreadable keeps its last known state, and is not waited for again', async () => {
  await using till = await startPrintingTill()
  const { order } = await sellSeats(till.page, 0)
  const failures: unknown[] = []
  const latest = latestOf(
    order,
    () => Promise.reject(new Error('no quorum')),
    error => failures.push(error),
  )
  for (const _ of ['first', 'second']) {
    await pause(currentForMs + 50)
    expect(await latest()).toBe(order)
  }
  expect(failures).toHaveLength(1)
})
