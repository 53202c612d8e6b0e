import { describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { Event } from '#shared/events/event'
import { detailsOf } from '#shared/events/event-details'
import type { NewTicketType } from '#shared/events/make-events'
import { keyspace } from '../../data/keyspace'
import { cash, newSale, seats, standing, type TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import { eventChoices } from './choices'
import { listEvents } from './listing'
import type { NewEvent } from './making'

const { eventId: recital, hall, floor } = smallVenue
const by = { username: 'ines' }
const inADay = () => new Date(Date.now() + 86_400_000).toISOString()

const venue = venueForEachTest()

const { start } = venue

const standingTicket: NewTicketType = {
  type: 'standing',
  name: 'Standing',
  note: '',
  perOrder: null,
  sells: { by: 'area', areaId: 'pit' },
  prices: [
    { priceType: 'adult', name: 'Adult', priceMinor: 20_00 },
    { priceType: 'child', name: 'Child', priceMinor: 10_00 },
  ],
}

const newEvent = (change: Partial<NewEvent> = {}): NewEvent => ({
  operationId: newId(),
  eventId: 'club-night',
  slug: 'club-night',
  status: 'on-sale',
  details: {
    name: 'Club Night',
    presenter: '',
    type: 'Club',
    location: 'Cellar',
    description: '',
    start: inADay(),
    end: null,
    doors: null,
    salesFrom: null,
    salesUntil: null,
    currency: 'EUR',
  },
  areas: [{ kind: 'general-admission', areaId: 'pit', name: 'Pit', capacity: 300 }],
  ticketTypes: [standingTicket],
  ...change,
})

const sell = (till: TestTerminal, ticketType = 'standing') => {
  const { orderId } = newSale()
  const wanted = [{ pick: 'any' as const, eventId: 'club-night', count: 1, ticketType, priceType: 'adult' }]
  return till.selling.sellAtOnce(till.seller, {
    orderId,
    wanted,
    expectedMinor: 20_00,
    payments: cash(20_00),
  })
}

const actions = async () => {
  const { kvs } = await venue.keys.range('audit:', 'audit;')
  return kvs.map(kv => keyspace.audit.read(kv).action)
}

describe('creating an event', () => {
  it('creates it atomically and only once despite retries, and another till can sell it', async () => {
    await using manager = await start()
    await using counter = await start('T02')
    const step = newEvent()
    const [first, second] = await Promise.all([
      manager.events.create(by, step),
      counter.events.create(by, step),
    ])
    expect(second).toMatchObject({ eventId: first.eventId, start: first.start })
    await counter.caughtUp()
    const sold = await sell(counter)
    expect(sold).toMatchObject({ order: { totalMinor: 20_00 } })
    expect((await actions()).filter(action => action === 'event-created')).toHaveLength(1)
    const event = await venue.keys.get(keyspace.event.key('club-night'))
    expect(event?.modRevision).toBe(
      (await venue.keys.get(keyspace.area.key('club-night', 'pit')))?.modRevision,
    )
  })

  it('uses a section of the venue, with that section’s capacity', async () => {
    await using till = await start()
    const sells = { by: 'zones' as const, zones: ['A'] }
    await till.events.create(
      by,
      newEvent({
        areas: [{ kind: 'seated', sectionId: 'hall' }],
        ticketTypes: [{ ...standingTicket, sells }],
      }),
    )
    await till.caughtUp()
    expect(till.replica.state.inventories.get('club-night')?.areas.get('hall')?.area?.value).toMatchObject({
      kind: 'seated',
      capacity: 20,
      sectionVersion: 1,
    })
  })

  it('refuses a start in the past, and tickets for places that do not exist', async () => {
    await using till = await start()
    const { details } = newEvent()
    const past = { ...details, start: new Date(Date.now() - 1_000).toISOString() }
    await expect(till.events.create(by, newEvent({ details: past }))).rejects.toMatchObject({
      code: 'IN_THE_PAST',
    })
    const missing = [
      newEvent({ areas: [] }),
      newEvent({ areas: [{ kind: 'seated', sectionId: 'nowhere' }] }),
      newEvent({ ticketTypes: [{ ...standingTicket, sells: { by: 'zones', zones: ['A'] } }] }),
    ]
    for (const step of missing)
      await expect(till.events.create(by, step)).rejects.toMatchObject({ code: 'NOT_FOUND' })
    expect(await venue.keys.get(keyspace.event.key('club-night'))).toBeUndefined()
  })

  it('hides a draft from the counter until it is opened', async () => {
    await using till = await start()
    await till.events.create(by, newEvent({ status: 'draft' }))
    await till.caughtUp()
    await expect(sell(till)).rejects.toMatchObject({ code: 'NOT_ON_SALE' })
    const all = { offset: 0, limit: 10 }
    expect((await listEvents(till.replica, { which: 'drafts', ...all }, Date.now())).events).toMatchObject([
      { eventId: 'club-night', capacity: 300 },
    ])
    const later = Date.now() + 30 * 86_400_000
    expect(await listEvents(till.replica, { which: 'over', offset: 0, limit: 1 }, later)).toMatchObject({
      events: [{ eventId: recital }],
      more: false,
    })
    await till.events.setEventState(by, { eventId: 'club-night', state: 'on-sale' })
    await till.caughtUp()
    expect(await sell(till)).toMatchObject({ order: { totalMinor: 20_00 } })
  })

  it('lists the venue’s options for a new event', async () => {
    await using till = await start()
    expect(eventChoices(till.replica.state, Date.now())).toMatchObject({
      venueId: 'house',
      currency: 'EUR',
      types: ['Concert'],
      locations: ['Hall'],
      sections: [{ sectionId: 'hall', seats: 20, zones: [{ zone: 'A', seats: 20 }] }],
    })
  })
})

describe('editing an event', () => {
  const recitalNow = async (): Promise<Event> => {
    const kv = await venue.keys.get(keyspace.event.key(recital))
    if (!kv) throw new Error('there is no recital')
    return keyspace.event.read(kv)
  }

  it('lets two people change different fields, and refuses the second change to the same field', async () => {
    await using north = await start()
    await using south = await start('T02')
    const seen = detailsOf(await recitalNow())
    await Promise.all([
      north.events.edit(by, { eventId: recital, seen, wanted: { ...seen, name: 'A Late Recital' } }),
      south.events.edit(by, {
        eventId: recital,
        seen,
        wanted: { ...seen, description: 'By candle light' },
      }),
    ])
    expect(await recitalNow()).toMatchObject({ name: 'A Late Recital', description: 'By candle light' })
    const other = { eventId: recital, seen, wanted: { ...seen, name: 'An Early Recital' } }
    await expect(south.events.edit(by, other)).rejects.toMatchObject({ code: 'EDITED_MEANWHILE' })
    const past = { ...seen, name: 'A Late Recital', start: new Date(0).toISOString() }
    const step = { eventId: recital, seen: { ...seen, name: 'A Late Recital' }, wanted: past }
    await expect(south.events.edit(by, step)).rejects.toMatchObject({ code: 'IN_THE_PAST' })
  })

  it('changes the currency only while no place is claimed, even with a concurrent hold', async () => {
    await using till = await start()
    const seen = detailsOf(await recitalNow())
    const dollars = { eventId: recital, seen, wanted: { ...seen, currency: 'USD' } }
    await till.selling.hold(till.seller, { ...newSale(), wanted: seats(3) })
    await expect(till.events.edit(by, dollars)).rejects.toMatchObject({
      code: 'STILL_CLAIMED',
      data: { name: 'A Recital', claimed: 1 },
    })
    expect(await recitalNow()).toMatchObject({ currency: 'EUR' })
  })

  it('adds an area, a ticket type and a price that go on sale immediately, and reorders them', async () => {
    await using till = await start()
    const { events } = till
    const area = { kind: 'general-admission' as const, areaId: 'pit', name: 'Pit', capacity: 2 }
    await events.addArea(by, { eventId: recital, area })
    await events.addArea(by, { eventId: recital, area })
    const other = { ...area, capacity: 9 }
    await expect(events.addArea(by, { eventId: recital, area: other })).rejects.toMatchObject({
      code: 'EDITED_MEANWHILE',
    })
    await events.addTicketType(by, { eventId: recital, ticketType: standingTicket })
    const price = { priceType: 'student', name: 'Student', priceMinor: 12_00 }
    const add = { eventId: recital, type: 'standing', price }
    await events.addPrice(by, add)
    expect((await events.addPrice(by, add)).prices).toHaveLength(3)
    await events.orderTicketTypes(by, { eventId: recital, types: ['standing', floor.ticketType] })
    await till.caughtUp()
    const wanted = [
      { pick: 'any' as const, eventId: recital, count: 2, ticketType: 'standing', priceType: 'student' },
    ]
    const { orderId } = newSale()
    expect(
      await till.selling.sellAtOnce(till.seller, {
        orderId,
        wanted,
        expectedMinor: 24_00,
        payments: cash(24_00),
      }),
    ).toMatchObject({ order: { totalMinor: 24_00 } })
    const types = [...(till.replica.state.inventories.get(recital)?.ticketTypes.values() ?? [])]
    const inOrder = types.map(({ value }) => value).sort((a, b) => a.rank - b.rank)
    expect(inOrder.map(({ type }) => type)).toEqual(['standing', floor.ticketType, hall.ticketType])
  })

  it('removes only parts that have no claimed places', async () => {
    await using till = await start()
    const { events } = till
    await till.selling.hold(till.seller, { ...newSale(), wanted: standing(2) })
    const ofFloor = { eventId: recital, type: floor.ticketType }
    await expect(events.removeTicketType(by, ofFloor)).rejects.toMatchObject({ data: { claimed: 2 } })
    const kept = await venue.keys.get(keyspace.ticketType.key(recital, floor.ticketType))
    expect(kept && keyspace.ticketType.read(kept).state).toBe('on-sale')
    await expect(events.removeArea(by, { eventId: recital, areaId: floor.areaId })).rejects.toMatchObject({
      code: 'STILL_SOLD_BY',
      data: { ticketNames: ['Standing'] },
    })
    await expect(till.events.remove(by, { eventId: recital })).rejects.toMatchObject({
      code: 'STILL_CLAIMED',
    })

    await events.removeTicketType(by, { eventId: recital, type: hall.ticketType })
    await events.removeArea(by, { eventId: recital, areaId: hall.areaId })
    await till.caughtUp()
    const shown = till.replica.state.inventories.get(recital)
    expect([...(shown?.areas.keys() ?? [])]).toEqual([floor.areaId])
    expect([...(shown?.ticketTypes.keys() ?? [])]).toEqual([floor.ticketType])
    const [adult] = shown?.ticketTypes.get(floor.ticketType)?.value.prices ?? []
    const last = { ...ofFloor, priceType: adult?.priceType ?? '', seenMinor: floor.adultMinor }
    await expect(events.removePrice(by, last)).rejects.toMatchObject({ code: 'NOT_FOUND' })
  })

  it('treats removing a missing part as success, as after a lost response', async () => {
    await using till = await start()
    const { events } = till
    for (let times = 0; times < 2; times++) {
      await events.removeTicketType(by, { eventId: recital, type: hall.ticketType })
      await events.removeArea(by, { eventId: recital, areaId: hall.areaId })
    }
    await till.caughtUp()
    for (let times = 0; times < 2; times++) await till.events.remove(by, { eventId: recital })
    expect(await venue.keys.get(keyspace.event.key(recital))).toBeUndefined()
  })

  it('refuses to remove a price or rename an area that has changed since it was seen', async () => {
    await using till = await start()
    const { events } = till
    const child = { eventId: recital, type: hall.ticketType, priceType: 'child' }
    const seenMinor = hall.childMinor
    await till.events.setPrice(by, { ...child, priceMinor: 18_00, seenMinor })
    await expect(events.removePrice(by, { ...child, seenMinor })).rejects.toMatchObject({
      code: 'EDITED_MEANWHILE',
      data: { what: 'Hall seat, Child' },
    })
    await events.removePrice(by, { ...child, seenMinor: 18_00 })
    await events.removePrice(by, { ...child, seenMinor: 18_00 })

    const pit = { eventId: recital, areaId: floor.areaId, seen: 'Floor' }
    await events.renameArea(by, { ...pit, wanted: 'Pit' })
    expect(await events.renameArea(by, { ...pit, wanted: 'Pit' })).toMatchObject({ name: 'Pit' })
    const other = events.renameArea(by, { ...pit, wanted: 'Stalls' })
    await expect(other).rejects.toMatchObject({ code: 'EDITED_MEANWHILE' })
  })

  it('refuses holds on an event while it is being removed', async () => {
    await using north = await start()
    await using south = await start('T02')
    const rounds = 8
    for (let round = 0; round < rounds; round++) {
      const eventId = `night-${round}`
      await north.events.create(by, newEvent({ eventId }))
      await Promise.all([north.caughtUp(), south.caughtUp()])
      const wanted = [{ pick: 'any' as const, eventId, count: 1, ticketType: 'standing', priceType: 'adult' }]
      const [removed, held] = await Promise.allSettled([
        north.events.remove(by, { eventId }),
        south.selling.hold(south.seller, { ...newSale(), wanted }),
      ])
      const claims = await venue.keys.range(keyspace.claim.prefix(eventId), `claim:${eventId};`)
      const event = await venue.keys.get(keyspace.event.key(eventId))
      expect(claims.count).toBe(held.status === 'fulfilled' ? 1 : 0)
      expect(event === undefined).toBe(removed.status === 'fulfilled')
      expect(removed.status === 'fulfilled' && held.status === 'fulfilled').toBe(false)
    }
  })
})
