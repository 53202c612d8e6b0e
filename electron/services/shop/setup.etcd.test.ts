import { afterAll, beforeAll, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { detailsOf, type EventDetails } from '#shared/events/event-details'
import type { AccessCode } from '#shared/shop/settings'
import { allUnder } from '../../cluster/etcd/all-under'
import { keyspace } from '../../data/keyspace'
import { formFor, payAtStripe } from '../../tools/testing/shop-orders'
import { type ShopVenue, startShopVenue } from '../../tools/testing/shop-venue'
import { cash, seats, standing } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'

const { eventId, hall, floor } = smallVenue
const hourMs = 3_600_000
let venue: ShopVenue

beforeAll(async () => {
  venue = await startShopVenue()
})
afterAll(() => venue[Symbol.asyncDispose]())

const later = (at: string, hours: number) => new Date(Date.parse(at) + hours * hourMs).toISOString()
const storedEvent = async () => {
  const kv = await venue.keys.get(keyspace.event.key(eventId))
  if (!kv) throw new Error('the event is missing')
  return keyspace.event.read(kv)
}
async function edit(change: Partial<EventDetails>) {
  const seen = detailsOf(await storedEvent())
  await venue.staff.events.edit({ eventId, seen, wanted: { ...seen, ...change } })
}

it('lists what the shop still needs', async () => {
  expect(await venue.staff.onlineShop.setup()).toMatchObject({
    till: { isRunning: true },
    missing: ['email', 'legal', 'address'],
  })
})

it('adds an access code once, refuses lookalikes and useless codes, and keeps it out of the audit trail', async () => {
  const { onlineShop } = venue.staff
  const wanted: AccessCode = { code: 'Early-Bird', priceTypes: ['adult'], productionIds: [] }
  const add = (change: Partial<AccessCode>) =>
    onlineShop.addCode({ operationId: newId(), wanted: { ...wanted, ...change } })
  const step = { operationId: newId(), wanted }
  await onlineShop.addCode(step)
  await onlineShop.addCode(step)
  await expect(add({ code: 'early bird' })).rejects.toMatchObject({ code: 'EDITED_MEANWHILE' })
  await expect(add({ code: 'a-----b' })).rejects.toMatchObject({ code: 'BAD_REQUEST' })
  await expect(add({ code: 'NOTHING', priceTypes: [] })).rejects.toMatchObject({ code: 'BAD_REQUEST' })
  expect((await onlineShop.setup()).accessCodes).toEqual([wanted])
  await venue.visitor().enterCode({ code: 'EARLYBIRD' })

  await onlineShop.removeCode({ code: 'earlybird' })
  await expect(venue.visitor().enterCode({ code: 'EARLYBIRD' })).rejects.toMatchObject({
    code: 'CODE_NOT_ACCEPTED',
  })
  const trail = (await allUnder(venue.keys, keyspace.audit.prefix())).map(({ value }) => value).join()
  expect(trail.match(/access-code-\w+/g)).toEqual(['access-code-added', 'access-code-removed'])
  expect(trail).not.toMatch(/early.?bird/i)
})

it('lets no user take the name of the shop', async () => {
  const user = { operationId: newId(), username: 'online-shop', name: 'Shop', password: 'a long password' }
  await expect(venue.staff.users.create({ ...user, role: 'cashier' })).rejects.toMatchObject({
    code: 'USERNAME_TAKEN',
  })
})

it('reports an online order and its refund at the counter as online, and the channels add up', async () => {
  const { staff } = venue
  const expectedMinor = floor.adultMinor
  await staff.selling.sellAtOnce({
    orderId: newId(),
    wanted: standing(1),
    expectedMinor,
    payments: cash(expectedMinor),
  })
  const visitor = venue.visitor()
  const form = await formFor(visitor, seats(0, 1))
  const { orderId } = form
  const made = await visitor.pay(form)
  await payAtStripe(venue, made)
  await visitor.order({ token: made.token })
  const places = [{ eventId, areaId: hall.areaId, slot: 0 }]
  await staff.orders.refund({
    orderId,
    operationId: newId(),
    amountMinor: hall.adultMinor,
    to: { method: 'cash' },
    places,
  })

  const filter = { from: '2000-01-01', until: '2099-01-01' }
  const read = async () => {
    const pages = await staff.reports.read([
      { names: ['by-channel', 'overview'], filter },
      { names: ['overview'], filter: { ...filter, channel: 'counter' } },
    ])
    return pages.flatMap(({ reports }) =>
      reports.flatMap(({ rows }) => rows.map(row => row.slice(0, -3).join())),
    )
  }
  const [seat, stand] = [hall.adultMinor, floor.adultMinor]
  await expect
    .poll(read, { timeout: 60_000 })
    .toEqual([
      `online,channel-online,1,${2 * seat},${-seat}`,
      `counter,channel-counter,1,${stand},0`,
      `2,${2 * seat + stand},${-seat},0,${seat + stand}`,
      `1,${stand},0,0,${stand}`,
    ])
})

it('stores online times at format version 6, refuses an empty period, and moves them with the start', async () => {
  // Noon is far from any change of the clocks.
  const start = `${(await storedEvent()).start.slice(0, 10)}T12:00:00.000Z`
  await edit({ start, doors: null })
  const [onlineFrom, onlineUntil] = [later(start, -4), later(start, -2)]
  for (const wrong of [
    { onlineFrom: onlineUntil, onlineUntil: onlineFrom },
    { onlineFrom: later(start, 24 * 400) },
  ])
    await expect(edit(wrong)).rejects.toMatchObject({ code: 'BAD_REQUEST' })
  expect(await storedEvent()).toMatchObject({ v: 1 })
  await edit({ onlineFrom, onlineUntil })
  await venue.staff.cancelling.postpone({ eventId, seenStart: start, start: later(start, 1) })
  expect(await storedEvent()).toMatchObject({ v: 6, onlineFrom, onlineUntil: later(start, -1) })

  // Online sales would now close before they open, so the opening moves too.
  await venue.staff.cancelling.postpone({ eventId, seenStart: later(start, 1), start: later(start, -3) })
  expect(await storedEvent()).toMatchObject({ onlineFrom: later(start, -8), onlineUntil: later(start, -5) })
})
