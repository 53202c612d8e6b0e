import { beforeEach, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { isRefusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { cash, newSale, seats, type TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'

const { eventId, hall } = smallVenue

const venue = venueForEachTest()
let till: TestTerminal

beforeEach(async () => {
  till = await venue.start()
})

const place = (slot: number) => ({ eventId, areaId: hall.areaId, slot })
const codeOf = (work: Promise<unknown>) =>
  work.then(
    () => 'none',
    (error: unknown) => (isRefusal(error) ? error.code : Promise.reject(error)),
  )

async function sold(slots: number[], tenderedMinor?: number) {
  const sale = newSale()
  await till.selling.hold(till.seller, { ...sale, wanted: seats(...slots) })
  const payments = cash(slots.length * hall.adultMinor, tenderedMinor)
  const { order } = await till.selling.commit(till.seller, { ...sale, payments })
  return order
}

async function exchange(orderId: string, from: number, wanted: ReturnType<typeof seats>) {
  const { basketId, ...sale } = newSale()
  await till.selling.hold(till.seller, { ...sale, basketId, wanted })
  const step = { orderId, operationId: newId(), from: [place(from)], basketId, payments: [] }
  return till.selling.exchange(till.seller, { ...step, to: { method: 'cash' } })
}

describe('the cash tendered', () => {
  const correction = ({ orderId }: Order, tenderedMinor: number, more: object = {}) =>
    till.selling.correctTendered(till.seller, {
      orderId,
      operationId: newId(),
      paymentId: `${orderId}.1`,
      tenderedMinor,
      reason: 'typed 100, received 50',
      ...more,
    })

  it('can be corrected without changing the amount paid, and the audit trail records both values and the reason', async () => {
    const order = await sold([0], 100_00)
    const after = await correction(order, 50_00)
    expect(after.payments).toMatchObject([
      { method: 'cash', amountMinor: hall.adultMinor, tenderedMinor: 50_00, receipt: 'T01-R000001' },
    ])
    expect(after.totalMinor).toBe(order.totalMinor)
    const step = after.steps?.at(-1)
    expect(step).toMatchObject({ action: 'tendered-corrected', by: till.seller.username })
    const { kvs } = await venue.keys.range(keyspace.audit.prefix('T01'), 'audit:T01;')
    const last = kvs.at(-1)
    expect(last && keyspace.audit.read(last).detail).toMatchObject({
      fromMinor: 100_00,
      toMinor: 50_00,
      amountMinor: hall.adultMinor,
      reason: 'typed 100, received 50',
    })
  })

  it('is corrected only once, however often the request is repeated', async () => {
    const order = await sold([0], 100_00)
    const operationId = newId()
    const asked = Array.from({ length: 5 }, () => correction(order, 50_00, { operationId }))
    for (const after of await Promise.all(asked)) expect(after.steps).toHaveLength(1)
  })

  it('can be corrected only for a cash payment, to at least the amount paid, and before the day is counted', async () => {
    const order = await sold([0])
    expect(await codeOf(correction(order, hall.adultMinor - 1))).toBe('PAYMENT_WRONG')
    expect(await codeOf(correction(order, hall.adultMinor, { paymentId: 'another' }))).toBe('NOT_FOUND')
    const step = { orderId: order.orderId, operationId: newId(), paymentId: `${order.orderId}.1` }
    await till.selling.correctPayment(till.seller, { ...step, method: 'card' })
    expect(await codeOf(correction(order, 50_00))).toBe('NOT_FOUND')

    const text = keyspace.config.selling.encode({ holdTtlMs: 600_000, voidWithinMs: 0, correctWithinMs: 0 })
    const { revision } = await venue.keys.txn({
      compare: [],
      success: [put(keyspace.config.selling.key(), text)],
    })
    await till.replica.reached(revision)
    expect(await codeOf(correction(await sold([1]), 50_00))).toBe('TOO_LATE')
  })
})

describe('the issue number of an exchanged ticket', () => {
  const issueAt = (order: Order, slot: number) => keptLines(order).find(line => line.slot === slot)?.issue

  it('is the first for its place, or a later one if the order had that place before', async () => {
    const { orderId } = await sold([0])
    const moved = await exchange(orderId, 0, seats(1))
    expect(issueAt(moved, 1)).toBeUndefined()
    expect(issueAt(await exchange(orderId, 1, seats(0)), 0)).toBe(2)
    expect(issueAt(await exchange(orderId, 0, seats(1)), 1)).toBe(3)
  })

  it('increases after a swap, and again after swapping back', async () => {
    const [one, other] = [await sold([0]), await sold([5])]
    const swap = (from: number, to: number) =>
      till.selling.swap(till.seller, {
        orderId: one.orderId,
        operationId: newId(),
        place: place(from),
        with: { orderId: other.orderId, place: place(to) },
      })
    expect(issueAt(await swap(0, 5), 5)).toBe(2)
    expect(issueAt(await swap(5, 0), 0)).toBe(3)
    // The order no longer lists the ticket that it had between the two exchanges, but the ticket was issued and still
    // counts.
    await exchange(other.orderId, 5, seats(7))
    expect(issueAt(await exchange(one.orderId, 0, seats(5)), 5)).toBe(4)
  })
})
