import { describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { put } from '../../../cluster/etcd/txn'
import { formatVersions, keyspace } from '../../../data/keyspace'
import { refusedWith } from '../../../tools/testing/refused'
import { soaking } from '../../../tools/testing/seed'
import { cash, inHundreds, newSale, type TestTerminal } from '../../../tools/testing/terminal'
import { openSmallVenue, smallVenue } from '../../../tools/testing/venue'
import { venueForEachTest } from '../../../tools/testing/venue-for-each-test'

const { floor } = smallVenue

const venue = venueForEachTest()

const { start } = venue

const place = ({ eventId: event, areaId, slot }: { eventId: string; areaId: string; slot: number }) => ({
  eventId: event,
  areaId,
  slot,
})
const claims = async () => (await venue.keys.range('claim:', 'claim;', { countOnly: true })).count

async function holdGroup({ selling, seller }: TestTerminal, sale = newSale()) {
  for (const wanted of inHundreds(2_000)) await selling.hold(seller, { ...sale, wanted })
  return sale
}

describe('a group', () => {
  it('of 2,000 is held in steps under one basket, and is sold in one revision', async () => {
    await openSmallVenue(venue.keys, 2_500)
    await using till = await start()
    const sale = await holdGroup(till)
    expect(await claims()).toBe(2_000)

    const { order } = await till.selling.commit(till.seller, {
      ...sale,
      payments: cash(2_000 * floor.adultMinor),
    })
    const stored = await venue.keys.get(keyspace.order.key(order.orderId))
    const { kvs } = await venue.keys.range('claim:', 'claim;')
    expect(kvs).toHaveLength(2_000)
    expect(new Set(kvs.map(kv => kv.modRevision))).toEqual(new Set([stored?.modRevision]))
    expect(stored && keyspace.order.read(stored)).toMatchObject({ lines: order.lines })
    expect(stored?.value.length).toBeLessThan(100_000)
  }, 60_000)

  it('of 2,000 is exchanged twice, or in the soak until the order is full, and is then cancelled and refunded', async () => {
    await openSmallVenue(venue.keys, 5_000)
    const { level } = keyspace.config
    await venue.keys.txn({
      compare: [],
      success: [put(level.key(), level.encode({ level: formatVersions.entries }))],
    })
    await using till = await start()
    const sale = await holdGroup(till)
    const payments = cash(2_000 * floor.adultMinor)
    let { order } = await till.selling.commit(till.seller, { ...sale, payments })
    const exchange = async () => {
      const { basketId } = await holdGroup(till)
      return till.selling.exchange(till.seller, {
        orderId: order.orderId,
        operationId: newId(),
        basketId,
        payments: [],
        from: order.lines.map(place),
        to: { method: 'cash' as const },
      })
    }
    for (let times = 1; times <= (soaking ? 5 : 2); times++) {
      const before = order.lines
      order = await exchange()
      const kv = await venue.keys.get(keyspace.order.key(order.orderId))
      const stored = kv && keyspace.order.read(kv)
      // `toMatchObject` takes seconds for this many lines.
      expect(stored && 'lines' in stored && [stored.lines, stored.exchanges]).toEqual([
        order.lines,
        order.exchanges,
      ])
      expect(order.exchanges?.at(-1)?.from).toEqual(before)
      expect(kv?.value.length).toBeLessThan(100_000 * (times + 1))
    }
    expect(await claims()).toBe(2_000)
    if (soaking) await refusedWith('LIMIT_EXCEEDED', exchange())
    const { orderId } = order
    await till.selling.refundEvent(till.seller, {
      orderId,
      operationId: newId(),
      eventId: smallVenue.eventId,
    })
    order = await till.selling.paidBack(till.seller, { orderId, operationId: newId() })
    expect(order.entries?.at(-1)).toMatchObject({ to: 'refunded', amountMinor: 2_000 * floor.adultMinor })
  }, 300_000)

  it('of 2,000 is parked, recalled and dropped, each in one step', async () => {
    await openSmallVenue(venue.keys, 2_500)
    await using north = await start('T01')
    await using south = await start('T02')
    const { basketId } = await holdGroup(north)
    const aside = await north.selling.baskets.putAside(north.seller, {
      basketId,
      newBasketId: newId(),
      customerName: 'School of Music',
    })
    const sale = newSale()
    const back = await south.selling.baskets.recall(south.seller, {
      terminalId: 'T01',
      basketId: aside.stored.basketId,
      newBasketId: sale.basketId,
      orderId: sale.orderId,
    })
    expect(back.stored.lines).toHaveLength(2_000)
    const left = await south.selling.drop(sale.basketId, back.stored.lines.slice(0, 1_990))
    expect(left?.stored.lines).toHaveLength(10)
    expect(await claims()).toBe(10)
  }, 60_000)
})
