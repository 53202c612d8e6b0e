import { beforeEach, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { isRefusal } from '#shared/contract/refusals'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { systemClock } from '../../platform/clock'
import { cash, newSale, seats, type TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'

const { eventId, hall } = smallVenue
const hourMs = 3_600_000
const oneSeat = cash(hall.adultMinor)

const venue = venueForEachTest()
let north: TestTerminal
let south: TestTerminal

beforeEach(async () => {
  north = await venue.start('T01')
  south = await venue.start('T02')
})

const held = async (till: TestTerminal, ...slots: number[]) => {
  const sale = newSale()
  await till.selling.hold(till.seller, { ...sale, wanted: seats(...slots) })
  return sale
}

const sold = async (till: TestTerminal, slot: number) => {
  const sale = await held(till, slot)
  return (await till.selling.commit(till.seller, { ...sale, payments: oneSeat })).order
}

const refusalOf = async (work: Promise<unknown>) => {
  const error = await work.then(
    () => 'it worked',
    (reason: unknown) => reason,
  )
  return isRefusal(error) ? { code: error.code, data: error.data } : error
}

/** The exact content of every claim and order. */
const everything = async () =>
  (
    await Promise.all(
      ['claim:', 'order:'].map(async prefix => (await venue.keys.range(prefix, `${prefix}~`)).kvs),
    )
  ).flat()

it('refuses to reuse an order id with another basket, at this or another till, and identifies the first order', async () => {
  const { orderId, number } = await sold(north, 0)
  const first = { code: 'ORDER_EXISTS', data: { orderId, number } }
  for (const [till, slot] of [
    [north, 1],
    [south, 2],
  ] as const) {
    const { basketId } = await held(till, slot)
    const before = await everything()
    const again = till.selling.commit(till.seller, { basketId, orderId, payments: oneSeat })
    expect(await refusalOf(again)).toEqual(first)
    expect(await everything()).toEqual(before)
    // The basket is unchanged, and can be sold under a new order id.
    await till.selling.commit(till.seller, { basketId, orderId: newId(), payments: oneSeat })
  }
})

it('refuses payments that do not add up, for every payment method, and keeps the basket', async () => {
  const sale = await held(north, 0, 1)
  const before = await everything()
  for (const payments of [
    cash(79_99),
    cash(80_01),
    [...oneSeat, { method: 'card' as const, amountMinor: 39_99 }],
    // The amounts add up, but less cash was tendered.
    cash(80_00, 79_00),
  ]) {
    const paid = { ...sale, payments }
    expect(await refusalOf(north.selling.commit(north.seller, paid))).toMatchObject({ code: 'PAYMENT_WRONG' })
    expect(await refusalOf(north.selling.beginPayment(north.seller, paid))).toMatchObject({
      code: 'PAYMENT_WRONG',
    })
  }
  const { orderId } = newSale()
  const atOnce = { orderId, wanted: seats(5), expectedMinor: hall.adultMinor, payments: cash(39_99) }
  expect(await refusalOf(north.selling.sellAtOnce(north.seller, atOnce))).toMatchObject({
    code: 'PAYMENT_WRONG',
    data: { dueMinor: 40_00, paidMinor: 39_99 },
  })
  expect(await everything()).toEqual(before)
  expect((await north.selling.commit(north.seller, { ...sale, payments: cash(80_00) })).order.number).toBe(
    'T01-000001',
  )
})

it('refuses an exchange for a seat that has been taken in the meantime, and changes nothing', async () => {
  const { orderId } = await sold(north, 0)
  const basket = await north.selling.hold(north.seller, { ...newSale(), wanted: seats(1) })
  // The hold expires unnoticed, and someone else buys the seat.
  await venue.keys.leases.revoke(basket.leaseId)
  await south.caughtUp()
  await sold(south, 1)
  const before = await everything()
  const exchange = north.selling.exchange(north.seller, {
    orderId,
    operationId: newId(),
    from: [{ eventId, areaId: hall.areaId, slot: 0 }],
    basketId: basket.stored.basketId,
    payments: [],
    to: { method: 'cash' },
  })
  expect(await refusalOf(exchange)).toMatchObject({ code: 'HOLD_EXPIRED' })
  expect(await everything()).toEqual(before)
})

it('refuses to hold, sell directly or block a slot outside the area', async () => {
  const outside = seats(20)
  const what = { code: 'NOT_FOUND', data: { what: 'place', id: 'hall 20' } }
  const { selling, seller } = north
  expect(await refusalOf(selling.hold(seller, { ...newSale(), wanted: outside }))).toEqual(what)
  const { orderId } = newSale()
  const atOnce = { orderId, wanted: outside, expectedMinor: hall.adultMinor, payments: oneSeat }
  expect(await refusalOf(selling.sellAtOnce(seller, atOnce))).toEqual(what)
  const ranges = [{ areaId: hall.areaId, first: 18, last: 20 }]
  const block = { operationId: newId(), eventId, ranges, kind: 'press' as const, reason: '' }
  expect(await refusalOf(selling.blocks.block(seller, block))).toEqual(what)
  expect(await everything()).toEqual([])
})

it.each([
  ['ahead', hourMs],
  ['behind', -hourMs],
])(
  'a till whose clock is an hour %s sells the same tickets as the others, for just as long',
  async (_, aheadMs) => {
    const clock = { ...systemClock, now: () => Date.now() + aheadMs }
    await using off = await venue.start('T03', { clock, holdTtlMs: 60_000 })
    const leaseId = await venue.keys.leases.grant(60)
    const beat = (terminalId: string, ms: number) =>
      put(
        keyspace.presence.key(terminalId),
        keyspace.presence.encode({
          terminalId,
          folder: 'x',
          beat: 1,
          clock: new Date(Date.now() + ms).toISOString(),
        }),
        { leaseId },
      )
    const kv = await venue.keys.get(keyspace.event.key(eventId))
    const event = kv && keyspace.event.read(kv)
    if (!event) throw new Error('no event')
    /** On sale from half an hour ago until half an hour from now. */
    const instant = (ms: number) => new Date(Date.now() + ms).toISOString()
    const changed = { ...event, salesFrom: instant(-hourMs / 2), salesUntil: instant(hourMs / 2) }
    await venue.keys.txn({
      compare: [],
      success: [
        ...[beat('T01', 0), beat('T02', 0), beat('T03', aheadMs)],
        put(keyspace.event.key(eventId), keyspace.event.encode(changed)),
      ],
    })
    for (const till of [off, north]) await till.caughtUp()

    const sale = await held(off, 0)
    const basket = await off.selling.hold(off.seller, { ...sale, wanted: seats(1) })
    expect(off.selling.view(basket).deadlineInMs).toBeGreaterThan(50_000)
    const taken = north.selling.hold(north.seller, { ...newSale(), wanted: seats(0) })
    expect(await refusalOf(taken)).toMatchObject({ code: 'SEAT_TAKEN' })
    await off.selling.commit(off.seller, { ...sale, payments: cash(80_00) })
    const other = await sold(north, 2)
    // Every till agrees on how long ago the sale was.
    const takenBack = (till: TestTerminal, { orderId }: { orderId: string }) =>
      till.selling.void(till.seller, { orderId, operationId: newId() })
    expect(await takenBack(north, sale)).toMatchObject({ status: 'void' })
    expect(await takenBack(off, other)).toMatchObject({ status: 'void' })

    const over = { ...changed, salesUntil: instant(-60_000) }
    await venue.keys.txn({
      compare: [],
      success: [put(keyspace.event.key(eventId), keyspace.event.encode(over))],
    })
    for (const till of [off, north]) {
      await till.caughtUp()
      const late = till.selling.hold(till.seller, { ...newSale(), wanted: seats(5) })
      expect(await refusalOf(late)).toMatchObject({ code: 'NOT_ON_SALE', data: { reason: 'ended' } })
    }
  },
)
