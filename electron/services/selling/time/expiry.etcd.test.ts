import { beforeEach, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { isRefusal } from '#shared/contract/refusals'
import { put, remove } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { systemClock } from '../../../platform/clock'
import { slowestClockMs } from '../../../terminal/venue-clock'
import { newSale, seats, type TestTerminal } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'
import { venueForEachTest } from '../../../tools/testing/venue-for-each-test'

const { eventId, hall } = smallVenue
const by = { username: 'ines' }
const hourMs = 3_600_000

const venue = venueForEachTest({ audited: false })
/** The simulated time elapsed on every clock since the test began. */
let passedMs: number

beforeEach(async () => {
  passedMs = 0
})

/** A till whose clock is `aheadMs` ahead of all the others. */
const start = (id: string, aheadMs = 0) =>
  venue.start(id, {
    clock: { ...systemClock, now: () => Date.now() + passedMs + aheadMs },
  })

/** The event is a week away, so it is no longer on sale once this much time has passed. */
const eventOverMs = 8 * 24 * hourMs

const fromNow = (ms: number) => new Date(Date.now() + passedMs + ms).toISOString()

/** Publishes a terminal's presence and clock time, as its heartbeat does. */
const beat = (terminalId: string, aheadMs = 0) =>
  venue.keys.txn({
    compare: [],
    success: [
      put(
        keyspace.presence.key(terminalId),
        keyspace.presence.encode({ terminalId, folder: 'x', clock: fromNow(aheadMs), beat: 1 }),
      ),
    ],
  })

const claimOf = async (slot: number) => (await venue.claimOf(slot))?.state

const actions = async () => {
  const found = []
  for await (const { kvs } of venue.keys.pages(keyspace.audit.prefix()))
    found.push(...kvs.map(kv => keyspace.audit.read(kv).action))
  return found.sort()
}

const block = (till: TestTerminal, releaseAt: string, last = 0) =>
  till.selling.blocks.block(by, {
    operationId: newId(),
    eventId,
    kind: 'press',
    reason: '',
    releaseAt,
    ranges: [{ areaId: hall.areaId, first: 0, last }],
  })

const reserve = async (till: TestTerminal, until: string, ...slots: number[]) => {
  const sale = newSale()
  await till.selling.hold(till.seller, { ...sale, wanted: seats(...slots) })
  await till.selling.reserve(till.seller, { ...sale, until })
  return sale.orderId
}

const look = async (...tills: TestTerminal[]) => {
  for (const till of tills) await till.caughtUp()
  await Promise.all(tills.map(till => till.expiry.look()))
}

describe('a block or reservation with a deadline', () => {
  it('row 34: is released exactly once after expiry, however many terminals see it', async () => {
    await using north = await start('T01')
    await using south = await start('T02')
    await using east = await start('T03')
    await block(north, fromNow(hourMs), 4)
    const orderId = await reserve(south, fromNow(hourMs), 7, 8)
    await look(north, south, east)
    expect([await claimOf(0), await claimOf(7)]).toEqual(['block', 'reservation'])

    passedMs = hourMs
    await look(north, south, east)
    // The customer may still come, so a reservation is kept until the event is over or a till needs its places.
    expect([await claimOf(0), await claimOf(4), await claimOf(7)]).toEqual([
      undefined,
      undefined,
      'reservation',
    ])
    passedMs = eventOverMs
    await look(north, south, east)
    expect(await claimOf(7)).toBeUndefined()
    const order = await venue.keys.get(keyspace.order.key(orderId))
    expect(order && keyspace.order.read(order).status).toBe('released')
    expect((await actions()).filter(action => /ran-out|expired/.test(action))).toEqual([
      'block-ran-out',
      'reservation-expired',
    ])
    await look(north, south, east)
    expect([north.replica.state.timedBlocks.size, north.replica.state.reservations.size]).toEqual([0, 0])
  })

  it('stays reserved while its festival is still running', async () => {
    const [kv] = await venue.all(keyspace.event.key(eventId))
    if (!kv) throw new Error('the small house has an event')
    const festival = { ...keyspace.event.read(kv), end: fromNow(2 * eventOverMs) }
    await venue.keys.txn({ compare: [], success: [put(kv.key, keyspace.event.encode(festival))] })
    await using north = await start('T01')
    await reserve(north, fromNow(hourMs), 3)
    passedMs = eventOverMs
    await look(north)
    expect(await claimOf(3)).toBe('reservation')
  })

  it('is released automatically by the timer', async () => {
    await using north = await start('T01')
    await block(north, fromNow(200))
    await expect.poll(() => claimOf(0)).toBeUndefined()
  })

  it('is picked up by a terminal that starts later', async () => {
    await using north = await start('T01')
    await reserve(north, fromNow(hourMs), 3)
    await block(north, fromNow(hourMs))
    north.expiry.close()
    await using south = await start('T02')
    passedMs = eventOverMs
    await look(south)
    expect([await claimOf(0), await claimOf(3)]).toEqual([undefined, undefined])
  })

  it('is not released if its deadline has since changed', async () => {
    await using north = await start('T01')
    const until = fromNow(hourMs)
    const orderId = await reserve(north, until, 3)
    const later = fromNow(2 * hourMs)
    await north.selling.extendReservation(north.seller, { orderId, operationId: newId(), until: later })
    const step = { orderId, operationId: newId(), why: 'expired' as const, until }
    const refused = await north.selling.releaseReservation(north.seller, step).catch((e: unknown) => e)
    expect(isRefusal(refused, 'EDITED_MEANWHILE')).toBe(true)

    await block(north, until)
    await north.caughtUp()
    const seen = [...north.replica.state.timedBlocks].map(([key, timed]) => ({ key, ...timed }))
    await north.selling.blocks.change(by, {
      operationId: newId(),
      eventId,
      ranges: [{ areaId: hall.areaId, first: 0, last: 0 }],
      releaseAt: later,
    })
    expect(await north.selling.blocks.releaseDue(seen)).toBe(0)
    expect([await claimOf(0), await claimOf(3)]).toEqual(['block', 'reservation'])
  })
})

describe('a terminal whose clock is off', () => {
  it('by an hour ahead releases nothing early', async () => {
    await using north = await start('T01')
    await using fast = await start('T02', hourMs)
    await Promise.all([beat('T01'), beat('T02', hourMs)])
    await block(north, fromNow(hourMs / 2))
    await reserve(north, fromNow(hourMs / 2), 3)
    await look(north, fast)
    expect([await claimOf(0), await claimOf(3)]).toEqual(['block', 'reservation'])
  })

  it('by an hour behind delays expiry only while that terminal is present', async () => {
    await using north = await start('T01')
    await using slow = await start('T02', -hourMs)
    await Promise.all([beat('T01', hourMs), beat('T02', -hourMs)])
    await block(north, fromNow(hourMs / 2))
    const orderId = await reserve(north, fromNow(hourMs / 2), 3)
    passedMs = hourMs / 2
    await look(north, slow)
    expect([await claimOf(0), await north.selling.overdue.list()]).toEqual(['block', []])
    await venue.keys.txn({ compare: [], success: [remove(keyspace.presence.key('T02'))] })
    await look(north, slow)
    expect([await claimOf(0), await north.selling.overdue.list()]).toMatchObject([undefined, [{ orderId }]])
  })

  it('makes expiry follow the slowest clock', () => {
    const at = Date.parse('2031-05-01T20:00:00Z')
    const shows = (...clocks: string[]) => new Map(clocks.map((clock, n) => [`T0${n}`, { clock, beat: 1 }]))
    expect(slowestClockMs(shows(), at)).toBe(at)
    expect(slowestClockMs(shows('2031-05-01T21:00:00Z', '2031-05-01T20:00:01Z'), at)).toBe(at)
    expect(slowestClockMs(shows('2031-05-01T21:00:00Z', '2031-05-01T19:00:00Z'), at)).toBe(at - hourMs)
  })
})
