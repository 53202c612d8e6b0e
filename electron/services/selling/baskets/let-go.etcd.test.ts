import { describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { Connection, Txn } from '../../../cluster/etcd/model'
import { keyspace, slotPart } from '../../../data/keyspace'
import { cash, held, newSale, type TestTerminal } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'
import { venueForEachTest } from '../../../tools/testing/venue-for-each-test'
import { freeStep } from './relocation-transactions'

const { eventId, hall } = smallVenue
const chief = { username: 'ines', name: 'Ines Calder', approvedBy: 'ines' }

const venue = venueForEachTest()

const start = (id: string, endpoints?: string[]) => venue.start(id, endpoints && { endpoints })

const isClaimed = async (slot: number) =>
  (await venue.keys.get(keyspace.claim.key(eventId, hall.areaId, slotPart(slot)))) !== undefined

const takenOver = async (till: TestTerminal, basketId: string) => {
  const sale = newSale()
  const name = { terminalId: 'T01', basketId, newBasketId: sale.basketId, orderId: sale.orderId }
  await till.selling.baskets.takeOver(chief, name)
  return sale
}

const tillOf = async (till: TestTerminal) => {
  for await (const item of till.selling.till.follow(undefined, undefined)) return item.value.baskets
  throw new Error('the till told nothing')
}

/** Starts T01 so that its request to delete the basket `basketId()` always arrives just after `others` has run. */
const startTooLate = (basketId: () => string, others: () => Promise<unknown>) => {
  const deletes = (txn: Txn) =>
    txn.success.some(op => op.op === 'delete' && op.key === keyspace.basket.key('T01', basketId()))
  const late = (): Connection => {
    const real = venue.cluster.connection(venue.namespace, { seed: 'T01' })
    return {
      ...real,
      async txn(txn, options) {
        if (deletes(txn)) await others()
        return real.txn(txn, options)
      },
    }
  }
  return venue.start('T01', { connection: late })
}

describe('a basket that is released while someone else changes it', () => {
  it('is released in its latest state', async () => {
    await using south = await start('T02')
    let basketId = ''
    let places = [{ eventId, areaId: hall.areaId, slot: 1 }]
    await using north = await startTooLate(
      () => basketId,
      async () => {
        if (places.length > 0)
          await south.selling.baskets.free(chief, { terminalId: 'T01', basketId, places })
        places = []
      },
    )
    basketId = (await held(north, 0, 1)).basketId
    await north.selling.release(basketId)
    expect(await tillOf(north)).toEqual([])
    expect(await isClaimed(0)).toBe(false)
    expect(await venue.keys.get(keyspace.basket.key('T01', basketId))).toBeUndefined()
  })

  it('is not reported as released if it was taken over', async () => {
    await using south = await start('T02')
    let basketId = ''
    await using north = await startTooLate(
      () => basketId,
      async () => {
        await takenOver(south, basketId)
        await north.caughtUp()
      },
    )
    basketId = (await held(north, 0)).basketId
    await expect(north.selling.release(basketId)).rejects.toMatchObject({
      code: 'BASKET_TAKEN',
      data: { how: 'taken-over', byName: chief.name, terminalId: 'T02' },
    })
    expect(await isClaimed(0)).toBe(true)
    expect(await tillOf(south)).toHaveLength(1)
  })

  it('stays open, and reports this, if it loses the race every time', async () => {
    let basketId = ''
    let busy = true
    await using north = await startTooLate(
      () => basketId,
      async () => {
        const key = keyspace.basket.key('T01', basketId)
        const kv = await venue.keys.get(key)
        if (!kv || !busy) return
        const stored = keyspace.basket.read(kv)
        await venue.keys.txn(freeStep({ key, stored, modRevision: kv.modRevision }, stored, []))
      },
    )
    basketId = (await held(north, 0)).basketId
    await expect(north.selling.release(basketId)).rejects.toMatchObject({ code: 'BASKET_CHANGED' })
    expect(await tillOf(north)).toMatchObject([{ basketId, lines: [{ slot: 0 }] }])
    busy = false
    await north.selling.release(basketId)
    expect(await isClaimed(0)).toBe(false)
  })
})

describe('after a crash', () => {
  it('a basket that this terminal had recalled or taken over is released at the next start', async () => {
    await using north = await start('T01')
    const south = await start('T02')
    const aside = await north.selling.baskets.putAside(north.seller, {
      basketId: (await held(north, 0)).basketId,
      newBasketId: newId(),
      customerName: 'Ms Okafor',
    })
    const { basketId: newBasketId, orderId } = newSale()
    await south.selling.baskets.recall(south.seller, {
      terminalId: 'T01',
      basketId: aside.stored.basketId,
      newBasketId,
      orderId,
    })
    await takenOver(south, (await held(north, 1)).basketId)
    south.crash()
    await using again = await start('T02')
    expect([await isClaimed(0), await isClaimed(1)]).toEqual([false, false])
    await again.caughtUp()
    await expect.poll(() => tillOf(again)).toEqual([])
  })
})

describe('a till that was disconnected while its basket was taken', () => {
  it('reports who has it, or that this is unknown if it has already been sold', {
    timeout: 30_000,
  }, async () => {
    const proxy = await venue.proxy()
    await using north = await start('T01', [proxy.address])
    await using south = await start('T02')
    const [kept, sold] = [await held(north, 0), await held(north, 1)]
    proxy.refuse()
    proxy.cut()
    await takenOver(south, kept.basketId)
    const { basketId, orderId } = await takenOver(south, sold.basketId)
    await south.selling.commit(chief, { basketId, orderId, payments: cash(hall.adultMinor) })
    // Compact the revisions that the till missed, so that it needs a new snapshot.
    const { revision } = await venue.keys.range('', '\0', { limit: 1 })
    await venue.keys.compact(revision)
    await proxy.resume()
    await north.replica.reached(revision)
    await expect.poll(() => tillOf(north)).toEqual([])

    const commit = (from: { basketId: string }) =>
      north.selling.commit(north.seller, {
        basketId: from.basketId,
        orderId: newId(),
        payments: cash(hall.adultMinor),
      })
    await expect(commit(kept)).rejects.toMatchObject({
      code: 'BASKET_TAKEN',
      data: { how: 'taken-over', byName: chief.name, terminalId: 'T02' },
    })
    await expect(commit(sold)).rejects.toMatchObject({
      code: 'HOLD_EXPIRED',
      data: { why: 'gone', stillFree: [], gone: [{ slot: 1, state: 'sale' }] },
    })
  })
})
