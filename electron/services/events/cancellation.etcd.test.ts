import { describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { ClusterFailure } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { systemClock } from '../../platform/clock'
import { found } from '../../terminal/edit-record'
import { sellSeats, sellStanding } from '../../tools/testing/buying'
import { quietLog } from '../../tools/testing/log'
import { refusedWith } from '../../tools/testing/refused'
import { newSale, seats } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import { createCancellations } from './cancellation'

const { eventId, hall, floor } = smallVenue
const by = { username: 'ines' }

const venue = venueForEachTest()

const { start, claims } = venue

describe('a cancelled event', () => {
  const cancellation = async () => {
    const kv = await venue.keys.get(keyspace.event.key(eventId))
    return kv && keyspace.event.read(kv).cancellation
  }
  const orders = async () => {
    const all = []
    for await (const { kvs } of venue.keys.pages(keyspace.order.prefix()))
      for (const kv of kvs) {
        const order = keyspace.order.read(kv)
        if (order.status !== 'abandoned') all.push(order)
      }
    return all
  }

  it('has its baskets released and its orders refunded, each exactly once', async () => {
    await using north = await start('T01')
    await using south = await start('T02')
    await sellSeats(north, 0, 1)
    await sellStanding(south, 3)
    const reserved = newSale()
    await south.selling.hold(south.seller, { ...reserved, wanted: seats(5) })
    await south.selling.reserve(south.seller, {
      ...reserved,
      until: new Date(Date.now() + 60_000).toISOString(),
    })
    await south.selling.hold(south.seller, { ...newSale(), wanted: seats(7) })

    const event = await north.events.cancel(by, { eventId })
    expect(event).toMatchObject({ status: 'cancelled', cancellation: { terminalId: 'T01', by: 'ines' } })
    await Promise.all([north.events.cancellations.look(), south.events.cancellations.look()])
    await expect.poll(async () => (await cancellation())?.done).toBe(true)

    expect(await claims()).toEqual([])
    const refunds = (await orders()).flatMap(order => order.refunds)
    expect(refunds.map(({ amountMinor }) => amountMinor).sort()).toEqual(
      [2 * hall.adultMinor, 3 * floor.adultMinor].sort(),
    )
    expect((await orders()).map(({ status }) => status).sort()).toEqual(['released', 'sold', 'sold'])
    expect(await auditKeyspace(venue.keys)).toMatchObject({ violations: [] })
    await refusedWith('NOT_ON_SALE', north.events.setEventState(by, { eventId, state: 'on-sale' }))
  })

  it('is resumed by another terminal if the first one dies', async () => {
    await using north = await start('T01')
    await using south = await start('T02')
    for (let n = 0; n < 6; n++) await sellSeats(north, n * 2, n * 2 + 1)
    await north.caughtUp()
    let refunds = 0
    const dying = createCancellations({
      connection: north.connection,
      replica: north.replica,
      terminalId: 'T01',
      clock: systemClock,
      auditLog: north.auditLog,
      log: quietLog,
      async refundEvent(who, step) {
        // The refund commits but its response is lost, as after a crash part-way through.
        if (++refunds > 3) throw new ClusterFailure('outcome-unknown', 'the power went')
        await north.selling.refundEvent(who, step)
      },
    })
    north.events.cancellations.close()
    const kv = await venue.keys.get(keyspace.event.key(eventId))
    const event = keyspace.event.read(found(kv, 'event', eventId))
    const operationId = newId()
    await venue.keys.txn({
      compare: [],
      success: [
        put(
          keyspace.event.key(eventId),
          keyspace.event.encode({
            ...event,
            status: 'cancelled',
            cancellation: {
              operationId,
              terminalId: 'T01',
              by: 'ines',
              done: false,
              at: new Date().toISOString(),
            },
          }),
        ),
      ],
    })
    await north.caughtUp()
    await dying.look()
    void dying.close()
    north.crash()
    expect(await claims()).toHaveLength(6)
    await expect.poll(async () => (await cancellation())?.done, { timeout: 15_000 }).toBe(true)
    const all = await orders()
    expect(all.map(order => order.refunds.length)).toEqual(Array(6).fill(1))
    expect(await claims()).toEqual([])
    await south.caughtUp()
  })

  it('waits for the outcome of an order that is being paid', async () => {
    await using north = await start('T01')
    const sale = newSale()
    await north.selling.hold(north.seller, { ...sale, wanted: seats(3) })
    const payments = [{ method: 'card' as const, amountMinor: hall.adultMinor }]
    await north.selling.beginPayment(north.seller, { ...sale, payments })
    await north.events.cancel(by, { eventId })
    await north.events.cancellations.look()
    expect(await cancellation()).toMatchObject({ done: false })
    expect(await claims()).toHaveLength(1)
    const step = {
      orderId: sale.orderId,
      operationId: newId(),
      paymentId: `${sale.orderId}.1`,
      by: 'device' as const,
      outcome: 'charged' as const,
    }
    await north.selling.settlePayment(north.seller, step)
    await north.events.cancellations.look()
    expect(await cancellation()).toMatchObject({ done: true })
    const [order] = await orders()
    expect(order).toMatchObject({ refunds: [{ method: 'card', amountMinor: hall.adultMinor }] })
  })
})
