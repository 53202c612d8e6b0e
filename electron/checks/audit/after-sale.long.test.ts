import { beforeEach, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { keptLines } from '#shared/orders/order-rules'
import { put, writesIn } from '../../cluster/etcd/txn'
import { claimKey, keyspace } from '../../data/keyspace'
import { holdSeats, sellSeats } from '../../tools/testing/buying'
import type { TestCluster } from '../../tools/testing/cluster'
import type { FaultProxy } from '../../tools/testing/fault-proxy'
import { codeOf } from '../../tools/testing/refused'
import { storedIn } from '../../tools/testing/stored-in'
import { cash, type TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'

const { eventId, hall } = smallVenue

const venue = venueForEachTest()
const { stateOf, openGift, giftBalance } = storedIn(venue)
let proxy: FaultProxy
/** This terminal connects through the proxy. */
let north: TestTerminal
/** Runs just before `north` sends its next write. */
let beforeNext: (() => void) | undefined
let south: TestTerminal

beforeEach(async () => {
  proxy = await venue.proxy()
  beforeNext = undefined
  north = await venue.start('T01', { connection: watched, endpoints: [proxy.address] })
  south = await venue.start('T02')
})

/** A connection that calls `beforeNext` before it sends a write. */
const watched: TestCluster['connection'] = (...wanted) => {
  const connection = venue.cluster.connection(...wanted)
  return {
    ...connection,
    txn(txn, options) {
      if (writesIn(txn.success).length > 0) {
        beforeNext?.()
        beforeNext = undefined
      }
      return connection.txn(txn, options)
    },
  }
}

const place = (slot: number) => ({ eventId, areaId: hall.areaId, slot })
const toCash = { method: 'cash' as const }
describe('a refund', () => {
  it('puts the tickets back on sale and refunds their price', async () => {
    const step = await sellSeats(north, 0, 1)
    const refund = { ...step, places: [place(0)], amountMinor: hall.adultMinor, to: toCash }
    const order = await north.selling.refund(north.seller, refund)
    expect(order.refunds).toMatchObject([{ amountMinor: hall.adultMinor, receipt: 'T01-R000002' }])
    expect(keptLines(order).map(line => line.slot)).toEqual([1])
    expect([await stateOf(0), await stateOf(1)]).toEqual(['free', 'sale'])
    await sellSeats(south, 0)
  })

  it('is idempotent', async () => {
    const step = await sellSeats(north, 0)
    const refund = { ...step, places: [place(0)], amountMinor: hall.adultMinor, to: toCash }
    const asked = Array.from({ length: 5 }, () => north.selling.refund(north.seller, refund))
    for (const order of await Promise.all(asked)) expect(order.refunds).toHaveLength(1)
    expect((await north.selling.refund(north.seller, refund)).refunds).toHaveLength(1)
  })

  it('never refunds more than was paid, anything twice, or anything from another order', async () => {
    const step = await sellSeats(north, 0, 1)
    const refund = { ...step, places: [place(0)], amountMinor: hall.adultMinor, to: toCash }
    const again = (change: object) =>
      codeOf(north.selling.refund(north.seller, { ...refund, operationId: newId(), ...change }))
    expect(await again({ amountMinor: hall.adultMinor + 1 })).toBe('REFUND_TOO_HIGH')
    expect(await again({ places: [place(7)] })).toBe('NOT_ITS_TICKETS')
    expect(await again({ places: [{ ...place(0), eventId: 'another' }] })).toBe('NOT_ITS_TICKETS')
    expect(await again({ places: [place(0), place(0)] })).toBe('NOT_ITS_TICKETS')
    await north.selling.refund(north.seller, refund)
    expect(await again({})).toBe('NOT_ITS_TICKETS')
    expect(await again({ orderId: newId() })).toBe('NOT_FOUND')
  })

  it('happens once when two terminals make it concurrently', async () => {
    const step = await sellSeats(north, 0)
    await south.caughtUp()
    const refund = { ...step, places: [place(0)], amountMinor: hall.adultMinor, to: toCash }
    const outcomes = await Promise.all([
      codeOf(north.selling.refund(north.seller, refund)),
      codeOf(south.selling.refund(south.seller, { ...refund, operationId: newId() })),
    ])
    expect(outcomes.sort()).toEqual(['NOT_ITS_TICKETS', 'none'])
  })

  it('whose response is lost is reported as done, and is applied once', async () => {
    const step = await sellSeats(north, 0)
    const refund = { ...step, places: [place(0)], amountMinor: hall.adultMinor, to: toCash }
    beforeNext = () => proxy.dropNextAnswer()
    const asked = north.selling.refund(north.seller, refund)
    await expect.poll(() => stateOf(0)).toBe('free')
    await proxy.resume()
    expect((await asked).refunds).toHaveLength(1)
  })

  it('that was abandoned is not applied, even if its request arrives late', async () => {
    const step = await sellSeats(north, 0)
    const refund = { ...step, places: [place(0)], amountMinor: hall.adultMinor, to: toCash }
    beforeNext = () => proxy.stall('requests')
    await expect(north.selling.refund(north.seller, refund)).rejects.toMatchObject({
      kind: 'outcome-unknown',
    })
    const fresh = await venue.start('T01', { dataDir: north.dataDir })
    // Restarting the terminal fences off the pending step.
    expect(await fresh.selling.settleStep(step)).toBeUndefined()
    await proxy.resume()
    await fresh.caughtUp()
    expect(await stateOf(0)).toBe('sale')
    await fresh[Symbol.asyncDispose]()
  })
})

describe('a void', () => {
  it('reverses a sale, refunding each payment by its original method', async () => {
    await openGift('G1', 30_00)
    const { amountMinor, ...sale } = await holdSeats(north, 0, 1)
    const gift = { method: 'gift' as const, code: 'G1', amountMinor: 30_00 }
    await north.selling.commit(north.seller, { ...sale, payments: [gift, ...cash(amountMinor - 30_00)] })
    expect(await giftBalance('G1')).toBe(0)
    const step = { orderId: sale.orderId, operationId: newId() }
    const order = await north.selling.void(north.seller, step)
    expect(order).toMatchObject({ status: 'void', refunds: [{ method: 'gift' }, { method: 'cash' }] })
    expect(await giftBalance('G1')).toBe(30_00)
    expect([await stateOf(0), await stateOf(1)]).toEqual(['free', 'free'])
    expect(await codeOf(north.selling.void(north.seller, { ...step, operationId: newId() }))).toBe('ORDER_IS')
  })
})

it('is refused or needs approval once the venue’s time limit has passed', async () => {
  const text = keyspace.config.selling.encode({ holdTtlMs: 600_000, voidWithinMs: 0, correctWithinMs: 0 })
  const { revision } = await venue.keys.txn({
    compare: [],
    success: [put(keyspace.config.selling.key(), text)],
  })
  await north.replica.reached(revision)
  const step = await sellSeats(north, 0)
  const correction = { ...step, paymentId: `${step.orderId}.1`, method: 'card' as const }
  expect(await codeOf(north.selling.void({ ...north.seller, approvedBy: undefined }, step))).toBe(
    'APPROVAL_NEEDED',
  )
  expect(await codeOf(north.selling.correctPayment(north.seller, correction))).toBe('TOO_LATE')
})

describe('an exchange', () => {
  const exchange = async (step: { orderId: string; operationId: string }, from: number[], to: number[]) => {
    const { basketId } = await holdSeats(north, ...to)
    return { ...step, from: from.map(place), basketId, to: toCash }
  }

  it('charges the difference for dearer tickets, and refunds it for cheaper ones', async () => {
    const step = await sellSeats(north, 0)
    const more = await exchange(step, [0], [1, 2])
    const upgraded = await north.selling.exchange(north.seller, { ...more, payments: cash(hall.adultMinor) })
    expect(upgraded).toMatchObject({
      totalMinor: 2 * hall.adultMinor,
      exchanges: [{ differenceMinor: hall.adultMinor }],
    })
    expect(await Promise.all([0, 1, 2].map(stateOf))).toEqual(['free', 'sale', 'sale'])

    const less = await exchange({ ...step, operationId: newId() }, [1, 2], [3])
    const lowered = await north.selling.exchange(north.seller, { ...less, payments: [] })
    expect(lowered.refunds).toMatchObject([{ amountMinor: hall.adultMinor, lines: [] }])
    expect(await Promise.all([1, 2, 3].map(stateOf))).toEqual(['free', 'free', 'sale'])
  })

  it('can return to a seat that the order previously gave up', async () => {
    const step = await sellSeats(north, 0, 1)
    const refund = { ...step, places: [place(0)], amountMinor: hall.adultMinor, to: toCash }
    await north.selling.refund(north.seller, refund)
    const back = await exchange({ ...step, operationId: newId() }, [1], [0])
    const order = await north.selling.exchange(north.seller, { ...back, payments: [] })
    expect(keptLines(order).map(line => line.slot)).toEqual([0])
    expect([await stateOf(0), await stateOf(1)]).toEqual(['sale', 'free'])
  })

  it('changes nothing if the amount is wrong or the basket no longer exists', async () => {
    const step = await sellSeats(north, 0)
    const wrong = await exchange(step, [0], [1, 2])
    expect(await codeOf(north.selling.exchange(north.seller, { ...wrong, payments: [] }))).toBe(
      'PAYMENT_WRONG',
    )
    await north.selling.release(wrong.basketId)
    const payments = cash(hall.adultMinor)
    expect(await codeOf(north.selling.exchange(north.seller, { ...wrong, payments }))).toBe('BASKET_CHANGED')
    expect(await Promise.all([0, 1, 2].map(stateOf))).toEqual(['sale', 'free', 'free'])
  })
})

it('swaps the places of two orders, leaving the amount each paid unchanged', async () => {
  const [first, second] = [await sellSeats(north, 0), await sellSeats(south, 5)]
  await north.selling.swap(north.seller, {
    ...first,
    place: place(0),
    with: { orderId: second.orderId, place: place(5) },
  })
  const ownerOf = async (slot: number) => {
    const kv = await venue.keys.get(claimKey(place(slot)))
    const claim = kv && keyspace.claim.read(kv)
    return claim?.state === 'sale' ? claim.orderId : undefined
  }
  expect([await ownerOf(0), await ownerOf(5)]).toEqual([second.orderId, first.orderId])
})

it('reassigns a payment to the method actually used', async () => {
  const step = await sellSeats(north, 0)
  const correction = { ...step, paymentId: `${step.orderId}.1`, method: 'card' as const }
  const order = await north.selling.correctPayment(north.seller, correction)
  expect(order.payments).toMatchObject([
    { method: 'card', amountMinor: hall.adultMinor, receipt: 'T01-R000001' },
  ])
})

it('refuses an id that already belongs to another sale, and identifies that sale', async () => {
  const step = await sellSeats(north, 0)
  const { amountMinor, basketId } = await holdSeats(north, 1)
  const second = { basketId, orderId: step.orderId, payments: cash(amountMinor) }
  expect(await codeOf(north.selling.commit(north.seller, second))).toBe('ORDER_EXISTS')
  expect(await stateOf(1)).toBe('hold')
})
