import { describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { refusedWith } from '../../../tools/testing/refused'
import { cash, held, newSale, seats, type TestTerminal } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'
import { venueForEachTest } from '../../../tools/testing/venue-for-each-test'

const { eventId, hall } = smallVenue

const venue = venueForEachTest()

const { start } = venue

const { claimOf } = venue

const place = (slot: number) => ({ eventId, areaId: hall.areaId, slot })

const auditOf = async (terminalId: string) =>
  (await venue.all(keyspace.audit.prefix(terminalId))).map(kv => keyspace.audit.read(kv))

const tillOf = async (till: TestTerminal) => {
  const stop = new AbortController()
  for await (const item of till.selling.till.follow(undefined, stop.signal)) {
    stop.abort()
    return item.value.baskets
  }
  throw new Error('the till told nothing')
}

const settings = (value: { asideTtlMs?: number; maxExtensions?: number }) =>
  venue.keys.txn({
    compare: [],
    success: [
      put(keyspace.config.selling.key(), keyspace.config.selling.encode({ holdTtlMs: 60_000, ...value })),
    ],
  })

describe('extending a basket', () => {
  it('keeps the basket and claims on their renewed lease, past the first deadline', async () => {
    await using till = await start('T01', { holdTtlMs: 3_000 })
    const { basketId, basket } = await held(till, 0)
    const { deadline, leaseId, modRevision } = { ...basket }
    await expect.poll(() => venue.keys.leases.timeToLive(leaseId)).toBeLessThan(121)
    const longer = await till.selling.baskets.extend(till.seller, { basketId, newBasketId: newId() })
    expect(longer).toMatchObject({ leaseId, stored: { basketId, extensions: 1 } })
    expect(longer.modRevision).toBeGreaterThan(modRevision)
    expect(longer.deadline).toBeGreaterThan(deadline)
    expect((await claimOf(0))?.leaseId).toBe(leaseId)
    await expect.poll(() => performance.now() > deadline + 50).toBe(true)
    expect(await claimOf(0)).toMatchObject({ state: 'hold' })
    await expect.poll(() => claimOf(0)).toBeUndefined()
  })

  it('is allowed up to the venue’s limit, and then refused', async () => {
    await settings({ maxExtensions: 2 })
    await using till = await start()
    const { basketId } = await held(till, 0)
    const extend = () => till.selling.baskets.extend(till.seller, { basketId, newBasketId: newId() })
    await extend()
    await extend()
    expect(await refusedWith('HELD_LONG_ENOUGH', extend())).toEqual({ limit: 2 })
  })

  it('is refused for a basket whose lease has expired, like every other step on it', async () => {
    await using till = await start()
    const { basketId, basket } = await held(till, 0)
    await venue.keys.leases.revoke(basket.leaseId)
    await refusedWith(
      'HOLD_EXPIRED',
      till.selling.baskets.extend(till.seller, { basketId, newBasketId: newId() }),
    )
  })
})

describe('a parked basket', () => {
  it('becomes a new basket on a new lease, leaves the till, and can be recalled at any terminal, but by only one of two', async () => {
    await using north = await start('T01')
    await using south = await start('T02')
    await using east = await start('T03')
    const { basketId, basket } = await held(north, 0, 1)
    const aside = await north.selling.baskets.putAside(north.seller, {
      basketId,
      newBasketId: newId(),
      customerName: 'Ms Okafor',
    })
    expect(aside.leaseId).not.toBe(basket.leaseId)
    expect(await venue.keys.leases.timeToLive(aside.leaseId)).toBeGreaterThan(3_600)
    expect(await claimOf(0)).toMatchObject({ basketId: aside.stored.basketId, leaseId: aside.leaseId })
    expect(await venue.keys.get(basket.key)).toBeUndefined()
    expect(await tillOf(north)).toEqual([])

    // Revoking the old lease deletes nothing.
    await venue.keys.leases.revoke(basket.leaseId)
    const name = { terminalId: 'T01', basketId: aside.stored.basketId }
    const recall = (till: TestTerminal, sale = newSale()) =>
      till.selling.baskets.recall(till.seller, { ...name, newBasketId: sale.basketId, orderId: sale.orderId })
    const [one, other] = await Promise.allSettled([recall(south), recall(east)])
    const won = [one, other].flatMap(each => (each.status === 'fulfilled' ? [each.value] : []))
    expect(won).toHaveLength(1)
    const winner = won[0]?.stored.terminalId === 'T02' ? south : east
    const recalledId = won[0]?.stored.basketId ?? ''
    expect(won[0]?.stored).not.toHaveProperty('aside.customerName')
    expect((await tillOf(winner)).map(each => each.lines.length)).toEqual([2])
    const { order } = await winner.selling.commit(winner.seller, {
      basketId: recalledId,
      orderId: newId(),
      payments: cash(2 * hall.adultMinor),
    })
    expect(order.status).toBe('sold')
    expect(await claimOf(1)).toMatchObject({ state: 'sale', leaseId: undefined })
  })

  it('is parked once, however often the request is sent', async () => {
    await using till = await start()
    const { basketId } = await held(till, 0)
    const input = { basketId, newBasketId: newId(), customerName: 'Mr Silva' }
    const asides = await Promise.all([1, 2, 3].map(() => till.selling.baskets.putAside(till.seller, input)))
    expect(new Set(asides.map(aside => aside.modRevision)).size).toBe(1)
    expect(await auditOf('T01')).toHaveLength(1)
  })

  it('is released when it expires, and survives a restart of its terminal until then', async () => {
    await settings({ asideTtlMs: 60_000 })
    const before = await start()
    const { basketId } = await held(before, 0)
    const gone = await held(before, 1)
    const aside = await before.selling.baskets.putAside(before.seller, {
      basketId,
      newBasketId: newId(),
      customerName: 'Ms Okafor',
      forMs: 120_000,
    })
    // The time is capped at the venue's limit, and the lease lasts two minutes longer.
    expect(await venue.keys.leases.timeToLive(aside.leaseId)).toBeLessThanOrEqual(180)
    before.crash()
    await using after = await start()
    expect(await venue.keys.get(gone.basket.key)).toBeUndefined()
    expect(await claimOf(0)).toMatchObject({ state: 'hold' })
    const sale = newSale()
    const back = await after.selling.baskets.recall(after.seller, {
      terminalId: 'T01',
      basketId: aside.stored.basketId,
      newBasketId: sale.basketId,
      orderId: sale.orderId,
    })
    expect(back.stored.lines).toHaveLength(1)
  })

  it('is the only kind that can be recalled', async () => {
    await using north = await start('T01')
    await using south = await start('T02')
    const { basketId } = await held(north, 0)
    const { basketId: newBasketId, orderId } = newSale()
    await refusedWith(
      'NOT_FOUND',
      south.selling.baskets.recall(south.seller, { terminalId: 'T01', basketId, newBasketId, orderId }),
    )
  })
})

describe('a supervisor', () => {
  const chief = { username: 'ines', name: 'Ines Calder', approvedBy: 'ines' }

  it('takes over the basket of a running terminal, which is told who took it', async () => {
    await using north = await start('T01')
    await using south = await start('T02')
    const { basketId } = await held(north, 0)
    const { basketId: newBasketId, orderId } = newSale()
    await south.selling.baskets.takeOver(chief, { terminalId: 'T01', basketId, newBasketId, orderId })
    await expect.poll(() => tillOf(north)).toEqual([])
    for (const step of [
      north.selling.commit(north.seller, { basketId, orderId: newId(), payments: cash(40_00) }),
      north.selling.hold(north.seller, { basketId, orderId: newId(), wanted: seats(1) }),
      north.selling.baskets.extend(north.seller, { basketId, newBasketId: newId() }),
    ])
      expect(await refusedWith('BASKET_TAKEN', step)).toMatchObject({
        how: 'taken-over',
        byName: 'Ines Calder',
        terminalId: 'T02',
      })
    await south.selling.commit(chief, { basketId: newBasketId, orderId, payments: cash(40_00) })
    expect(await claimOf(0)).toMatchObject({ state: 'sale', terminalId: 'T02' })
    expect((await auditOf('T02'))[0]).toMatchObject({ action: 'basket-taken-over', actor: 'ines' })
  })

  it('takes over and releases the baskets left by a crashed terminal', async () => {
    const dead = await start('T01')
    await using south = await start('T02')
    const [a, b] = [await held(dead, 0), await held(dead, 1, 2)]
    dead.crash()
    await south.caughtUp()
    const { baskets } = south.selling
    const sale = newSale()
    await baskets.takeOver(chief, {
      terminalId: 'T01',
      basketId: a.basketId,
      newBasketId: sale.basketId,
      orderId: sale.orderId,
    })
    await baskets.free(chief, { terminalId: 'T01', basketId: b.basketId, places: [place(1)] })
    expect(await claimOf(1)).toBeUndefined()
    // The remaining basket and claim keep their lease.
    expect((await venue.keys.get(b.basket.key))?.leaseId).toBe(b.basket.leaseId)
    expect((await claimOf(2))?.leaseId).toBe(b.basket.leaseId)
    await baskets.free(chief, { terminalId: 'T01', basketId: b.basketId })
    expect(await venue.keys.get(b.basket.key)).toBeUndefined()
    expect(await claimOf(2)).toBeUndefined()
    expect((await tillOf(south)).flatMap(each => each.lines.map(line => line.slot))).toEqual([0])
    expect((await auditOf('T02')).map(record => record.action)).toEqual([
      'basket-taken-over',
      'basket-freed',
      'basket-freed',
    ])
    await refusedWith('BASKET_TAKEN', baskets.free(chief, { terminalId: 'T01', basketId: b.basketId }))
  })

  it('and the cashier act concurrently: exactly one of them gets the basket', async () => {
    await using north = await start('T01')
    await using south = await start('T02')
    for (let slot = 0; slot < 8; slot++) {
      const { basketId } = await held(north, slot)
      const { basketId: newBasketId, orderId } = newSale()
      const outcomes = await Promise.allSettled([
        north.selling.commit(north.seller, { basketId, orderId: newId(), payments: cash(40_00) }),
        south.selling.baskets.takeOver(chief, { terminalId: 'T01', basketId, newBasketId, orderId }),
      ])
      expect(outcomes.filter(({ status }) => status === 'fulfilled')).toHaveLength(1)
    }
  })
})
