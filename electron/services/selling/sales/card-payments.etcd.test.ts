import { beforeEach, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { Order } from '#shared/orders/order'
import { openCard } from '#shared/orders/order-rules'
import { auditKeyspace } from '../../../checks/audit/audit-keyspace'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { cash, newSale, seats, type TestTerminal } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'
import { venueForEachTest } from '../../../tools/testing/venue-for-each-test'

const { hall } = smallVenue

const venue = venueForEachTest()
let north: TestTerminal
let south: TestTerminal

beforeEach(async () => {
  north = await venue.start('T01')
  south = await venue.start('T02')
})

const card = (amountMinor: number) => ({ method: 'card' as const, amountMinor })
const step = ({ orderId }: Order) => ({ orderId, operationId: newId() })
/** A step that refers to the order's pending card payment. */
const about = (order: Order) => ({ ...step(order), paymentId: openCard(order)?.paymentId ?? 'none' })
const device = { by: 'device' as const }

/** Begins a card payment for one seat. */
async function begin(
  slot: number,
  payments = [card(hall.adultMinor)] as Parameters<TestTerminal['selling']['beginPayment']>[1]['payments'],
) {
  const sale = newSale()
  await north.selling.hold(north.seller, { ...sale, wanted: seats(slot) })
  return (await north.selling.beginPayment(north.seller, { ...sale, payments })).order
}

/** The orders that a till reports to its pages as waiting for a device. */
async function openAt(till: TestTerminal): Promise<Order[]> {
  for await (const message of till.selling.till.follow(undefined, AbortSignal.timeout(5_000)))
    return message.value.paying
  return []
}
const waiting = async (till: TestTerminal) => (await openAt(till)).map(({ orderId }) => orderId)

const claims = async () =>
  (await venue.keys.range('claim:', 'claim;')).kvs.map(kv => keyspace.claim.read(kv).state)

it('keeps the places after a card is declined, and the customer then pays cash', async () => {
  const order = await begin(0)
  await south.caughtUp()
  await expect(south.selling.hold(south.seller, { ...newSale(), wanted: seats(0) })).rejects.toMatchObject({
    code: 'SEAT_TAKEN',
  })
  const asked = { ...about(order), payments: cash(hall.adultMinor, 50_00) }
  const sold = await north.selling.payInstead(north.seller, asked)
  expect(sold).toMatchObject({
    status: 'sold',
    payments: [
      { method: 'card', status: 'declined' },
      { method: 'cash', status: 'captured', tenderedMinor: 50_00 },
    ],
  })
  expect(await claims()).toEqual(['sale'])
  // A retry changes nothing.
  expect(await north.selling.payInstead(north.seller, asked)).toMatchObject({
    operations: [asked.operationId],
  })
  await expect(
    north.selling.payInstead(north.seller, { ...asked, operationId: newId() }),
  ).rejects.toMatchObject({ code: 'ORDER_IS' })
})

it('keeps the gift card payment, and takes only the card’s share by another method', async () => {
  const key = keyspace.gift.key('GIFT1')
  const { codes } = { codes: keyspace.gift }
  await venue.keys.txn({
    compare: [],
    success: [put(key, codes.encode({ currency: 'EUR', balanceMinor: 30_00, issuedMinor: 30_00 } as never))],
  })
  const gift = (amountMinor: number) => ({ method: 'gift' as const, amountMinor, code: 'GIFT1' })
  const order = await begin(0, [card(30_00), gift(10_00)])
  const payments = [gift(15_00), ...cash(15_00)]
  await north.selling.payInstead(north.seller, { ...about(order), payments })
  const kv = await venue.keys.get(key)
  expect(kv && codes.read(kv)).toMatchObject({ balanceMinor: 5_00 })
  const other = await begin(1, [card(hall.adultMinor)])
  await expect(
    north.selling.payInstead(north.seller, { ...about(other), payments: [gift(5_01), ...cash(34_99)] }),
  ).rejects.toMatchObject({ code: 'GIFT_TOO_LOW' })
  await expect(
    north.selling.payInstead(north.seller, { ...about(other), payments: cash(39_99) }),
  ).rejects.toMatchObject({ code: 'PAYMENT_WRONG' })
  await north.selling.settlePayment(north.seller, { ...about(other), ...device, outcome: 'not-charged' })
})

it('finds pending card payments after a restart, except those since settled elsewhere', async () => {
  const [open, settled] = [await begin(0), await begin(1)]
  expect(await waiting(north)).toEqual([open.orderId, settled.orderId])
  expect(await waiting(south)).toEqual([])
  const { dataDir } = north
  north.crash()
  await south.selling.settlePayment(south.seller, {
    ...about(settled),
    by: 'supervisor',
    outcome: 'charged',
    reason: 'the slip says so',
  })
  const again = await venue.start('T01', { dataDir })
  expect(await waiting(again)).toEqual([open.orderId])

  const outcomes = ['charged', 'not-charged', 'refund-due'] as const
  for (const [n, outcome] of outcomes.entries()) {
    const sale = newSale()
    await again.selling.hold(again.seller, { ...sale, wanted: seats(5 + n) })
    const payments = [card(hall.adultMinor)]
    const { order } = await again.selling.beginPayment(again.seller, { ...sale, payments })
    await again.selling.settlePayment(again.seller, { ...about(order), ...device, outcome })
  }
  expect(await waiting(again)).toEqual([open.orderId])
  await again.selling.settlePayment(again.seller, { ...about(open), ...device, outcome: 'charged' })
  expect(await waiting(again)).toEqual([])
  await again[Symbol.asyncDispose]()
})

it('stops prompting once a supervisor at another till has settled the payment', async () => {
  const order = await begin(0)
  await south.selling.settlePayment(south.seller, {
    ...about(order),
    by: 'supervisor',
    outcome: 'not-charged',
    reason: 'nothing on the statement',
  })
  await north.caughtUp()
  await expect.poll(() => waiting(north)).toEqual([])
})

describe('two friends who each pay half by card', () => {
  const half = hall.adultMinor / 2
  const charged = { ...device, outcome: 'charged' as const }

  it('are charged in turn, and the order is sold with the last card', async () => {
    const order = await begin(0, [card(half), card(half)])
    const first = { ...about(order), ...charged }
    const between = await north.selling.settlePayment(north.seller, first)
    expect(between).toMatchObject({
      status: 'paying',
      payments: [
        { status: 'captured', receipt: 'T01-R000001' },
        { status: 'pending', amountMinor: half },
      ],
    })
    expect((await auditKeyspace(venue.keys)).violations).toEqual([])
    // A late result for the first card, from another window, does not affect the second.
    await expect(
      south.selling.settlePayment(south.seller, { ...first, operationId: newId() }),
    ).rejects.toMatchObject({ code: 'ORDER_IS' })
    const sold = await north.selling.settlePayment(north.seller, { ...about(between), ...charged })
    expect(sold).toMatchObject({
      status: 'sold',
      payments: [{ receipt: 'T01-R000001' }, { status: 'captured', receipt: 'T01-R000002' }],
    })
    expect(await claims()).toEqual(['sale'])
  })

  it('keep their place when the second card is declined, and pay only that half in cash and with a third card', async () => {
    const order = await begin(0, [card(half), card(half)])
    const between = await north.selling.settlePayment(north.seller, { ...about(order), ...charged })
    const all = { ...about(between), payments: cash(hall.adultMinor) }
    await expect(north.selling.payInstead(north.seller, all)).rejects.toMatchObject({
      code: 'PAYMENT_WRONG',
      data: { dueMinor: half },
    })
    const payments = [...cash(5_00), card(half - 5_00)]
    const third = await north.selling.payInstead(north.seller, { ...about(between), payments })
    expect(third).toMatchObject({ status: 'paying' })
    expect(openCard(third)).toMatchObject({ amountMinor: half - 5_00 })
    expect(await claims()).toEqual(['reservation'])
    const sold = await north.selling.settlePayment(north.seller, { ...about(third), ...charged })
    expect(sold.payments.map(({ method, status }) => `${method} ${status}`)).toEqual([
      ...['card captured', 'card declined', 'cash captured', 'card captured'],
    ])
  })

  it('give up: the first card’s payment becomes a refund due, and the place is released', async () => {
    const order = await begin(0, [card(half), card(half)])
    const between = await north.selling.settlePayment(north.seller, { ...about(order), ...charged })
    const word = { ...about(between), ...device, outcome: 'not-charged' as const }
    const released = await north.selling.settlePayment(north.seller, word)
    expect(released).toMatchObject({
      status: 'released',
      payments: [{ status: 'refund-due' }, { status: 'declined' }],
    })
    expect(await claims()).toEqual([])
    expect((await north.selling.paidBack(north.seller, step(order))).payments).toMatchObject([
      ...[{ status: 'refunded' }, { status: 'declined' }],
    ])
  })

  it('are prompted about only the pending card after a crash between the two payments', async () => {
    const order = await begin(0, [card(half), card(half)])
    await north.selling.settlePayment(north.seller, { ...about(order), ...charged })
    const { dataDir } = north
    north.crash()
    await using again = await venue.start('T01', { dataDir })
    const [waits] = await openAt(again)
    expect(waits && openCard(waits)?.paymentId).toBe(`${order.orderId}.2`)
    if (waits) await again.selling.settlePayment(again.seller, { ...about(waits), ...charged })
    expect(await waiting(again)).toEqual([])
  })
})

describe('a reservation paid by card on collection', () => {
  const reserved = async (forMs = 3_600_000) => {
    const sale = newSale()
    await north.selling.hold(north.seller, { ...sale, wanted: seats(0) })
    const until = new Date(Date.now() + forMs).toISOString()
    return (await north.selling.reserve(north.seller, { ...sale, until })).order
  }
  const collect = (till: TestTerminal, order: Order) =>
    till.selling.collect(till.seller, { ...step(order), payments: [card(hall.adultMinor)] })

  it('waits for the device at one till only, and is sold there when the device confirms', async () => {
    const order = await reserved()
    const both = await Promise.allSettled([collect(north, order), collect(south, order)])
    expect(both.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected'])
    expect(both.find(({ status }) => status === 'rejected')).toMatchObject({ reason: { code: 'ORDER_IS' } })
    const [at, other] = both[0]?.status === 'fulfilled' ? [north, south] : [south, north]
    expect(await waiting(other)).toEqual([])
    const [waits] = await openAt(at)
    expect(waits).toMatchObject({ orderId: order.orderId, status: 'paying' })
    if (!waits) return
    const word = { ...about(waits), ...device, outcome: 'charged' as const }
    const sold = await at.selling.settlePayment(at.seller, word)
    expect(sold).toMatchObject({ status: 'sold', payments: [{ status: 'captured' }] })
    expect(sold.reservedUntil).toBeUndefined()
  })

  it('cannot expire or be released while its card is pending, but expires once the card is reported as not charged', async () => {
    const order = await reserved(1_500)
    const waits = await collect(south, order)
    const letGo = { ...step(order), why: 'let-go' as const }
    await expect(north.selling.releaseReservation(north.seller, letGo)).rejects.toMatchObject({
      code: 'ORDER_IS',
      data: { status: 'paying' },
    })
    const expired = { ...step(order), why: 'expired' as const, until: order.reservedUntil ?? '' }
    await expect(north.selling.releaseReservation(north.seller, expired)).rejects.toMatchObject({
      code: 'ORDER_IS',
    })
    expect(await claims()).toEqual(['reservation'])
    const word = { ...about(waits), ...device, outcome: 'not-charged' as const }
    const again = await south.selling.settlePayment(south.seller, word)
    expect(again).toMatchObject({ status: 'reserved', reservedUntil: order.reservedUntil })
    const released = await north.selling.releaseReservation(north.seller, { ...expired, ...step(order) })
    expect(released.status).toBe('released')
  })

  it('prompts the cashier after a crash, and stays reserved if the payment has to be refunded', async () => {
    const order = await reserved()
    await collect(north, order)
    const { dataDir } = north
    north.crash()
    await using again = await venue.start('T01', { dataDir })
    const [waits] = await openAt(again)
    expect(waits?.orderId).toBe(order.orderId)
    if (!waits) return
    const word = { ...about(waits), ...device, outcome: 'refund-due' as const }
    const owing = await again.selling.settlePayment(again.seller, word)
    expect(owing).toMatchObject({ status: 'reserved', payments: [{ status: 'refund-due' }] })
    const sold = await south.selling.collect(south.seller, {
      ...step(order),
      payments: cash(hall.adultMinor),
    })
    expect(sold.status).toBe('sold')
    await again.selling.paidBack(again.seller, step(order))
  })
})

describe('a card payment for the difference in an exchange', () => {
  const sold = async (slot: number) => {
    const sale = newSale()
    await north.selling.hold(north.seller, { ...sale, wanted: seats(slot) })
    const payments = cash(hall.adultMinor)
    return (await north.selling.commit(north.seller, { ...sale, payments })).order
  }
  const dearer = { amountMinor: hall.adultMinor }
  /** Exchanges one seat for two; the card pays for the second. */
  const exchangeOf = async (order: Order, from: number, ...to: number[]) => {
    const { basketId } = newSale()
    await north.selling.hold(north.seller, { basketId, orderId: newId(), wanted: seats(...to) })
    const given = order.lines.filter(({ slot }) => slot === from)
    return { from: given, basketId, payments: [card(hall.adultMinor)], to: { method: 'cash' as const } }
  }

  it('is recorded before it is sent to the device, and captured by the exchange', async () => {
    const order = await sold(0)
    const wanted = await exchangeOf(order, 0, 1, 2)
    const asked = await north.selling.askCard(north.seller, { ...step(order), ...dearer })
    expect(asked.payments).toMatchObject([{ method: 'cash' }, { method: 'card', status: 'pending' }])
    expect(await waiting(north)).toEqual([order.orderId])
    expect(await waiting(south)).toEqual([])
    await expect(north.selling.askCard(north.seller, { ...step(order), ...dearer })).rejects.toMatchObject({
      code: 'ORDER_IS',
    })
    const exchanged = await north.selling.exchange(north.seller, { ...step(order), ...wanted })
    expect(exchanged.payments).toMatchObject([
      { method: 'cash', status: 'captured' },
      { method: 'card', status: 'captured', amountMinor: hall.adultMinor },
    ])
    expect(await waiting(north)).toEqual([])
  })

  it('that was not charged leaves the order unchanged', async () => {
    const order = await sold(0)
    const asked = await north.selling.askCard(north.seller, { ...step(order), ...dearer })
    const said = { ...about(asked), ...device, outcome: 'not-charged' as const }
    expect(await north.selling.settlePayment(north.seller, said)).toMatchObject({
      status: 'sold',
      payments: [{ status: 'captured' }, { status: 'declined' }],
    })
    expect(await waiting(north)).toEqual([])
    const wanted = await exchangeOf(order, 0, 1, 2)
    const payments = cash(hall.adultMinor)
    const exchanged = await north.selling.exchange(north.seller, { ...step(order), ...wanted, payments })
    expect(exchanged.payments.map(({ status }) => status)).toEqual(['captured', 'declined', 'captured'])
  })

  it('prompts the cashier after a restart, and an unused charge is refunded', async () => {
    const order = await sold(0)
    const asked = await north.selling.askCard(north.seller, { ...step(order), ...dearer })
    const { dataDir } = north
    north.crash()
    const again = await venue.start('T01', { dataDir })
    expect(await waiting(again)).toEqual([order.orderId])
    const charged = { ...about(asked), ...device, outcome: 'charged' as const }
    expect(await again.selling.settlePayment(again.seller, charged)).toMatchObject({
      status: 'sold',
      payments: [{ status: 'captured' }, { status: 'refund-due' }],
    })
    expect(await waiting(again)).toEqual([])
    expect(await again.selling.paidBack(again.seller, step(order))).toMatchObject({
      payments: [{ status: 'captured' }, { status: 'refunded' }],
    })
    await again[Symbol.asyncDispose]()
  })
})

it('keeps a reservation under the name of the person collecting it', async () => {
  const sale = newSale()
  await north.selling.hold(north.seller, { ...sale, wanted: seats(0) })
  const until = new Date(Date.now() + 3_600_000).toISOString()
  const { order } = await north.selling.reserve(north.seller, { ...sale, until, customerName: 'Ms Adeyemi' })
  expect(order).toMatchObject({ status: 'reserved', reservedUntil: until, customerName: 'Ms Adeyemi' })
  const sold = await south.selling.collect(south.seller, { ...step(order), payments: cash(hall.adultMinor) })
  expect(sold).toMatchObject({ status: 'sold', customerName: 'Ms Adeyemi' })
})
