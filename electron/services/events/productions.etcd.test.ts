import { describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { PlanVersionId } from '#shared/events/event'
import { detailsOf } from '#shared/events/event-details'
import { instantBefore } from '#shared/events/schedule'
import { gridPlan } from '#shared/testing/grid-plan'
import { keyspace } from '../../data/keyspace'
import { systemClock } from '../../platform/clock'
import { publishPlan } from '../../tools/testing/halls'
import { adultPrice, frontTicket, inDays, newPerformance, seatOf } from '../../tools/testing/performances'
import { cash, newSale, type TestTerminal } from '../../tools/testing/terminal'
import { changeTicketType } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import { listEvents } from './listing'
import { readProduction } from './read-production'

const venue = venueForEachTest()
const by = { username: 'marta' }
const productionId = 'hamlet'

const inHall = (till: TestTerminal) => publishPlan(till.halls, gridPlan({ rows: 1, seats: 5 }))

/** Adds a performance on each of these days in turn, as the form does. */
async function addDates(till: TestTerminal, plan: PlanVersionId, days: number[], currency = 'EUR') {
  const eventIds: string[] = []
  for (const day of days) {
    const { operationId: _, eventId: __, ...step } = newPerformance('', { plan }, inDays(day))
    const details = { ...step.details, currency }
    eventIds.push((await till.events.addPerformance(by, { ...step, details, productionId })).eventId)
  }
  return eventIds
}

const performances = async () =>
  (await venue.all('event:'))
    .map(keyspace.event.read)
    .filter(event => event.productionId === productionId)
    .sort((a, b) => a.start.localeCompare(b.start))

const pricesOf = async (eventId: string) =>
  (await venue.all(keyspace.ticketType.prefix(eventId))).flatMap(kv =>
    keyspace.ticketType.read(kv).prices.map(price => price.priceMinor),
  )

describe('a production', () => {
  it('counts a date’s unpriced places', async () => {
    await using till = await venue.start()
    const plan = gridPlan({ rows: 1, seats: 5, change: ({ x }) => ({ zone: x > 3 ? 'b' : 'a' }) })
    await addDates(till, await publishPlan(till.halls, plan), [1])
    await expect
      .poll(() => readProduction(till.replica.state, productionId, Date.now()).dates)
      .toMatchObject([{ unpriced: 2 }])
  })

  it('adds each date once, after a crash halfway and from two tills concurrently', async () => {
    const crashing = await venue.start()
    const plan = await inHall(crashing)
    await addDates(crashing, plan, [1, 2])
    crashing.crash()
    const tills = [await venue.start('T02'), await venue.start('T03')]
    const [ofOne, ofOther] = await Promise.all(tills.map(till => addDates(till, plan, [1, 2, 3, 4, 5])))
    expect(ofOther).toEqual(ofOne)
    expect((await performances()).map(({ start }) => start)).toEqual([1, 2, 3, 4, 5].map(inDays))
    const actions = (await venue.all('audit:')).map(kv => keyspace.audit.read(kv).action)
    expect(actions.filter(action => action === 'event-created')).toHaveLength(5)
  })

  it('recognises the date of an event that joined it, and can re-add a date whose performance was moved', async () => {
    await using till = await venue.start()
    const plan = await inHall(till)
    await till.events.create(by, newPerformance('first-night', { plan }, inDays(1)))
    await till.events.joinProduction(by, { productionId, eventIds: ['first-night'] })
    const [first, eventId = ''] = await addDates(till, plan, [1, 2])
    expect(first).toBe('first-night')
    const seen = newPerformance('', {}, inDays(2)).details
    await till.events.edit(by, { eventId, seen, wanted: { ...seen, start: inDays(3) } })
    await addDates(till, plan, [2, 3])
    expect((await performances()).map(({ start }) => start)).toEqual([1, 2, 3].map(inDays))
  })

  it('goes on sale on a single day with one change, except for an earlier date', async () => {
    await using till = await venue.start()
    await addDates(till, await inHall(till), [1, 3, 10])
    await till.events.timeProduction(by, { productionId, times: { doorsMinutesBefore: 30 } })
    const times = { salesFrom: inDays(2), closesMinutesBefore: -15 }
    expect(await till.events.timeProduction(by, { productionId, times })).toEqual({ skipped: [inDays(1)] })
    expect((await performances()).map(detailsOf)).toMatchObject([
      { salesFrom: null, salesUntil: null },
      ...[3, 10].map(inDays).map(start => ({
        salesFrom: inDays(2),
        doors: instantBefore(start, 30),
        salesUntil: instantBefore(start, -15),
      })),
    ])
  })

  it('includes its past dates and both its currencies, but nothing from another production with the same name', async () => {
    await using till = await venue.start()
    const plan = await inHall(till)
    await addDates(till, plan, [1, 4, 370])
    await addDates(till, plan, [5], 'CHF')
    for (const id of ['loose', 'revival', 'encore'])
      await till.events.create(by, newPerformance(id, { plan }, inDays(6)))
    await till.events.joinProduction(by, { productionId: 'second', eventIds: ['revival', 'encore'] })
    await till.caughtUp()
    const read = (id: string) => readProduction(till.replica.state, id, Date.parse(inDays(3)))
    expect(read(productionId)).toMatchObject({
      dates: [1, 4, 5, 370].map(day => ({ start: inDays(day), isOpen: day > 3, capacity: 5 })),
      priceLists: [{ currency: 'EUR', eventIds: { length: 2 } }, { currency: 'CHF' }],
      namesakes: [{ eventId: 'loose' }],
    })
    expect(read('loose')).toMatchObject({ dates: [{ eventId: 'loose' }], namesakes: [] })
    expect(() => read('revival')).toThrow()
    const past = (offset: number) =>
      listEvents(till.replica, { which: 'over', offset, limit: 3 }, Date.parse(inDays(400)))
    expect([await past(0), await past(5)].map(({ events, more }) => [events.length, more])).toEqual([
      [4, true],
      // The last of eight events.
      [3, false],
    ])
  })

  it.each(['first', 'second'])('detaches its %s date and adds it back', async eventId => {
    await using till = await venue.start()
    const plan = await inHall(till)
    const eventIds = ['first', 'second', 'third']
    for (const [n, id] of eventIds.entries())
      await till.events.create(by, newPerformance(id, { plan }, inDays(n + 1)))
    const read = async () => {
      await till.caughtUp()
      return readProduction(till.replica.state, 'first', Date.now())
    }
    await till.events.joinProduction(by, { productionId: 'first', eventIds })
    const one = { productionId: 'first', eventIds: [eventId] }
    await till.events.leaveProduction(by, one)
    expect(await read()).toMatchObject({ dates: { length: 2 }, namesakes: [{ eventId }] })
    await till.events.joinProduction(by, one)
    expect(await read()).toMatchObject({ dates: { length: 3 }, namesakes: [] })
  })

  it('moves times that the person editing the start had not seen', async () => {
    await using till = await venue.start()
    const start = '2099-06-11T18:00:00.000Z'
    const { details: seen, ...step } = newPerformance('night', { plan: await inHall(till) }, start)
    const { eventId } = await till.events.create(by, { ...step, details: seen })
    await till.events.timeProduction(by, { productionId: eventId, times: { doorsMinutesBefore: 30 } })
    await changeTicketType(venue.keys, 'front', { salesUntil: start }, eventId)
    const moved = '2099-11-07T15:00:00.000Z'
    await till.events.edit(by, { eventId, seen, wanted: { ...seen, start: moved } })
    const event = await till.events.edit(by, { eventId, seen, wanted: { ...seen, salesUntil: start } })
    expect(event).toMatchObject({ start: moved, doors: instantBefore(moved, 30), salesUntil: moved })
    const types = await venue.all(keyspace.ticketType.prefix(eventId))
    expect(types.map(keyspace.ticketType.read)).toMatchObject([{ salesUntil: moved }])
  })

  it('applies a new text to performances that have not begun, and leaves their other texts unchanged', async () => {
    await using till = await venue.start()
    const [, , eventId = ''] = await addDates(till, await inHall(till), [0.01, 2, 3])
    const seen = newPerformance('', {}, inDays(3)).details
    await till.events.edit(by, { eventId, seen, wanted: { ...seen, description: 'With a talk' } })
    await using later = await venue.start('T02', {
      clock: { ...systemClock, now: () => Date.parse(inDays(0.02)) },
    })
    const tickets = [{ type: 'front', note: 'Rows A to C' }]
    await later.events.editProduction(by, { productionId, words: { name: 'Prince of Denmark' }, tickets })
    expect((await performances()).map(detailsOf)).toMatchObject([
      { name: 'Hamlet' },
      { name: 'Prince of Denmark', description: '' },
      { name: 'Prince of Denmark', description: 'With a talk' },
    ])
    const types = (await venue.all(keyspace.ticketType.prefix(eventId))).map(keyspace.ticketType.read)
    expect(types).toMatchObject([{ name: 'Front', note: 'Rows A to C' }])
  })

  it('applies a new price to the chosen performances, while sold and reserved tickets keep theirs', async () => {
    await using till = await venue.start()
    const { selling, seller } = till
    const plan = await inHall(till)
    const [eventId = '', unchosen = ''] = await addDates(till, plan, [2, 3])
    const [inFrancs = ''] = await addDates(till, plan, [4], 'CHF')
    const sell = (slot: number, expectedMinor: number) =>
      selling.sellAtOnce(seller, {
        orderId: newId(),
        wanted: seatOf(eventId, slot),
        expectedMinor,
        payments: cash(expectedMinor),
      })
    await sell(0, 20_00)
    const reserved = newSale()
    await selling.hold(seller, { ...reserved, wanted: seatOf(eventId, 1) })
    await selling.reserve(seller, { ...reserved, until: inDays(1) })

    const child = { priceType: 'child', name: 'Child', priceMinor: 9_00 }
    const prices = [{ ...adultPrice, priceMinor: 30_00 }, child].map(price => ({
      type: 'front',
      priceType: price.priceType,
      price,
    }))
    const step = { productionId, eventIds: [eventId, inFrancs], currency: 'EUR', prices, newTickets: [] }
    expect(await till.events.priceProduction(by, step)).toEqual({ skipped: [inFrancs] })
    expect(await Promise.all([eventId, unchosen, inFrancs].map(pricesOf))).toEqual([
      [30_00, 9_00],
      [20_00],
      [20_00],
    ])

    await till.caughtUp()
    await selling.collect(seller, {
      operationId: newId(),
      orderId: reserved.orderId,
      payments: cash(20_00),
    })
    await sell(2, 30_00)
    expect((await venue.all('order:')).map(keyspace.order.read)).toMatchObject(
      [20_00, 20_00, 30_00].map(totalMinor => ({ status: 'sold', totalMinor })),
    )
  })

  it('adds a new ticket type to the chosen performances that have its zone', async () => {
    await using till = await venue.start()
    const [onOld = ''] = await addDates(till, await inHall(till), [1])
    const withBack = gridPlan({
      rows: 1,
      seats: 5,
      change: ({ label }) => (label === '5' ? { zone: 'b' } : {}),
    })
    const [onNew = ''] = await addDates(till, await publishPlan(till.halls, withBack), [2])
    const back = {
      ...frontTicket(),
      type: 'back',
      name: 'Back',
      sells: { by: 'zones' as const, zones: ['b'] },
    }
    const step = { productionId, eventIds: [onOld, onNew], currency: 'EUR', prices: [], newTickets: [back] }
    expect(await till.events.priceProduction(by, step)).toEqual({ skipped: [onOld] })
    expect(await Promise.all([onOld, onNew].map(pricesOf))).toEqual([[20_00], [20_00, 20_00]])
  })
})
