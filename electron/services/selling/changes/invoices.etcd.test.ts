import { beforeEach, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { cash, newSale, seats, type TestTerminal } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'
import { venueForEachTest } from '../../../tools/testing/venue-for-each-test'

const { eventId, hall } = smallVenue
const chief = { username: 'ines', name: 'Ines Calder', approvedBy: 'ines' }
const to = { name: 'A School', street: 'Lane 1', postalCode: '1010', city: 'Town', country: 'AT' }
const dayMs = 86_400_000
const inDays = (days: number) => new Date(Date.now() + days * dayMs).toISOString()

const venue = venueForEachTest()
let north: TestTerminal
let south: TestTerminal

beforeEach(async () => {
  const { selling } = keyspace.config
  const tax = { name: 'VAT 13 %', basisPoints: 1_300 }
  await venue.keys.txn({
    compare: [],
    success: [put(selling.key(), selling.encode({ holdTtlMs: 60_000, tax }))],
  })
  north = await venue.start('T01')
  south = await venue.start('T02')
})

const issue = async (slots: number[], dueAt = inDays(14)) => {
  const sale = newSale()
  await north.selling.hold(north.seller, { ...sale, wanted: seats(...slots) })
  const { order } = await north.selling.invoice(north.seller, { ...sale, to, dueAt })
  return order
}

const step = (orderId: string) => ({ orderId, operationId: newId() })
const claims = async () =>
  (await venue.keys.range('claim:', 'claim;')).kvs.map(kv => keyspace.claim.read(kv).state)

describe('an invoice', () => {
  it('is a numbered document with its tax and due date, and no money received', async () => {
    const order = await issue([0, 1])
    expect(order).toMatchObject({
      status: 'reserved',
      number: 'T01-000001',
      payments: [],
      totalMinor: 2 * hall.adultMinor,
      // Each ticket costs 40.00 including 13 % tax.
      taxes: [{ name: 'VAT 13 %', amountMinor: 2 * 4_60 }],
      invoice: { number: 'T01-I000001', buyer: to, dueAt: expect.any(String) },
    })
    expect(order).not.toHaveProperty('reservedUntil')
    expect(await claims()).toEqual(['reservation', 'reservation'])
    expect((await venue.keys.range('claim:', 'claim;')).kvs.map(kv => kv.leaseId)).toEqual([
      undefined,
      undefined,
    ])
    const record = await venue.keys.get(keyspace.audit.key('T01', '0000000001'))
    expect(record && keyspace.audit.read(record)).toMatchObject({
      action: 'invoice-issued',
      detail: { invoice: 'T01-I000001', totalMinor: 80_00 },
    })
    // The next invoice gets the next number regardless of sales in between; a repeated request gets the same number.
    await issue([2])
    const sale = newSale()
    await north.selling.hold(north.seller, { ...sale, wanted: seats(3) })
    const asked = { ...sale, to, dueAt: inDays(14) }
    const [one, other] = await Promise.all([
      north.selling.invoice(north.seller, asked),
      north.selling.invoice(north.seller, asked),
    ])
    expect(one.order.invoice?.number).toBe('T01-I000003')
    expect(other.order).toEqual(one.order)
  })

  it('is refused if the due date has passed, without using up a number', async () => {
    await expect(issue([0], inDays(-1))).rejects.toMatchObject({ code: 'IN_THE_PAST' })
    expect((await issue([1])).invoice?.number).toBe('T01-I000001')
  })

  it('can be paid at any terminal, including by transfer, and then becomes a sale', async () => {
    const { orderId } = await issue([0, 1])
    const collect = (amountMinor: number) =>
      south.selling.collect(south.seller, {
        ...step(orderId),
        payments: [{ method: 'transfer', amountMinor, reference: 'EREF 7' }],
      })
    await expect(collect(79_99)).rejects.toMatchObject({ code: 'PAYMENT_WRONG' })
    const paid = await collect(80_00)
    expect(paid).toMatchObject({
      status: 'sold',
      settledBy: 'T02',
      invoice: { number: 'T01-I000001' },
      payments: [{ method: 'transfer', amountMinor: 80_00, reference: 'EREF 7', receipt: 'T02-R000001' }],
    })
    expect(await claims()).toEqual(['sale', 'sale'])
    await expect(
      south.selling.cancelInvoice(chief, { ...step(orderId), reason: 'late' }),
    ).rejects.toMatchObject({ code: 'ORDER_IS' })
    // A payment by transfer is refunded by transfer.
    const back = await south.selling.void(chief, step(orderId))
    expect(back).toMatchObject({ status: 'void', refunds: [{ method: 'transfer', amountMinor: 80_00 }] })
  })

  it('that is overdue keeps its seats, at every till and after a restart, and can still be paid', async () => {
    const soon = new Date(Date.now() + 300).toISOString()
    const late = await issue([0], soon)
    await south.caughtUp()
    await expect.poll(() => Date.now()).toBeGreaterThan(Date.parse(soon))
    await using later = await venue.start('T03')
    for (const till of [north, south, later]) await till.expiry.look()
    expect(await claims()).toEqual(['reservation'])
    await south.selling.collect(south.seller, { ...step(late.orderId), payments: cash(40_00) })
    expect(await claims()).toEqual(['sale'])
  })

  it('cannot be released or extended like a reservation, but can be cancelled once, with a reason', async () => {
    const { orderId } = await issue([0])
    const { selling, seller } = south
    const invoiced = { code: 'INVOICED', data: { number: 'T01-000001', invoice: 'T01-I000001' } }
    await expect(
      selling.releaseReservation(seller, { ...step(orderId), why: 'let-go' }),
    ).rejects.toMatchObject(invoiced)
    await expect(
      selling.extendReservation(seller, { ...step(orderId), until: inDays(1) }),
    ).rejects.toMatchObject(invoiced)
    expect(await claims()).toEqual(['reservation'])
    const cancel = { ...step(orderId), reason: 'Not paid after two reminders' }
    const [one, other] = await Promise.all([
      selling.cancelInvoice(chief, cancel),
      north.selling.cancelInvoice(chief, cancel),
    ])
    expect(one).toMatchObject({
      status: 'released',
      invoice: { cancelled: { by: 'ines', reason: cancel.reason } },
    })
    expect(other.operations).toEqual(one.operations)
    expect(await claims()).toEqual([])
    expect((await issue([0])).invoice?.number).toBe('T01-I000002')
  })

  it('ends when its event is cancelled, and its number is not reused', async () => {
    const { orderId } = await issue([0, 1])
    await north.events.cancel(chief, { eventId })
    await north.events.cancellations.look()
    const kv = await venue.keys.get(keyspace.order.key(orderId))
    expect(kv && keyspace.order.read(kv)).toMatchObject({
      status: 'released',
      invoice: { number: 'T01-I000001' },
    })
  })
})
