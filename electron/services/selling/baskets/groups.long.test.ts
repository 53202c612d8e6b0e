import { describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { GroupWanted } from '#shared/selling/group'
import { keyspace } from '../../../keyspace'
import { openSmallHouse, smallHouse } from '../../../testing/house'
import { houseForEachTest } from '../../../testing/house-for-each-test'
import { refusedWith } from '../../../testing/refused'
import { cash, newSale, seats, type TestTerminal } from '../../../testing/terminal'

const { eventId, hall, floor } = smallHouse

const house = houseForEachTest()

const { start } = house

const anyOf = (count: number): GroupWanted['parts'] => [
  { pick: 'any', eventId, count, ticketType: floor.ticketType, priceType: 'adult' },
]
const slotsOf = (...slots: number[]): GroupWanted['parts'] => [
  { pick: 'slots', eventId, areaId: hall.areaId, slots, ticketType: hall.ticketType, priceType: 'adult' },
]
const place = ({ eventId: event, areaId, slot }: { eventId: string; areaId: string; slot: number }) => ({
  eventId: event,
  areaId,
  slot,
})
const claims = async () => (await house.keys.range('claim:', 'claim;', { countOnly: true })).count

const group = (till: TestTerminal, parts: GroupWanted['parts'], more: Partial<GroupWanted> = {}) =>
  till.selling.baskets.holdGroup(till.seller, { ...newSale(), parts, ifNotAll: 'let-go', ...more })

describe('a group', () => {
  it('of 2,000 is held in steps under one basket, shows how far it is, and is sold in one revision', async () => {
    await openSmallHouse(house.keys, 2_500)
    await using till = await start()
    const sale = newSale()
    const stop = new AbortController()
    const seen: [number, number | undefined][] = []
    const watching = (async () => {
      for await (const { value } of till.selling.till.follow(undefined, stop.signal))
        for (const { lines, growingTo } of value.baskets) seen.push([lines.length, growingTo])
    })()
    const { basket, missing } = await group(till, anyOf(2_000), sale)
    expect({ missing, lines: basket.stored.lines.length }).toEqual({ missing: 0, lines: 2_000 })
    await expect.poll(() => seen.at(-1)).toEqual([2_000, undefined])
    expect(seen).toContainEqual([1_000, 2_000])
    stop.abort()
    await watching
    expect(await claims()).toBe(2_000)

    const { order } = await till.selling.commit(till.seller, {
      ...sale,
      payments: cash(2_000 * floor.adultMinor),
    })
    const stored = await house.keys.get(keyspace.order.key(order.orderId))
    const { kvs } = await house.keys.range('claim:', 'claim;')
    expect(kvs).toHaveLength(2_000)
    expect(new Set(kvs.map(kv => kv.modRevision))).toEqual(new Set([stored?.modRevision]))
    expect(stored && keyspace.order.read(stored)).toMatchObject({ lines: order.lines })
    expect(stored?.value.length).toBeLessThan(100_000)
  }, 60_000)

  it('of 2,000 is exchanged for another 2,000 in one step, and again, until the order can keep no more', async () => {
    await openSmallHouse(house.keys, 5_000)
    await using till = await start()
    const sale = newSale()
    await group(till, anyOf(2_000), sale)
    const payments = cash(2_000 * floor.adultMinor)
    let { order } = await till.selling.commit(till.seller, { ...sale, payments })
    const exchange = async () => {
      const { basketId, orderId } = newSale()
      await group(till, anyOf(2_000), { basketId, orderId })
      return till.selling.exchange(till.seller, {
        orderId: order.orderId,
        operationId: newId(),
        basketId,
        payments: [],
        from: order.lines.map(place),
        to: { method: 'cash' as const },
      })
    }
    for (let times = 1; times <= 5; times++) {
      const before = order.lines
      order = await exchange()
      const kv = await house.keys.get(keyspace.order.key(order.orderId))
      const stored = kv && keyspace.order.read(kv)
      // `toMatchObject` takes seconds for so many lines.
      expect(stored && 'lines' in stored && [stored.lines, stored.exchanges]).toEqual([
        order.lines,
        order.exchanges,
      ])
      expect(order.exchanges?.at(-1)?.from).toEqual(before)
      expect(kv?.value.length).toBeLessThan(100_000 * (times + 1))
    }
    expect(await claims()).toBe(2_000)
    await refusedWith('LIMIT_EXCEEDED', exchange())
  }, 300_000)

  it('of 2,000 is put aside, recalled and dropped, each in one step', async () => {
    await openSmallHouse(house.keys, 2_500)
    await using north = await start('T01')
    await using south = await start('T02')
    const { basket } = await group(north, anyOf(2_000))
    const aside = await north.selling.baskets.putAside(north.seller, {
      basketId: basket.stored.basketId,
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

  it('larger than what is left is refused with how many are left and where, and takes nothing', async () => {
    await openSmallHouse(house.keys, 150)
    await using till = await start()
    await till.selling.hold(till.seller, { ...newSale(), wanted: seats(0) })
    const data = await refusedWith('GROUP_NOT_HELD', group(till, anyOf(151)))
    expect(data).toMatchObject({ asked: 151, held: 0, taken: [] })
    expect((data as { left: unknown[] }).left).toEqual(
      expect.arrayContaining([
        { eventId, areaId: 'floor', areaName: 'Floor', left: 150 },
        { eventId, areaId: 'hall', areaName: 'Hall', left: 19 },
      ]),
    )
    expect(await claims()).toBe(1)
  })

  it('larger than what is left keeps what there is when asked to, and says what is missing', async () => {
    await openSmallHouse(house.keys, 150)
    await using till = await start()
    const { basket, missing, left } = await group(till, anyOf(170), { ifNotAll: 'keep' })
    expect({ lines: basket.stored.lines.length, missing }).toEqual({ lines: 150, missing: 20 })
    expect(left).toContainEqual({ eventId, areaId: 'floor', areaName: 'Floor', left: 0 })
  })

  it('with a place somebody has lets all of it go, but not what was in the basket before', async () => {
    await openSmallHouse(house.keys, 150)
    await using north = await start('T01')
    await using south = await start('T02')
    await south.selling.hold(south.seller, { ...newSale(), wanted: seats(7) })
    const sale = newSale()
    await north.selling.hold(north.seller, { ...sale, wanted: seats(0) })
    const parts = [...anyOf(120), ...slotsOf(6, 7)]
    const data = await refusedWith('GROUP_NOT_HELD', group(north, parts, sale))
    expect(data).toMatchObject({ asked: 122, held: 0, taken: [{ slot: 7, terminalId: 'T02' }] })
    expect(await claims()).toBe(2)
    const kept = await group(north, parts, { ...sale, ifNotAll: 'keep' })
    // The step that failed is the second: the first hundred stay.
    expect(kept).toMatchObject({ missing: 22, taken: [{ slot: 7 }] })
    expect(kept.basket.stored.lines).toHaveLength(101)
  })

  it('with a slot outside its area is refused, and nothing of it stays', async () => {
    await openSmallHouse(house.keys, 150)
    await using till = await start()
    await refusedWith('NOT_FOUND', group(till, [...anyOf(100), ...slotsOf(20)]))
    expect(await claims()).toBe(0)
    await refusedWith('NOT_FOUND', till.selling.hold(till.seller, { ...newSale(), wanted: seats(999) }))
  })
})
