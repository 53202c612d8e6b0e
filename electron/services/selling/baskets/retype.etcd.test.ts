import { beforeEach, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { isRefusal } from '#shared/contract/refusals'
import type { PlaceSelection } from '#shared/selling/contract'
import { claimKey, keyspace } from '../../../data/keyspace'
import type { TestCluster } from '../../../tools/testing/cluster'
import type { FaultProxy } from '../../../tools/testing/fault-proxy'
import { newSale, seats, type TestTerminal } from '../../../tools/testing/terminal'
import { openSmallVenue, smallVenue } from '../../../tools/testing/venue'
import { venueForEachTest } from '../../../tools/testing/venue-for-each-test'
import type { OpenBasket } from './open-basket'

const { eventId, hall, floor } = smallVenue
const { areaId, ticketType } = hall
const manager = { username: 'mira' }

const venue = venueForEachTest()
let proxy: FaultProxy
/** Behind the proxy. */
let north: TestTerminal
let south: TestTerminal
/** Runs just before north's next transaction is sent. */
let beforeNext: (() => Promise<unknown>) | undefined

beforeEach(async () => {
  proxy = await venue.proxy()
  beforeNext = undefined
  north = await venue.start('T01', { connection: disturbed, endpoints: [proxy.address] })
  south = await venue.start('T02')
})

const disturbed: TestCluster['connection'] = (...wanted) => {
  const connection = venue.cluster.connection(...wanted)
  return {
    ...connection,
    async txn(...call) {
      const disturb = beforeNext
      beforeNext = undefined
      await disturb?.()
      return connection.txn(...call)
    },
  }
}

const place = (slot: number) => ({ eventId, areaId, slot })
const toChild = (sale: { basketId: string }, ...slots: number[]) =>
  north.selling.retype({ ...sale, places: slots.map(place), ticketType, priceType: 'child' })
const held = (...slots: number[]) => {
  const sale = newSale()
  return north.selling
    .hold(north.seller, { ...sale, wanted: seats(...slots) })
    .then(basket => ({ ...sale, basket }))
}
const kinds = ({ stored }: OpenBasket) => stored.lines.map(({ slot, priceType }) => `${slot} ${priceType}`)
const stateOf = async (slot: number) => {
  const kv = await venue.keys.get(claimKey(place(slot)))
  const claim = kv && keyspace.claim.read(kv)
  return claim && claim.state !== 'block' ? `${claim.state} ${claim.terminalId} ${claim.priceType}` : 'free'
}
const codeOf = (work: Promise<unknown>) =>
  work.then(
    () => 'it worked',
    (error: unknown) => (isRefusal(error) ? error.code : error),
  )

describe('a ticket in a basket', () => {
  it('changes type on the same seat, which never becomes available in between', async () => {
    const { basketId, basket } = await held(3, 4, 5)
    const before = await venue.keys.get(claimKey(place(4)))
    const after = await toChild({ basketId }, 4)
    expect(kinds(after)).toEqual(['3 adult', '4 child', '5 adult'])
    expect(north.selling.view(after).totalMinor).toBe(2 * hall.adultMinor + hall.childMinor)
    expect(after.leaseId).toBe(basket.leaseId)
    expect(await stateOf(4)).toBe('hold T01 child')
    const now = await venue.keys.get(claimKey(place(4)))
    // Overwritten, not deleted and recreated.
    expect(now).toMatchObject({ createRevision: before?.createRevision, leaseId: before?.leaseId })
    expect(now?.modRevision).toBe(after.modRevision)
  })

  it('gets the new price if the price changes concurrently', async () => {
    const { basketId } = await held(0)
    beforeNext = () =>
      south.events.setPrice(manager, {
        eventId,
        type: ticketType,
        priceType: 'child',
        seenMinor: 20_00,
        priceMinor: 23_00,
      })
    const { stored } = await toChild({ basketId }, 0)
    expect(stored.lines).toMatchObject([{ priceType: 'child', priceMinor: 23_00 }])
  })

  it('stays unchanged if sales of the new type close concurrently', async () => {
    const { basketId, basket } = await held(0)
    beforeNext = () => south.events.setEventState(manager, { eventId, state: 'closed' })
    expect(await codeOf(toChild({ basketId }, 0))).toBe('NOT_ON_SALE')
    expect(kinds(basket)).toEqual(['0 adult'])
    expect(await stateOf(0)).toBe('hold T01 adult')
  })

  it('is not changed once another till has taken over its basket', async () => {
    const { basketId } = await held(0)
    await south.caughtUp()
    beforeNext = () =>
      south.selling.baskets.takeOver(south.seller, {
        terminalId: 'T01',
        basketId,
        newBasketId: newId(),
        orderId: newId(),
      })
    expect(await codeOf(toChild({ basketId }, 0))).toBe('BASKET_TAKEN')
    expect(await stateOf(0)).toBe('hold T02 adult')
  })

  it('is reported as changed once when the response was lost', async () => {
    const { basketId } = await held(0, 1)
    proxy.dropNextAnswer()
    const [basket] = await Promise.all([
      toChild({ basketId }, 1),
      expect
        .poll(() => stateOf(1))
        .toBe('hold T01 child')
        .then(() => proxy.resume()),
    ])
    expect(kinds(basket)).toEqual(['0 adult', '1 child'])
    expect((await venue.keys.get(basket.key))?.modRevision).toBe(basket.modRevision)
  })

  it('is refused if it is not in the basket or not sold as that type', async () => {
    const { basketId, basket } = await held(0)
    expect(await codeOf(toChild({ basketId }, 0, 1))).toBe('BASKET_CHANGED')
    const asStanding = { basketId, places: [place(0)], ticketType: floor.ticketType, priceType: 'adult' }
    expect(await codeOf(north.selling.retype(asStanding))).toBe('NOT_FOUND')
    expect(kinds(basket)).toEqual(['0 adult'])
  })
})

describe('a group', () => {
  const best = (...priceTypes: string[]): PlaceSelection[] => [
    { pick: 'best', eventId, areaId, count: priceTypes.length, ticketType, priceTypes },
  ]
  const slotsOf = ({ stored }: OpenBasket) => stored.lines.map(({ slot }) => slot)

  it('grows around its own seats in one step, holding the best seats for its size each time', async () => {
    const sale = newSale()
    let group: number[] = []
    for (const size of [1, 2, 3]) {
      const wanted = best(...['adult', 'adult', 'child'].slice(0, size))
      const basket = await north.selling.hold(north.seller, { ...sale, wanted, instead: group.map(place) })
      const { revision } = await venue.keys.range('claim:', 'claim;')
      group = slotsOf(basket)
      expect(group).toEqual(await bestAlone(size))
      expect(revision).toBe(basket.modRevision)
    }
    expect((await venue.keys.range('claim:', 'claim;')).count).toBe(3)
  })

  /** The seats that a till with no holds would get in an empty hall. */
  const bestAlone = async (size: number) => {
    const namespace = venue.cluster.freshNamespace()
    await openSmallVenue(venue.cluster.connection(namespace))
    await using alone = await venue.start('T09', { namespace })
    const wanted = best(...Array<string>(size).fill('adult'))
    return slotsOf(await alone.selling.hold(alone.seller, { ...newSale(), wanted }))
  }

  it('keeps its seats if there is no room for a larger group', async () => {
    await south.selling.hold(south.seller, { ...newSale(), wanted: seats(...range(0, 17)) })
    await north.caughtUp()
    const sale = newSale()
    const two = await north.selling.hold(north.seller, { ...sale, wanted: best('adult', 'adult') })
    const request = { ...sale, wanted: best('adult', 'adult', 'adult'), instead: slotsOf(two).map(place) }
    const three = await north.selling.hold(north.seller, request)
    expect(slotsOf(three)).toEqual([17, 18, 19])
    const four = {
      ...sale,
      wanted: best('adult', 'adult', 'adult', 'adult'),
      instead: [17, 18, 19].map(place),
    }
    expect(await codeOf(north.selling.hold(north.seller, four))).toBe('SOLD_OUT')
    expect(slotsOf(three)).toEqual([17, 18, 19])
  })

  it('takes the next best seats after losing a race, and releases nothing until it has them', async () => {
    const sale = newSale()
    const one = await north.selling.hold(north.seller, { ...sale, wanted: best('adult') })
    const own = slotsOf(one)
    const others = range(10, 20).filter(slot => !own.includes(slot))
    beforeNext = () => south.selling.hold(south.seller, { ...newSale(), wanted: seats(...others) })
    const two = await north.selling.hold(north.seller, {
      ...sale,
      wanted: best('adult', 'child'),
      instead: own.map(place),
    })
    expect(kinds(two).map(kind => kind.split(' ')[1])).toEqual(['adult', 'child'])
    expect(slotsOf(two).every(slot => slot < 10)).toBe(true)
    for (const slot of own) expect(await stateOf(slot)).toBe('free')
  })

  it('is reported in its actual state when the response was lost', async () => {
    const sale = newSale()
    const one = await north.selling.hold(north.seller, { ...sale, wanted: best('adult') })
    const instead = slotsOf(one).map(place)
    proxy.dropNextAnswer()
    const [two] = await Promise.all([
      north.selling.hold(north.seller, { ...sale, wanted: best('adult', 'child'), instead }),
      expect
        .poll(async () => (await venue.keys.range('claim:', 'claim;')).count)
        .toBe(2)
        .then(() => proxy.resume()),
    ])
    expect(slotsOf(two)).toHaveLength(2)
    for (const slot of slotsOf(two)) expect(await stateOf(slot)).toMatch(/^hold T01/)
  })
})

const range = (from: number, to: number) => Array.from({ length: to - from }, (_, n) => from + n)
