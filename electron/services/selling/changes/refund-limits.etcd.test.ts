import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { capturedMinor, keptLines, returnedMinor } from '#shared/orders/order-rules'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { cash, newSale, seats, type TestTerminal } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'
import { venueForEachTest } from '../../../tools/testing/venue-for-each-test'

const { eventId, hall } = smallVenue
const to = { method: 'cash' as const }

const venue = venueForEachTest()

const place = (slot: number) => ({ eventId, areaId: hall.areaId, slot })

async function sold(till: TestTerminal, slots: number[], amountMinor: number, vouchers: string[] = []) {
  const sale = newSale()
  await till.selling.hold(till.seller, { ...sale, wanted: seats(...slots) })
  await till.selling.commit(till.seller, { ...sale, vouchers, payments: cash(amountMinor) })
  return sale.orderId
}

const refund = (till: TestTerminal, orderId: string, slot: number, amountMinor: number) =>
  till.selling.refund(till.seller, { orderId, operationId: newId(), places: [place(slot)], amountMinor, to })

async function exchange(till: TestTerminal, orderId: string, from: number, wanted: ReturnType<typeof seats>) {
  const { basketId, ...sale } = newSale()
  await till.selling.hold(till.seller, { ...sale, basketId, wanted })
  const step = { orderId, operationId: newId(), from: [place(from)], basketId, payments: [], to }
  return till.selling.exchange(till.seller, step)
}

it('never refunds more than the remaining amount paid, whatever the remaining tickets cost', async () => {
  const tenEuros = { name: 'Ten', discount: { kind: 'amount' as const, amountMinor: 10_00 }, uses: 0 }
  await venue.keys.txn({
    compare: [],
    success: [put(keyspace.voucher.key('TEN'), keyspace.voucher.encode(tenEuros))],
  })
  await using till = await venue.start()
  const orderId = await sold(till, [0, 1], 2 * hall.adultMinor - 10_00, ['TEN'])
  await refund(till, orderId, 0, hall.adultMinor - 5_00)
  // Exchange for a child ticket: the whole discount stays with the one remaining ticket.
  const child = seats(2).map(want => ({ ...want, priceType: 'child' }) as typeof want)
  const order = await exchange(till, orderId, 1, child)
  const leftMinor = capturedMinor(order) - returnedMinor(order)

  await expect(refund(till, orderId, 2, leftMinor + 1)).rejects.toMatchObject({
    code: 'REFUND_TOO_HIGH',
    data: { atMostMinor: leftMinor },
  })
  await refund(till, orderId, 2, leftMinor)
})

it('refunds the ticket’s own price, even if the order has returned the same place before', async () => {
  await using till = await venue.start()
  const orderId = await sold(till, [0, 1, 2], 3 * hall.adultMinor)
  await refund(till, orderId, 0, hall.adultMinor)
  await exchange(till, orderId, 1, seats(0))

  await expect(refund(till, orderId, 0, hall.adultMinor + 1)).rejects.toMatchObject({
    code: 'REFUND_TOO_HIGH',
    data: { atMostMinor: hall.adultMinor },
  })
})

it('keeps the price of a ticket that is swapped to a place the order returned earlier', async () => {
  await using till = await venue.start()
  const { basketId, orderId } = newSale()
  const child = seats(0).map(want => ({ ...want, priceType: 'child' }) as typeof want)
  await till.selling.hold(till.seller, { basketId, orderId, wanted: [...seats(1), ...child] })
  const payments = cash(hall.adultMinor + hall.childMinor)
  await till.selling.commit(till.seller, { basketId, orderId, payments })
  await refund(till, orderId, 0, hall.childMinor)
  const other = { orderId: await sold(till, [0], hall.adultMinor), place: place(0) }
  const swap = { orderId, operationId: newId(), place: place(1), with: other }

  const order = await till.selling.swap(till.seller, swap)
  expect(keptLines(order)).toMatchObject([{ slot: 0, priceMinor: hall.adultMinor }])
})
