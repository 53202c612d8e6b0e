import { beforeEach, describe, expect, it, vi } from 'vitest'
import { newId } from '#shared/base/ids'
import type { PlanSeat } from '#shared/halls/plan'
import { type HoldRule, type RuledKind, usualHoldRules } from '#shared/house-seats/rules'
import type { BlockTerms, BlockWhy } from '#shared/selling/block'
import { rangesOf } from '#shared/selling/block'
import { gridPlan } from '#shared/testing/grid-plan'
import type { Role } from '#shared/users/roles'
import { keyspace } from '../../data/keyspace'
import { eventRow } from '../../data/replica'
import { systemClock } from '../../platform/clock'
import { newCustomerAt } from '../../tools/testing/buying'
import { bringToTonight } from '../../tools/testing/door'
import { publishPlan } from '../../tools/testing/halls'
import { saleOf } from '../../tools/testing/moving'
import { inDays, newPerformance } from '../../tools/testing/performances'
import { refusedWith } from '../../tools/testing/refused'
import { cash, held, newSale, standing, type TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'

const { eventId, hall } = smallVenue
const band = { kind: 'artist', reason: 'By contract', holder: 'The band' } as const
const weekMs = 7 * 86_400_000

const venue = venueForEachTest({ floor: 200 })
let north: TestTerminal
let south: TestTerminal
let passedMs: number

beforeEach(async () => {
  passedMs = 0
  const clock = { ...systemClock, now: () => Date.now() + passedMs }
  ;[north, south] = await Promise.all([venue.start('T01', { clock }), venue.start('T02', { clock })])
})

const step = (first: number, last = first, areaId = 'hall', of = eventId) => ({
  operationId: newId(),
  eventId: of,
  ranges: [{ areaId, first, last }],
})
const block = (terms: BlockTerms, ...where: Parameters<typeof step>) =>
  north.selling.blocks.block(north.seller, { ...step(...where), ...terms })
const place = (slot: number) => ({ eventId, areaId: 'hall', slot })

async function take(slot: number, role: Role = 'manager', till = north) {
  const ids = newSale()
  const wanted = [{ ...place(slot), ticketType: 'hall', priceType: 'adult' }]
  const { leaseId } = await till.selling.blocks.unblockIntoBasket(till.seller, {
    ...ids,
    operationId: newId(),
    wanted,
    role,
  })
  return { ...ids, leaseId }
}
type TakenHouseSeats = Awaited<ReturnType<typeof take>>

async function look() {
  await Promise.all([north.caughtUp(), south.caughtUp()])
  for (const backgroundJob of ['expiry', 'expiry', 'holdReleases'] as const)
    await Promise.all([north[backgroundJob].look(), south[backgroundJob].look()])
  await north.caughtUp()
}

const setRule = (kind: RuledKind, rule: Partial<HoldRule>) =>
  north.holds.setRules(north.seller, {
    operationId: newId(),
    seen: usualHoldRules,
    wanted: { ...usualHoldRules, [kind]: { ...usualHoldRules[kind], ...rule } },
  })

const holdsAt = async (of = eventId) => {
  await north.caughtUp()
  return (await north.holds.list({ eventId: of })).holds
}

describe('a held seat', () => {
  const sold = async (ids: TakenHouseSeats) => {
    await north.selling.commit(north.seller, { ...ids, payments: cash(hall.adultMinor) })
    return { orderId: ids.orderId, operationId: newId() }
  }
  const waysBack: Record<string, (taken: TakenHouseSeats) => Promise<unknown>> = {
    'its basket is given up': ({ basketId }) => north.selling.release(basketId),
    'its basket ends with the lease, as a dead till’s does': ({ leaseId }) =>
      venue.keys.leases.revoke(leaseId),
    'it is refunded': async ids =>
      south.selling.refund(south.seller, {
        ...(await sold(ids)),
        places: [place(0)],
        amountMinor: hall.adultMinor,
      }),
    'it is exchanged': async ids =>
      north.selling.exchange(north.seller, {
        ...(await sold(ids)),
        from: [place(0)],
        basketId: (await held(north, 5)).basketId,
        payments: [],
      }),
  }

  it.each(Object.entries(waysBack))('goes back on hold, and never on sale, when %s', async (_, giveBack) => {
    await block(band, 0)
    await giveBack(await take(0))
    await refusedWith('SEAT_TAKEN', held(south, 0))
    expect(await holdsAt()).toMatchObject([{ why: band, ranges: step(0).ranges }])
    await look()
    expect(await venue.claimOf(0)).toMatchObject({ state: 'block', ...band, leaseId: undefined })
    await north.selling.blocks.unblock(north.seller, step(0))
    await look()
    await held(south, 0)
  })

  it('appears as held to a till that starts while it is being returned', async () => {
    await block(band, 0)
    const { basketId } = await take(0)
    await north.selling.retype({ basketId, places: [place(0)], ticketType: 'hall', priceType: 'child' })
    await north.selling.release(basketId)
    const east = await venue.start('T03')
    expect(eventRow(east.replica.state.inventories.get(eventId))).toMatchObject({ blocked: 1, left: 219 })
    await take(0, 'manager', east)
  })

  it('cannot be taken by a basket hold that was sent before the seat was held', async () => {
    const send = south.connection.txn.bind(south.connection)
    const late = vi.spyOn(south.connection, 'txn').mockImplementation(async (txn, options) => {
      if (txn.compare.some(({ key }) => keyspace.claim.parts(key))) {
        late.mockRestore()
        await block(band, 0)
        await north.selling.release((await take(0)).basketId)
      }
      return send(txn, options)
    })
    await refusedWith('SEAT_TAKEN', held(south, 0))
  })

  it.each(['release', 'sale'])('goes only to the %s if that wins the race', async first => {
    await block(band, 0)
    await Promise.all([north.caughtUp(), south.caughtUp()])
    const release = () => south.selling.blocks.unblock(south.seller, step(0))
    const sell = () => take(0).then(sold)
    const [fast, slow, { connection }] = first === 'sale' ? [sell, release, south] : [release, sell, north]
    const send = connection.txn.bind(connection)
    const late = vi.spyOn(connection, 'txn').mockImplementation(async (txn, options) => {
      if (txn.compare.some(({ key }) => keyspace.claim.parts(key))) {
        late.mockRestore()
        await fast()
      }
      return send(txn, options)
    })
    await refusedWith('NOT_BLOCKED', slow())
    await look()
    expect((await venue.claimOf(0))?.state).toBe(first === 'sale' ? 'sale' : undefined)
  })

  it('can be sold by the users that its hold kind allows', async () => {
    for (const [slot, kind] of (['house', 'press', 'technical'] as const).entries())
      await block({ kind, reason: '' }, slot)
    await take(0, 'cashier')
    await refusedWith('FORBIDDEN', take(1, 'cashier'))
    await refusedWith('NOT_ON_SALE', take(2, 'manager'))
    await setRule('press', { soldBy: 'cashier' })
    await north.caughtUp()
    await take(1, 'cashier')
    await refusedWith('EDITED_MEANWHILE', setRule('house', { letter: 'Z' }))
  })

  it('is created from a basket once, and then no longer refers to the hold it came from', async () => {
    await block({ kind: 'house', reason: '' }, 0)
    const request = { ...band, operationId: newId(), basketId: (await take(0)).basketId }
    await north.selling.blocks.blockBasket(north.seller, request)
    await north.selling.blocks.blockBasket(north.seller, request)
    expect(await venue.claimOf(0)).toMatchObject({ ...band, leaseId: undefined })
    await north.selling.blocks.unblock(north.seller, step(0))
    expect(await holdsAt()).toEqual([])
  })
})

describe('a hold kind’s rule', () => {
  it('offers the release when it is due or, if a manager chose automatic release, one till releases once', async () => {
    await block(band, 0, 149, 'floor')
    passedMs = weekMs - 90 * 60_000
    expect(await holdsAt()).toMatchObject([{ due: [] }])
    passedMs = weekMs - 59 * 60_000
    await look()
    expect(await holdsAt()).toMatchObject([{ due: [{ first: 0, last: 149 }] }])
    // A hold created after the release time is kept.
    await block(band, 3)
    await setRule('artist', { goesByItself: true })
    await look()
    expect(await holdsAt()).toMatchObject([{ ranges: step(3).ranges, due: [] }])
    const trail = (await venue.all(keyspace.audit.prefix())).map(kv => keyspace.audit.read(kv))
    expect(trail.filter(({ action }) => action === 'unblocked-by-rule')).toMatchObject([
      { detail: { count: 150 } },
    ])
  })

  it('does not treat a section as sold out while a place is merely in a basket', async () => {
    await setRule('artist', { whenSoldOut: 'section', goesByItself: true })
    await block(band, 0, 197, 'floor')
    const sales = [newSale(), newSale()]
    for (const sale of sales) await north.selling.hold(north.seller, { ...sale, wanted: standing(1) })
    for (const sale of sales) {
      await look()
      expect(await holdsAt()).toHaveLength(1)
      await north.selling.commit(north.seller, { ...sale, payments: cash(smallVenue.floor.adultMinor) })
    }
    await look()
    expect(await holdsAt()).toEqual([])
  })

  it('releases a wheelchair place when the other seats at its price are sold', async () => {
    const change = ({ label }: PlanSeat): Partial<PlanSeat> =>
      label === '3' ? { kind: 'wheelchair', heldFor: 'access' } : label === '4' ? { zone: 'b' } : {}
    const plan = await publishPlan(north.halls, gridPlan({ rows: 1, seats: 4, change }))
    await north.events.create(north.seller, newPerformance('gala', { plan }, inDays(2)))
    await north.selling.sellAtOnce(north.seller, saleOf('gala', [0]))
    expect(await holdsAt('gala')).toMatchObject([{ due: [] }])
    await north.selling.sellAtOnce(north.seller, saleOf('gala', [1]))
    expect(await holdsAt('gala')).toMatchObject([{ due: [{ first: 2, last: 2 }] }])
    await setRule('access', { whenSoldOut: 'section' })
    expect(await holdsAt('gala')).toMatchObject([{ due: [] }])
  })
})

it('holds and releases across the rest of a run, and reports where a seat was sold', async () => {
  const plan = await publishPlan(north.halls, gridPlan({ rows: 1, seats: 4 }))
  for (const [n, id] of ['first', 'second', 'third', 'namesake'].entries()) {
    const performance = newPerformance(id, { plan }, inDays(n + 2))
    await north.events.create(north.seller, {
      ...performance,
      details: { ...performance.details, name: 'Lear' },
    })
  }
  await north.events.joinProduction(north.seller, {
    productionId: 'lear',
    eventIds: ['first', 'second', 'third'],
  })
  await north.selling.sellAtOnce(north.seller, saleOf('third', [1]))
  const request = { ...step(0, 2, 's1', 'first'), ...band }
  const reached = { dates: [{ count: 3 }, { count: 2, missing: [expect.stringMatching(/seat 2$/)] }] }
  expect(await north.holds.blockInRun(north.seller, request)).toMatchObject(reached)
  expect(await north.holds.blockInRun(north.seller, request)).toMatchObject(reached)
  await block({ kind: 'press', reason: '' }, 3, 3, 's1', 'second')
  expect(
    await north.holds.unblockInRun(north.seller, { ...step(0, 3, 's1', 'first'), like: band }),
  ).toMatchObject({ dates: [{ count: 3 }, { count: 2 }] })
  await north.holds.blockInRun(north.seller, { ...step(0, 2, 's1', 'first'), ...band })
  const change = (like: BlockWhy, wanted: BlockTerms, isWhole: boolean) =>
    north.holds.changeInRun(north.seller, { ...step(0, 0, 's1', 'first'), ...wanted, like: [like], isWhole })
  const renamed = { ...band, holder: 'Support', releaseAt: inDays(1) }
  expect((await change(band, renamed, true)).dates).toMatchObject([{ count: 3 }, { count: 2 }])
  expect((await holdsAt('second')).find(({ why }) => why.kind === 'artist')).toMatchObject({
    why: { holder: 'Support', releaseAt: inDays(2) },
    ranges: [{ first: 0, last: 2 }],
  })
  await change(renamed, band, true)
  const onLast = { ...step(3, 3, 's1', 'third'), ...band, releaseAt: inDays(0.5) }
  expect((await north.holds.blockInRun(north.seller, onLast)).dates).toMatchObject([
    { isOver: true },
    { isOver: true },
  ])
  const release = (isWhole: boolean) =>
    north.holds.unblockInRun(north.seller, { ...step(0, 0, 's1', 'first'), like: band, isWhole })
  expect((await release(false)).dates[0]).toMatchObject({ count: 1, left: 2 })
  expect((await release(true)).dates[0]).toMatchObject({ count: 2, left: 0 })
  expect(await holdsAt('second')).toMatchObject([{ why: { kind: 'press' } }])
})

describe('a guest list', () => {
  const add = (...counts: number[]) =>
    north.holds.addGuests(north.seller, {
      eventId,
      from: band,
      reason: 'Guest list',
      guests: counts.map((count, n) => ({ name: `Guest ${10 + n}`, count, host: 'The singer' })),
    })
  const listed = async () => (await south.holds.guests({ eventId })).guests

  it('of forty names takes held places as free tickets, and adds no one twice', async () => {
    await block(band, 0, 89, 'floor')
    const heard = new Set<boolean | undefined>()
    north.selling.onDone(({ isUnattended }) => heard.add(isUnattended))
    await add(2, 2)
    expect(await add(1, ...Array(39).fill(2))).toEqual({
      added: 38,
      known: 2,
      grown: [],
      differing: ['Guest 10'],
      apart: [],
    })
    const guests = await listed()
    expect(guests).toHaveLength(40)
    expect(guests[0]).toMatchObject({ name: 'Guest 10', host: 'The singer', isFree: true })
    expect(await holdsAt()).toMatchObject([{ ranges: [{ first: 80, last: 89 }] }])
    expect([...heard]).toEqual([true])
  })

  it('gives a listed guest extra places next to their own, once', async () => {
    await block(band, 0, 2)
    await block(band, 7)
    await add(2)
    expect(await add(3)).toMatchObject({ added: 0, grown: ['Guest 10'], apart: [] })
    expect(await add(3)).toMatchObject({ known: 1, grown: [] })
    expect((await listed()).flatMap(({ places }) => places.map(({ slot }) => slot)).sort()).toEqual([0, 1, 2])
    expect(await add(4)).toMatchObject({ apart: ['Guest 10'] })
  })

  it('shows whose places would go on sale because their hold expires', async () => {
    const from = { ...band, releaseAt: new Date(Date.now() + 50_000).toISOString() }
    await block(from, 0)
    await block(band, 1)
    await add(1)
    const guests = [{ name: 'Jo Kerr', count: 1, host: '' }]
    await north.holds.addGuests(north.seller, { eventId, from, reason: 'Guest list', guests })
    await south.caughtUp()
    expect((await listed()).map(({ isHoldOver }) => isHoldOver)).toEqual([false, true])
  })

  it('shows whose hold is due, so that their places can be released as soon as they are returned', async () => {
    await block(band, 0)
    await add(1)
    expect(await listed()).toMatchObject([{ isHoldDue: false }])
    await bringToTonight(venue.keys, eventId, { start: new Date(Date.now() + 600_000).toISOString() })
    await south.caughtUp()
    const [{ orderId = '', places = [], isHoldDue } = {}] = await listed()
    expect(isHoldDue).toBe(true)
    const back = places.map(({ areaId, slot }) => ({ eventId, areaId, slot }))
    await north.selling.refund(north.seller, { orderId, operationId: newId(), places: back, amountMinor: 0 })
    const step = { operationId: newId(), eventId, ranges: rangesOf(places) }
    expect(await south.selling.blocks.unblock(south.seller, step)).toEqual({ count: 1 })
    await south.caughtUp()
    expect(await holdsAt()).toEqual([])
  })

  it('and its hold are kept, but no longer name an erased customer', async () => {
    const from = { ...band, holder: 'Xylander, Quilla' }
    await block(from, 0, 149, 'floor')
    await block(band, 0)
    const guests = [
      { name: 'Ada', count: 1, host: 'Quilla Xylander (director)' },
      { name: 'Bo', count: 1, host: 'Quilla Young' },
    ]
    await north.holds.addGuests(north.seller, { eventId, from, reason: 'Guest list', guests })
    const username = await newCustomerAt(north, { name: 'Quilla Xylander' })
    await north.customers.erase(north.seller, { username, operationId: newId() })
    expect((await venue.all('')).filter(({ value }) => value.includes('Xylander')).length).toBe(0)
    expect((await listed()).map(({ host }) => host)).toEqual(['', 'Quilla Young'])
    expect((await holdsAt()).map(({ why }) => why.holder).sort()).toEqual(['The band', undefined])
  })

  it('seats parties in one row, adds no one if there are too few places, and returns a removed guest’s seats', async () => {
    await block(band, 7, 13)
    expect(await refusedWith('TOO_FEW_HELD', add(4, 4))).toEqual({ needed: 8, held: 7 })
    expect(await add(2, 4)).toMatchObject({ added: 2, apart: [] })
    const guests = await listed()
    expect(guests.map(({ places }) => places.map(({ slot }) => slot).join())).toEqual(['7,8', '10,11,12,13'])
    await north.selling.refund(north.seller, {
      orderId: guests[0]?.orderId ?? '',
      operationId: newId(),
      places: [7, 8].map(place),
      amountMinor: 0,
    })
    expect(await listed()).toHaveLength(1)
    expect(await holdsAt()).toMatchObject([{ why: band, ranges: [{ first: 7, last: 9 }] }])
  })
})
