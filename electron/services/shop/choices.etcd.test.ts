import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest'
import type { PlaceSelection } from '#shared/selling/contract'
import type { ShopClient } from '#shared/shop/contract'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { type ShopVenue, startShopVenue } from '../../tools/testing/shop-venue'
import { seats, standing } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'

const { eventId, hall } = smallVenue
/** Row B ends with two wheelchair spaces, each followed by its companion seat. */
const [space, companion, otherSpace, otherCompanion] = [16, 17, 18, 19]
const best = { pick: 'best', eventId, ticketType: hall.ticketType, priceType: 'adult' } as const
const atCompanionPrice = (slot: number) => seats(slot).map(seat => ({ ...seat, priceType: 'child' }))

let venue: ShopVenue
const visitors: ShopClient[] = []
function visitor() {
  const client = venue.visitor(`203.0.113.${visitors.length + 1}`)
  visitors.push(client)
  return client
}
const choose = (who: ShopClient, ...wanted: PlaceSelection[][]) => who.choose({ wanted: wanted.flat() })
const stranding = (placeLabel: string) => ({ code: 'SEAT_STRANDED', data: { placeLabel } })
function shown() {
  // The catalogue reuses its answers for a second.
  venue.pass(1_000)
  return venue.visitor().performance({ eventId })
}
const takenSeats = async () =>
  (await shown()).seats.areas.map(({ states }) => states.replaceAll('.', '')).join('')

beforeAll(async () => {
  venue = await startShopVenue({ companionPrice: 'child', sharePercent: 100 }, 1)
  const key = keyspace.section.key('house', 'hall')
  const section = keyspace.section.read((await venue.keys.get(key)) ?? expect.unreachable())
  for (const seat of section.rows.flatMap(row => row.seats).slice(space))
    Object.assign(
      seat,
      seat.slot % 2 ? { kind: 'companion', companionOf: seat.slot - 1 } : { kind: 'wheelchair' },
    )
  await venue.keys.txn({ compare: [], success: [put(key, keyspace.section.encode(section))] })
  await vi.waitUntil(async () => JSON.stringify(await shown()).includes('companionOf'), 10_000)
})
afterEach(async () => {
  for (const one of visitors.splice(0)) await choose(one)
  await expect.poll(takenSeats).toBe('')
})
afterAll(() => venue[Symbol.asyncDispose]())

describe('single seats', () => {
  it('refuses to strand one, names it, and keeps the basket', async () => {
    const nora = visitor()
    await expect(choose(nora, seats(1, 2))).rejects.toMatchObject(stranding('Row A, seat 1'))
    await choose(nora, seats(0, 1, 2))
    await expect(choose(nora, seats(0, 2))).rejects.toMatchObject(stranding('Row A, seat 2'))
    expect((await nora.visit({})).basket?.lines).toHaveLength(3)
  })

  it('does not blame a customer for a gap that somebody else has left beside their basket', async () => {
    const nora = visitor()
    await choose(nora, seats(2, 3))
    await venue.staff.selling.hold({ basketId: 'counter', orderId: 'counter', wanted: seats(0) })
    await expect.poll(takenSeats).toHaveLength(3)
    expect((await choose(nora, seats(2, 3, 4))).basket?.lines).toHaveLength(3)
    await venue.staff.selling.release({ basketId: 'counter' })
  })

  it('says that a seat is taken rather than that the choice leaves a gap', async () => {
    await choose(visitor(), seats(2, 3))
    await expect.poll(takenSeats).toHaveLength(2)
    await expect(choose(visitor(), seats(1, 2))).rejects.toMatchObject({ code: 'SEAT_TAKEN' })
  })
})

describe('wheelchair spaces', () => {
  it('sells a companion seat at the companion price together with its space', async () => {
    expect((await shown()).companionPrices).toMatchObject({ hall: { priceMinor: hall.childMinor } })
    const { basket } = await choose(visitor(), seats(space), atCompanionPrice(companion))
    expect(basket?.totalMinor).toBe(hall.adultMinor + hall.childMinor)
  })

  it.each([
    ['a companion seat alone', seats(companion), 'WHEELCHAIR_SPACE_NEEDED'],
    ['the companion seat of another space', seats(space, otherCompanion), 'WHEELCHAIR_SPACE_NEEDED'],
    ['the companion price for an ordinary seat', [...seats(space), ...atCompanionPrice(15)], 'NOT_FOUND'],
    ['the companion price for the space itself', atCompanionPrice(otherSpace), 'NOT_FOUND'],
    [
      'the companion price for best seats',
      [{ ...best, count: 2, accessible: 1, priceType: 'child' }],
      'NOT_FOUND',
    ],
  ])('refuses %s', async (_, wanted, code) => {
    await expect(choose(visitor(), wanted)).rejects.toMatchObject({ code })
  })

  it('is sold out without its ordinary seats, but still sells the spaces', async () => {
    await choose(visitor(), [{ ...best, count: 5 }], standing(1))
    await choose(visitor(), [{ ...best, count: 5 }])
    await choose(visitor(), [{ ...best, count: 6 }])
    const performance = async () => (await shown()).performance
    await expect.poll(performance).toMatchObject({ state: 'sold-out', hasWheelchairSpace: true })
    await choose(visitor(), seats(space, otherSpace))
    await expect.poll(performance).toMatchObject({ state: 'sold-out', hasWheelchairSpace: false })
  })
})
