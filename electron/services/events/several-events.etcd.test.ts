import { beforeEach, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { Order } from '#shared/orders/order'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { hallTicket, openHall } from '../../tools/testing/hall'
import { cash, newSale, seats, type TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'

/** The event that is cancelled, and one that is not. */
const { eventId, hall } = smallVenue
const evening = 'evening'
const buyer = 'ana@example.org'
const by = { username: 'ines' }

const venue = venueForEachTest()
let north: TestTerminal
let south: TestTerminal

beforeEach(async () => {
  await openHall(venue.keys, { eventId: evening, rows: 2, blocks: [6] })
  const { voucher, gift } = keyspace
  const half = { kind: 'percentage' as const, basisPoints: 5_000 }
  await venue.keys.txn({
    compare: [],
    success: [
      put(voucher.key('HALF'), voucher.encode({ name: 'Half', discount: half, uses: 0 })),
      put(gift.key('G1'), gift.encode({ balanceMinor: 50_00, issuedMinor: 50_00, currency: 'EUR' })),
    ],
  })
  north = await venue.start('T01')
  south = await venue.start('T02')
})

/** Holds seats 0 and 1 at the cancelled event, and the first `others` seats at the other event. */
const holdBoth = async (others = 1) => {
  const sale = newSale()
  const wanted = [
    ...seats(0, 1),
    ...Array.from({ length: others }, (_, slot) => ({
      pick: 'slot' as const,
      eventId: evening,
      areaId: hallTicket.areaId,
      slot,
      ticketType: hallTicket.ticketType,
      priceType: 'adult',
    })),
  ]
  await north.selling.hold(north.seller, { ...sale, wanted })
  return sale
}

/** Both terminals process the cancellation, and each continues the other's work. */
const cancelled = async () => {
  await north.events.cancel(by, { eventId })
  await south.caughtUp()
  const isDone = async () => {
    await Promise.all([north, south].map(till => till.events.cancellations.look()))
    const kv = await venue.keys.get(keyspace.event.key(eventId))
    return kv && keyspace.event.read(kv).cancellation?.done
  }
  await expect.poll(isDone).toBe(true)
}

const stored = async (orderId: string): Promise<Order> => {
  const kv = await venue.keys.get(keyspace.order.key(orderId))
  const order = kv && keyspace.order.read(kv)
  if (!order || order.status === 'abandoned') throw new Error('no such order')
  return order
}

const keysOf = async (prefix: string) =>
  (await venue.keys.range(prefix, `${prefix}~`)).kvs.map(({ key }) => key)
const balance = async () => {
  const kv = await venue.keys.get(keyspace.gift.key('G1'))
  return kv && keyspace.gift.read(kv).balanceMinor
}

describe('an order for two events, one of which is cancelled', () => {
  it('keeps the other event’s tickets, and shows the refund as due until it is paid', async () => {
    const sale = await holdBoth()
    const totalMinor = 2 * hall.adultMinor + hallTicket.priceMinor
    await north.selling.commit(north.seller, {
      ...sale,
      buyer,
      vouchers: ['HALF'],
      payments: [
        { method: 'gift', amountMinor: 15_00, code: 'G1' },
        { method: 'card', amountMinor: totalMinor / 2 - 15_00 },
      ],
    })
    await cancelled()

    const order = await stored(sale.orderId)
    expect(order).toMatchObject({ status: 'sold', totalMinor: totalMinor / 2 })
    expect(await keysOf('claim:')).toEqual([`claim:${evening}:stalls:000000`])
    // The price of the two tickets after the discount. The gift card is credited immediately; the rest is still due.
    expect(order.refunds).toMatchObject([
      { method: 'gift', amountMinor: 15_00, receipt: expect.any(String), lines: [{}, {}] },
      { method: 'card', amountMinor: 25_00, status: 'due', lines: [] },
    ])
    expect(order.refunds[1]).not.toHaveProperty('receipt')
    expect(await balance()).toBe(50_00)
    expect((await auditKeyspace(venue.keys)).violations).toEqual([])

    const step = { orderId: sale.orderId, operationId: newId() }
    const chief = { username: 'ines', name: 'Ines Calder', approvedBy: 'ines' }
    const paid = await south.selling.paidBack(chief, step)
    expect(paid.refunds[1]).toMatchObject({
      status: 'paid',
      by: 'ines',
      receipt: expect.stringMatching('^T02-R'),
    })
    expect(paid.refunds[1]).toMatchObject({ dueSince: order.refunds[1]?.at })
    await expect(south.selling.paidBack(chief, { ...step, operationId: newId() })).rejects.toMatchObject({
      code: 'ORDER_IS',
    })

    // The other ticket can still be refunded, for no more than it cost.
    const places = [{ eventId: evening, areaId: hallTicket.areaId, slot: 0 }]
    const refund = (amountMinor: number) =>
      south.selling.refund(chief, {
        orderId: sale.orderId,
        operationId: newId(),
        places,
        amountMinor,
        to: { method: 'cash' },
      })
    await expect(refund(15_01)).rejects.toMatchObject({ code: 'REFUND_TOO_HIGH' })
    await refund(15_00)
    expect(await keysOf('claim:')).toEqual([])
  })

  it('becomes a reservation for the other event alone, and is collected at that price', async () => {
    const sale = await holdBoth(2)
    const until = new Date(Date.now() + 60_000).toISOString()
    await north.selling.reserve(north.seller, { ...sale, buyer, vouchers: ['HALF'], until })
    expect(await keysOf('purchase:')).toHaveLength(2)
    await cancelled()

    const order = await stored(sale.orderId)
    expect(order).toMatchObject({ status: 'reserved', totalMinor: hallTicket.priceMinor, refunds: [] })
    expect(order.lines.map(line => line.eventId)).toEqual([evening, evening])
    expect(order.cancelled).toMatchObject([
      { eventId, lines: [{ slot: 0 }, { slot: 1 }], discountMinor: 40_00 },
    ])
    expect(await keysOf('claim:')).toHaveLength(2)
    expect(await keysOf('purchase:')).toEqual([keyspace.purchase.key(buyer, evening, sale.orderId)])

    const collect = (amountMinor: number) =>
      south.selling.collect(south.seller, {
        orderId: sale.orderId,
        operationId: newId(),
        payments: cash(amountMinor),
      })
    await expect(collect(hall.adultMinor)).rejects.toMatchObject({ code: 'PAYMENT_WRONG' })
    expect(await collect(hallTicket.priceMinor)).toMatchObject({ status: 'sold' })
  })

  it('is released along with its invoice, which no longer has to be paid', async () => {
    const sale = await holdBoth(0)
    const to = { name: 'A School', street: 'Lane 1', postalCode: '1010', city: 'Town', country: 'AT' }
    const dueAt = new Date(Date.now() + 86_400_000).toISOString()
    await north.selling.invoice(north.seller, { ...sale, to, dueAt })
    await cancelled()
    expect(await stored(sale.orderId)).toMatchObject({
      status: 'released',
      invoice: { number: 'T01-I000001', cancelled: { by: 'ines' } },
    })
  })

  it('is released if nothing else was reserved', async () => {
    const sale = await holdBoth(0)
    const until = new Date(Date.now() + 60_000).toISOString()
    await north.selling.reserve(north.seller, { ...sale, until })
    await cancelled()
    expect(await stored(sale.orderId)).toMatchObject({ status: 'released' })
  })

  it('waits while a payment outside the drawer is pending, and is then handled normally', async () => {
    const sale = await holdBoth()
    const amountMinor = 2 * hall.adultMinor + hallTicket.priceMinor
    await north.selling.beginPayment(north.seller, { ...sale, payments: [{ method: 'card', amountMinor }] })
    await north.events.cancel(by, { eventId })
    await north.events.cancellations.look()
    expect(await keysOf('claim:')).toHaveLength(3)
    await south.selling.settlePayment(south.seller, {
      orderId: sale.orderId,
      operationId: newId(),
      paymentId: `${sale.orderId}.1`,
      by: 'device',
      outcome: 'charged',
    })
    await north.events.cancellations.look()
    expect(await stored(sale.orderId)).toMatchObject({
      status: 'sold',
      refunds: [{ method: 'card', status: 'due', amountMinor: 2 * hall.adultMinor }],
    })
    expect(await keysOf('claim:')).toHaveLength(1)
  })
})
