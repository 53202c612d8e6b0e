import { beforeEach, describe, expect, it, vi } from 'vitest'
import { newId } from '#shared/base/ids'
import { ClusterFailure } from '../../../cluster/etcd/model'
import { put, writesIn } from '../../../cluster/etcd/txn'
import { keyspace, slotPart } from '../../../data/keyspace'
import { refusedWith } from '../../../tools/testing/refused'
import { cash, newSale, seats, type TestTerminal } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'
import { venueForEachTest } from '../../../tools/testing/venue-for-each-test'

const { eventId, hall } = smallVenue
const by = { username: 'ines', name: 'Ines Calder' }
const inAnHour = () => new Date(Date.now() + 3_600_000).toISOString()

const venue = venueForEachTest({ floor: 3_000, audited: false })
let north: TestTerminal
let south: TestTerminal

beforeEach(async () => {
  north = await venue.start('T01')
  south = await venue.start('T02')
})

const range = (areaId: string, first: number, last = first) => ({ areaId, first, last })
const step = (...ranges: ReturnType<typeof range>[]) => ({ operationId: newId(), eventId, ranges })
const press = { kind: 'press' as const, reason: 'The evening paper' }

const { claimOf } = venue

const claims = async () => await venue.all(keyspace.claim.prefix(eventId))

const trail = async (terminalId = 'T01') =>
  (await venue.all(keyspace.audit.prefix(terminalId))).map(kv => ({
    ...keyspace.audit.read(kv),
    modRevision: kv.modRevision,
  }))

const wantedBlock = (slot: number) => {
  const { areaId, ticketType } = hall
  return { eventId, areaId, slot, ticketType, priceType: 'adult' }
}

describe('blocking', () => {
  it('takes places off sale, with its audit record at the same revision', async () => {
    await north.selling.blocks.block(by, { ...step(range('hall', 0, 2)), ...press, releaseAt: inAnHour() })
    const claim = await claimOf(1)
    expect(claim).toMatchObject({ state: 'block', ...press, by: 'ines', leaseId: undefined })
    expect(await trail()).toMatchObject([
      {
        actor: 'ines',
        action: 'blocked',
        detail: { ...press, count: 3, places: { hall: '0–2' } },
        modRevision: claim?.modRevision,
      },
    ])
    await south.caughtUp()
    const data = await refusedWith(
      'SEAT_TAKEN',
      south.selling.hold(south.seller, { ...newSale(), wanted: seats(2, 3) }),
    )
    expect(data).toMatchObject({ taken: [{ slot: 2, placeLabel: 'Row A, seat 3', state: 'block' }] })
  })

  it('blocks all places or none, and reports who has the taken ones', async () => {
    await south.selling.hold(south.seller, { ...newSale(), wanted: seats(4) })
    const data = await refusedWith(
      'SEAT_TAKEN',
      north.selling.blocks.block(by, { ...step(range('hall', 0, 9)), ...press }),
    )
    expect(data).toMatchObject({
      taken: [{ slot: 4, placeLabel: 'Row A, seat 5', state: 'hold', terminalId: 'T02' }],
    })
    expect(await claims()).toHaveLength(1)
    expect(await trail()).toEqual([])
  })

  it('blocks two thousand places in one transaction', async () => {
    const blocked = await north.selling.blocks.block(by, {
      ...step(range('floor', 0, 1_979), range('hall', 0, 19)),
      ...press,
    })
    expect(blocked).toEqual({ count: 2_000 })
    const found = await claims()
    expect(found).toHaveLength(2_000)
    expect(new Set(found.map(kv => kv.modRevision)).size).toBe(1)
  })

  it('blocks every second place, with more runs than a transaction can compare, and still never blocks a taken one', async () => {
    const every = (first: number) => Array.from({ length: 400 }, (_, n) => range('floor', first + n * 2))
    await venue.keys.txn({
      compare: [],
      success: [put(keyspace.claim.key(eventId, 'floor', slotPart(400)), 'planted by hand')],
    })
    const data = await refusedWith(
      'SEAT_TAKEN',
      north.selling.blocks.block(by, { ...step(...every(0)), ...press }),
    )
    expect(data).toMatchObject({ taken: [{ slot: 400, placeLabel: 'Floor', state: 'block' }] })
    expect(await claims()).toHaveLength(1)
    expect(await north.selling.blocks.block(by, { ...step(...every(1)), ...press })).toEqual({ count: 400 })
    expect(await claims()).toHaveLength(401)
  })

  it('gives a contested seat to a block or to a basket, every time', async () => {
    for (let slot = 0; slot < 20; slot++) {
      const tries = await Promise.allSettled([
        north.selling.blocks.block(by, { ...step(range('hall', slot)), ...press }),
        south.selling.hold(south.seller, { ...newSale(), wanted: seats(slot) }),
      ])
      expect(tries.filter(outcome => outcome.status === 'fulfilled')).toHaveLength(1)
    }
  })

  it.each([
    ['a slot outside the area', range('floor', 2_999, 3_000), 'NOT_FOUND'],
    ['a seat that is none', range('hall', 20), 'NOT_FOUND'],
    ['an area that is none', range('balcony', 0), 'NOT_FOUND'],
    ['too many', range('floor', 0, 2_000), 'LIMIT_EXCEEDED'],
  ] as const)('refuses %s', async (_what, asked, code) => {
    await refusedWith(code, north.selling.blocks.block(by, { ...step(asked), ...press }))
    expect(await claims()).toEqual([])
  })

  it('refuses to end in the past', async () => {
    const releaseAt = new Date(Date.now() - 1).toISOString()
    await refusedWith(
      'IN_THE_PAST',
      north.selling.blocks.block(by, { ...step(range('hall', 0)), ...press, releaseAt }),
    )
  })

  it('reports a manually planted claim, and does not sell, block or release its place', async () => {
    const key = keyspace.claim.key(eventId, hall.areaId, slotPart(7))
    await venue.keys.txn({ compare: [], success: [put(key, '{"v":1,"state":"mine"}')] })
    await north.caughtUp()
    expect([...north.replica.state.unreadable.keys()]).toEqual([key])
    const taken = { taken: [{ slot: 7, state: 'block' }] }
    const hold = north.selling.hold(north.seller, { ...newSale(), wanted: seats(7) })
    expect(await refusedWith('SEAT_TAKEN', hold)).toMatchObject(taken)
    const block = north.selling.blocks.block(by, { ...step(range('hall', 5, 8)), ...press })
    expect(await refusedWith('SEAT_TAKEN', block)).toMatchObject(taken)
    await refusedWith('NOT_BLOCKED', north.selling.blocks.unblock(by, step(range('hall', 7))))
    expect((await venue.keys.get(key))?.value).toBe('{"v":1,"state":"mine"}')
  })
})

describe('a block', () => {
  it('can be changed and lifted as long as it is still a block', async () => {
    await north.selling.blocks.block(by, { ...step(range('hall', 0, 4)), ...press, releaseAt: inAnHour() })
    await north.selling.blocks.change(by, {
      ...step(range('hall', 0, 1)),
      kind: 'technical',
      reason: 'A camera stands here',
      releaseAt: null,
    })
    expect(await claimOf(0)).toMatchObject({ kind: 'technical', reason: 'A camera stands here' })
    expect(await claimOf(0)).not.toHaveProperty('releaseAt')
    expect(await claimOf(2)).toMatchObject(press)

    expect(await south.selling.blocks.unblock(by, step(range('hall', 0, 3)))).toEqual({ count: 4 })
    expect(await claims()).toHaveLength(1)
    const data = await refusedWith('NOT_BLOCKED', north.selling.blocks.unblock(by, step(range('hall', 3, 4))))
    expect(data).toEqual({ places: [{ eventId, areaId: 'hall', slot: 3 }] })
    expect((await trail()).map(({ action }) => action)).toEqual(['blocked', 'block-changed'])
    expect(await trail('T02')).toMatchObject([{ action: 'unblocked', detail: { count: 4 } }])
  })

  it('of a thousand places is lifted in one step, even if they are scattered', async () => {
    const scattered = Array.from({ length: 1_000 }, (_, n) => range('floor', n * 2))
    for (const ranges of [[range('floor', 0, 999)], scattered]) {
      await north.selling.blocks.block(by, { ...step(...ranges), ...press })
      expect(await north.selling.blocks.unblock(by, step(...ranges))).toEqual({ count: 1_000 })
      expect(await claims()).toEqual([])
    }
    expect(await trail()).toHaveLength(4)
  })

  it('is lifted once, however often or late the request is repeated', async () => {
    await north.selling.blocks.block(by, { ...step(range('hall', 0, 3)), ...press })
    const lift = step(range('hall', 0, 3))
    const both = [north.selling.blocks.unblock(by, lift), north.selling.blocks.unblock(by, lift)]
    expect(await Promise.all(both)).toEqual([{ count: 4 }, { count: 4 }])
    const entry = { actor: 'mira', action: 'till-given-up' as const, subject: 'order:o', detail: {} }
    for (let n = 0; n < 250; n++) await north.auditLog.administer({ compare: [], success: [], entry })
    await south.selling.blocks.block(by, { ...step(range('hall', 0)), ...press })
    expect(await north.selling.blocks.unblock(by, lift)).toEqual({ count: 4 })
    expect(await claimOf(0)).toMatchObject({ state: 'block' })
    await refusedWith('NOT_BLOCKED', north.selling.blocks.unblock(by, step(range('hall', 0, 3))))
  })

  it.each([1, 250])('of %i places is not lifted at all if one is sold concurrently', async count => {
    const all = range('floor', 0, count - 1)
    await north.selling.blocks.block(by, { ...step(all), ...press })
    await north.caughtUp()
    const wanted = [{ ...wantedBlock(all.last), areaId: 'floor', ticketType: 'floor' }]
    const { administer } = north.auditLog
    vi.spyOn(north.auditLog, 'administer').mockImplementationOnce(async planned => {
      await south.selling.blocks.unblockIntoBasket(by, { ...newSale(), operationId: newId(), wanted })
      return administer(planned)
    })
    const data = await refusedWith('NOT_BLOCKED', north.selling.blocks.unblock(by, step(all)))
    expect(data).toMatchObject({ places: [{ slot: all.last }] })
    expect(await claimOf(all.last, 'floor')).toMatchObject({ state: 'hold', terminalId: 'T02' })
    expect(await claims()).toHaveLength(count)
  })

  it('is not sold if it is concurrently lifted and then taken by someone else', async () => {
    await north.selling.blocks.block(by, { ...step(range('hall', 0)), ...press })
    const { administerInTurn } = north.auditLog
    vi.spyOn(north.auditLog, 'administerInTurn').mockImplementationOnce(async planned => {
      await south.selling.blocks.unblock(by, step(range('hall', 0)))
      await south.selling.hold(south.seller, { ...newSale(), wanted: seats(0) })
      return administerInTurn(planned)
    })
    const into = { ...newSale(), operationId: newId(), wanted: [wantedBlock(0)] }
    await refusedWith('NOT_BLOCKED', north.selling.blocks.unblockIntoBasket(by, into))
    expect(await claimOf(0)).toMatchObject({ state: 'hold', terminalId: 'T02' })
  })

  it('moves into a new or existing basket in one step', async () => {
    await north.selling.blocks.block(by, { ...step(range('hall', 0, 4)), ...press })
    await north.caughtUp()
    const sale = newSale()
    const opened = await north.selling.blocks.unblockIntoBasket(by, {
      ...sale,
      operationId: newId(),
      wanted: [wantedBlock(0), wantedBlock(1)],
    })
    expect(await claimOf(0)).toMatchObject({
      state: 'hold',
      basketId: sale.basketId,
      leaseId: opened.leaseId,
      modRevision: opened.modRevision,
    })
    await north.selling.hold(north.seller, { ...sale, wanted: seats(9) })
    await north.selling.blocks.unblockIntoBasket(by, {
      ...sale,
      operationId: newId(),
      wanted: [wantedBlock(2)],
    })
    const receipt = await north.selling.commit(north.seller, { ...sale, payments: cash(4 * hall.adultMinor) })
    expect(receipt.order.lines.map(line => line.slot)).toEqual([0, 1, 9, 2])
    expect(await claimOf(2)).toMatchObject({ state: 'sale', orderId: sale.orderId })
    expect(await claimOf(3)).toMatchObject({ state: 'block' })
    await refusedWith(
      'NOT_BLOCKED',
      north.selling.blocks.unblockIntoBasket(by, {
        ...newSale(),
        operationId: newId(),
        wanted: [wantedBlock(3), wantedBlock(2)],
      }),
    )
    expect(await claimOf(3)).toMatchObject({ state: 'block' })
  })

  it('moves into only one of two competing baskets', async () => {
    await north.selling.blocks.block(by, { ...step(range('hall', 0, 19)), ...press })
    await Promise.all([north.caughtUp(), south.caughtUp()])
    for (let slot = 0; slot < 10; slot++) {
      const tries = await Promise.allSettled(
        [north, south].map(till =>
          till.selling.blocks.unblockIntoBasket(by, {
            ...newSale(),
            operationId: newId(),
            wanted: [wantedBlock(slot)],
          }),
        ),
      )
      expect(tries.filter(outcome => outcome.status === 'fulfilled')).toHaveLength(1)
    }
  })
})

describe('when the response is lost', () => {
  /** Runs `work`, dropping the responses to its next two writes even though both reach the cluster. */
  const unheard = async <T>(work: () => Promise<T>): Promise<T> => {
    const send = north.connection.txn.bind(north.connection)
    let writes = 0
    const sent = vi.spyOn(north.connection, 'txn').mockImplementation(async (txn, options) => {
      const answer = await send(txn, options)
      if (writesIn(txn.success).length === 0 || ++writes > 2) return answer
      throw new ClusterFailure('outcome-unknown', 'the answer was lost')
    })
    const result = await work()
    expect(writes).toBeGreaterThan(2)
    sent.mockRestore()
    return result
  }

  it('a step is applied once, and repeating it gives the same result', async () => {
    const block = { ...step(range('hall', 0, 4)), ...press }
    await unheard(() => north.selling.blocks.block(by, block))
    const { modRevision } = (await claimOf(0)) ?? {}
    expect(await north.selling.blocks.block(by, block)).toEqual({ count: 5 })
    expect((await claimOf(0))?.modRevision).toBe(modRevision)

    const change = { ...step(range('hall', 0, 4)), reason: 'Another paper' }
    await unheard(() => north.selling.blocks.change(by, change))
    expect(await north.selling.blocks.change(by, change)).toEqual({ count: 5 })

    const unblock = step(range('hall', 0, 4))
    await unheard(() => north.selling.blocks.unblock(by, unblock))
    await south.caughtUp()
    await south.selling.hold(south.seller, { ...newSale(), wanted: seats(0) })
    expect(await north.selling.blocks.unblock(by, unblock)).toEqual({ count: 5 })
    expect(await claimOf(0)).toMatchObject({ state: 'hold', terminalId: 'T02' })
    expect((await trail()).map(({ action }) => action)).toEqual(['blocked', 'block-changed', 'unblocked'])
  })

  it('a block is added to the basket once', async () => {
    await north.selling.blocks.block(by, { ...step(range('hall', 0)), ...press })
    await north.caughtUp()
    const into = { ...newSale(), operationId: newId(), wanted: [wantedBlock(0)] }
    const basket = await unheard(() => north.selling.blocks.unblockIntoBasket(by, into))
    expect(basket.stored.lines.map(line => line.slot)).toEqual([0])
    const again = await north.selling.blocks.unblockIntoBasket(by, into)
    expect(again.stored.lines).toHaveLength(1)
    expect(await claimOf(0)).toMatchObject({ state: 'hold', basketId: into.basketId })
  })
})
