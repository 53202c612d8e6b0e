import { describe, expect, it, vi } from 'vitest'
import { newId } from '#shared/base/ids'
import { isRefusal } from '#shared/contract/refusals'
import { detailsOf } from '#shared/events/event-details'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { put } from '../../cluster/etcd/txn'
import { keyspace, slotPart } from '../../data/keyspace'
import { sellStanding } from '../../tools/testing/buying'
import { refusedWith } from '../../tools/testing/refused'
import { newSale, seats, standing, type TestTerminal } from '../../tools/testing/terminal'
import { changeTicketType, smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import { readTypes } from './edits'

const { eventId, hall, floor } = smallVenue
const by = { username: 'ines' }
const areaId = floor.areaId

const venue = venueForEachTest()

const { start, claims } = venue

/** Adds ticket types with the longest allowed texts to the small venue. */
const openTicketTypes = async (count: number) => {
  const text = (type: string) =>
    keyspace.ticketType.encode({
      eventId,
      type,
      name: 'n'.repeat(80),
      note: 'n'.repeat(160),
      rank: 1,
      state: 'on-sale',
      limits: {},
      sells: { by: 'zones', zones: ['A', 'B', 'C'] },
      prices: Array.from({ length: 8 }, (_, n) => ({
        priceType: `price-type-${n}`,
        name: 'n'.repeat(40),
        priceMinor: 100_000,
      })),
    })
  for (let from = 0; from < count; from += 100) {
    const types = Array.from({ length: Math.min(100, count - from) }, (_, n) => `type-${from + n}`)
    const success = types.map(type => put(keyspace.ticketType.key(eventId, type), text(type)))
    await venue.keys.txn({ compare: [], success })
  }
}

describe('two managers editing concurrently', () => {
  it('do not unknowingly overwrite each other’s price, limit or capacity, and may both set the same value', async () => {
    await using north = await start('T01')
    await using south = await start('T02')
    const adult = { eventId, type: hall.ticketType, priceType: 'adult', seenMinor: hall.adultMinor }
    await north.events.setPrice(by, { ...adult, priceMinor: 45_00 })
    expect(
      await refusedWith('EDITED_MEANWHILE', south.events.setPrice(by, { ...adult, priceMinor: 50_00 })),
    ).toEqual({ what: 'Hall seat, Adult' })
    // A retry after a lost response succeeds.
    await north.events.setPrice(by, { ...adult, priceMinor: 45_00 })
    expect(await south.events.setPrice(by, { ...adult, seenMinor: 45_00, priceMinor: 50_00 })).toMatchObject({
      prices: [{ priceMinor: 50_00 }, {}],
    })

    const limit = { eventId, type: hall.ticketType, seenPerOrder: null }
    await north.events.setLimit(by, { ...limit, perOrder: 4 })
    await refusedWith('EDITED_MEANWHILE', south.events.setLimit(by, { ...limit, perOrder: 6 }))
    await south.events.setLimit(by, { ...limit, perOrder: 4 })

    const size = { eventId, areaId, seenCapacity: 200 }
    await north.events.setCapacity(by, { ...size, capacity: 150 })
    await south.caughtUp()
    await refusedWith('EDITED_MEANWHILE', south.events.setCapacity(by, { ...size, capacity: 300 }))
    await south.events.setCapacity(by, { ...size, seenCapacity: 150, capacity: 300 })
  })

  it('are told who lost the race, however close it was', async () => {
    await using north = await start('T01')
    await using south = await start('T02')
    for (let seenMinor = hall.adultMinor, n = 1; n <= 10; n++) {
      const step = { eventId, type: hall.ticketType, priceType: 'adult', seenMinor }
      const prices = [n * 1_00, n * 1_00 + 50]
      const told = await Promise.allSettled([
        north.events.setPrice(by, { ...step, priceMinor: prices[0] ?? 0 }),
        south.events.setPrice(by, { ...step, priceMinor: prices[1] ?? 0 }),
      ])
      const done = told.flatMap(({ status }, till) => (status === 'fulfilled' ? [till] : []))
      expect(done).toHaveLength(1)
      seenMinor = prices[done[0] ?? 0] ?? 0
    }
  })
})

/** Resizes the floor on behalf of a manager who has seen its current size. */
async function resize(till: TestTerminal, capacity: number) {
  await till.caughtUp()
  const area = keyspace.area.read((await venue.keys.get(keyspace.area.key(eventId, areaId))) ?? never())
  const withdrawn = area.kind === 'general-admission' ? (area.withdrawn?.length ?? 0) : 0
  return till.events.setCapacity(by, { eventId, areaId, capacity, seenCapacity: area.capacity - withdrawn })
}

describe('the size of a standing area', () => {
  it('shrinks no further than the claimed places, and grows again', async () => {
    await using north = await start()
    await sellStanding(north, 40)
    await north.caughtUp()
    const set = (capacity: number) => resize(north, capacity)
    const data = await refusedWith('CAPACITY_CLAIMED', set(39))
    expect(data).toEqual({ areaName: 'Floor', claimed: 40 })

    await set(45)
    await north.caughtUp()
    await sellStanding(north, 5)
    await north.caughtUp()
    expect(await refusedWith('SOLD_OUT', sellStanding(north, 1))).toMatchObject({ left: 0 })
    expect((await claims(areaId)).filter(({ state }) => state === 'sale')).toHaveLength(45)
    expect(await auditKeyspace(venue.keys)).toMatchObject({ violations: [] })

    await set(300)
    await north.caughtUp()
    expect(await claims(areaId)).toHaveLength(45)
    for (const count of [100, 100, 55]) {
      await sellStanding(north, count)
      await north.caughtUp()
    }
    await refusedWith('SOLD_OUT', sellStanding(north, 1))
  })

  it('is never oversold, however sales and edits race', async () => {
    await using north = await start('T01')
    await using south = await start('T02')
    let wanted = 200
    const shrink = async () => {
      for (const capacity of [160, 120, 80, 60]) {
        const outcome = await resize(north, capacity).then(
          () => 'done',
          (error: unknown) => (isRefusal(error) ? error.code : error),
        )
        if (outcome === 'done') wanted = capacity
        else expect(['CAPACITY_CLAIMED', 'EDITED_MEANWHILE']).toContain(outcome)
      }
    }
    const sell = async (till: TestTerminal) => {
      for (let n = 0; n < 30; n++)
        await sellStanding(till, 2).catch((error: unknown) => {
          if (!isRefusal(error)) throw error
        })
    }
    await Promise.all([shrink(), sell(south)])
    const area = keyspace.area.read((await venue.keys.get(keyspace.area.key(eventId, areaId))) ?? never())
    const sold = (await claims(areaId)).filter(({ state }) => state === 'sale')
    const withdrawn = (await claims(areaId)).filter(({ state }) => state === 'block')
    expect(area.capacity - withdrawn.length).toBe(wanted)
    expect(sold.length).toBeLessThanOrEqual(wanted)
    expect(Math.max(...sold.map(({ slot }) => slot))).toBeLessThan(area.capacity)
    expect(await auditKeyspace(venue.keys)).toMatchObject({ violations: [] })
  })

  it('refuses a sale, a hold and a block that were in flight when it shrank', async () => {
    await using north = await start('T01')
    await using south = await start('T02')
    const shrinkFirst = (capacity: number) => {
      const send = south.connection.txn.bind(south.connection)
      const sent = vi.spyOn(south.connection, 'txn').mockImplementationOnce(async (...message) => {
        await resize(north, capacity)
        sent.mockRestore()
        return send(...message)
      })
    }
    // Whichever two places the till picks from the old size, at least one is beyond the new size.
    shrinkFirst(1)
    await refusedWith('SOLD_OUT', sellStanding(south, 2))
    await resize(north, 100)
    await south.caughtUp()
    shrinkFirst(1)
    await refusedWith('SOLD_OUT', south.selling.hold(south.seller, { ...newSale(), wanted: standing(2) }))
    await resize(north, 100)
    await south.caughtUp()
    shrinkFirst(50)
    const step = { operationId: newId(), eventId, ranges: [{ areaId, first: 49, last: 50 }] }
    await refusedWith('NOT_FOUND', south.selling.blocks.block(by, { ...step, kind: 'house', reason: '' }))
    expect(await claims()).toEqual([])
  })

  it('keeps its withdrawn numbers until it grows', async () => {
    await using north = await start()
    await venue.keys.txn({
      compare: [],
      success: [
        put(
          keyspace.claim.key(eventId, areaId, slotPart(199)),
          keyspace.claim.encode({ state: 'block', kind: 'house', reason: '', by: 'ines' }),
        ),
      ],
    })
    await north.caughtUp()
    await resize(north, 150)
    const [first] = (await claims(areaId)).filter(
      claim => claim.state === 'block' && claim.kind === 'withdrawn',
    )
    const slot = first?.slot ?? never()
    const step = { operationId: newId(), eventId, ranges: [{ areaId, first: slot, last: slot }] }
    await refusedWith('NOT_BLOCKED', north.selling.blocks.unblock(by, step))
    await refusedWith(
      'NOT_FOUND',
      north.events.setCapacity(by, { eventId, areaId: hall.areaId, capacity: 5, seenCapacity: 20 }),
    )
  })
})

describe('a ticket on sale', () => {
  it('cannot be held after its sale ends or its event closes, or beyond its limit', async () => {
    await using north = await start('T01')
    await using south = await start('T02')
    const hold = () => south.selling.hold(south.seller, { ...newSale(), wanted: seats(0, 1) })
    const reopened = async () => {
      await south.caughtUp()
      const { stored } = await hold()
      await south.selling.release(stored.basketId)
    }
    const past = new Date(Date.now() - 60_000).toISOString()
    const future = new Date(Date.now() + 60_000).toISOString()
    const setWindow = async (salesFrom: string | null, salesUntil: string | null) => {
      const seen = detailsOf(
        keyspace.event.read((await venue.keys.get(keyspace.event.key(eventId))) ?? never()),
      )
      await north.events.edit(by, { eventId, seen, wanted: { ...seen, salesFrom, salesUntil } })
    }
    // No need to wait for the other till's replica, because its transaction fails if the revisions it has seen are stale.
    await setWindow(null, past)
    expect(await refusedWith('NOT_ON_SALE', hold())).toMatchObject({ reason: 'ended' })
    await setWindow(null, null)
    await reopened()
    await setWindow(future, null)
    expect(await refusedWith('NOT_ON_SALE', hold())).toMatchObject({
      reason: 'not-yet',
      start: expect.any(String),
    })
    await setWindow(null, null)
    await reopened()
    await north.events.setEventState(by, { eventId, state: 'closed' })
    expect(await refusedWith('NOT_ON_SALE', hold())).toMatchObject({ reason: 'closed' })
    await north.events.setEventState(by, { eventId, state: 'on-sale' })
    await reopened()
    const type = hall.ticketType
    await changeTicketType(venue.keys, type, { salesUntil: past })
    expect(await refusedWith('NOT_ON_SALE', hold())).toMatchObject({ reason: 'ended' })
    await changeTicketType(venue.keys, type, { salesUntil: undefined })
    await reopened()
    await north.events.setLimit(by, { eventId, type, perOrder: 1, seenPerOrder: null })
    expect(await refusedWith('LIMIT_EXCEEDED', hold())).toMatchObject({ limit: 1 })
    await north.events.setLimit(by, { eventId, type, perOrder: null, seenPerOrder: 1 })
    await reopened()
  })
})

function never(): never {
  throw new Error('it is not there')
}

describe('an event with many ticket types', () => {
  it('is edited and cancelled atomically with the maximum number of types', async () => {
    await using north = await start('T01')
    await openTicketTypes(498)
    await north.events.setEventState(by, { eventId, state: 'closed' })
    await north.caughtUp()
    await resize(north, 300)
    await north.events.cancel(by, { eventId })
    const prefix = keyspace.ticketType.prefix(eventId)
    const { kvs } = await venue.keys.range(prefix, `${prefix.slice(0, -1)};`)
    expect(new Set(kvs.map(kv => keyspace.ticketType.read(kv).state))).toEqual(new Set(['closed']))
    expect(new Set(kvs.map(kv => kv.modRevision)).size).toBe(1)
  })

  it('is edited without losing a concurrently created or edited ticket type', async () => {
    await using north = await start('T01')
    await openTicketTypes(200)
    const types = await readTypes(venue.keys, eventId)
    const isAsRead = async () => (await venue.keys.txn({ compare: types.unchanged, success: [] })).succeeded
    expect(await isAsRead()).toBe(true)
    await north.events.setLimit(by, { eventId, type: 'type-150', perOrder: 4, seenPerOrder: null })
    expect(await isAsRead()).toBe(false)
  })

  it('is edited without restoring a concurrently removed ticket type', async () => {
    await using north = await start('T01')
    const types = await readTypes(venue.keys, eventId)
    await north.events.removeTicketType(by, { eventId, type: hall.ticketType })
    expect(types.kvs.map(kv => kv.key)).toContain(keyspace.ticketType.key(eventId, hall.ticketType))
    expect((await venue.keys.txn({ compare: types.unchanged, success: [] })).succeeded).toBe(false)
  })

  it('reports when there are more types than an edit can write', async () => {
    await using north = await start('T01')
    await openTicketTypes(499)
    await refusedWith('LIMIT_EXCEEDED', north.events.cancel(by, { eventId }))
    await refusedWith('LIMIT_EXCEEDED', north.events.setEventState(by, { eventId, state: 'closed' }))
  })
})
