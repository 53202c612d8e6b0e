import { describe, expect, it } from 'vitest'
import { venueListsContract } from '#shared/events/lists-contract'
import type { ListChange, VenueListName } from '#shared/events/venue-lists'
import { gridPlan } from '#shared/testing/grid-plan'
import { put } from '../../../cluster/etcd/txn'
import { formatVersions, keyspace } from '../../../data/keyspace'
import { publishPlan } from '../../../tools/testing/halls'
import { adultPrice, frontTicket, newPerformance } from '../../../tools/testing/performances'
import type { TestTerminal } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'
import { venueForEachTest } from '../../../tools/testing/venue-for-each-test'
import { venueLists } from './entries'

const venue = venueForEachTest()
const by = { username: 'marta' }
const { config } = keyspace
const student = { priceType: 'student', name: 'Student' }
const ofHall = { eventId: smallVenue.eventId, type: smallVenue.hall.ticketType }

const edit = (till: TestTerminal, list: VenueListName, change: ListChange) =>
  till.events.editList(by, { list, change })
const namesIn = (till: TestTerminal, list: VenueListName) =>
  venueLists(till.replica.state, Date.now())[list].map(({ name }) => name)
const storedPriceTypes = async () =>
  (await venue.all(config.priceTypes.key())).flatMap(kv => config.priceTypes.read(kv).types)

describe('the lists of a venue', () => {
  it('keep two managers’ concurrent additions and moves, each exactly once', async () => {
    await using north = await venue.start()
    await using south = await venue.start('T02')
    const add = (till: TestTerminal, name: string) =>
      edit(till, 'locations', { kind: 'add', wanted: { name } })
    await Promise.all([add(north, 'Studio'), add(south, 'Studio')])
    await Promise.all([
      add(north, 'Foyer'),
      edit(south, 'locations', { kind: 'move', key: 'Studio', before: 'Hall' }),
    ])
    await north.caughtUp()
    expect(namesIn(north, 'locations')).toEqual(['Studio', 'Hall', 'Foyer'])
    await edit(south, 'locations', { kind: 'remove', key: 'Studio' })
    expect(namesIn(south, 'locations')).toEqual(['Hall', 'Foyer'])
  })

  it('refuse the second of two renames of the same entry', async () => {
    await using till = await venue.start()
    await edit(till, 'priceTypes', { kind: 'add', wanted: student })
    const rename = (name: string) =>
      edit(till, 'priceTypes', { kind: 'edit', seen: student, wanted: { ...student, name } })
    await expect(rename('adult')).rejects.toMatchObject({ code: 'EDITED_MEANWHILE' })
    await rename('Pupil')
    await rename('Pupil')
    await expect(rename('Under 26')).rejects.toMatchObject({ code: 'EDITED_MEANWHILE' })
    expect(namesIn(till, 'priceTypes')).toEqual(['Adult', 'Child', 'Concession', 'Pupil'])
  })

  it('row 18: each list can be edited, and a rename is applied to the events that use the old name', async () => {
    await using till = await venue.start()
    const rename = (list: VenueListName, from: string, name: string, id = {}) =>
      edit(till, list, { kind: 'edit', seen: { ...id, name: from }, wanted: { ...id, name } })
    await rename('eventTypes', 'Concert', 'Chamber music')
    await rename('locations', 'Hall', 'Great Hall')
    await rename('ticketTypes', 'Standing', 'Promenade')
    await rename('priceTypes', 'Adult', 'Full price', { priceType: 'adult' })
    const recital = till.replica.state.inventories.get(smallVenue.eventId)
    expect(recital?.event?.value).toMatchObject({ type: 'Chamber music', location: 'Great Hall' })
    const floor = recital?.ticketTypes.get(smallVenue.floor.ticketType)?.value
    expect([floor?.name, floor?.prices[0]?.name]).toEqual(['Promenade', 'Full price'])
    expect(namesIn(till, 'eventTypes')).toEqual(['Chamber music'])
  })

  it('include every price type that an event uses, and keep it and its rule until it is unused', async () => {
    await using till = await venue.start()
    await till.events.addPrice(by, { ...ofHall, price: { ...student, priceMinor: 5_00 } })
    expect((await storedPriceTypes()).map(({ name }) => name)).toEqual([
      'Adult',
      'Child',
      'Concession',
      'Student',
    ])
    const changes: ListChange[] = [
      { kind: 'edit', seen: student, wanted: { ...student, party: 4 } },
      { kind: 'remove', key: 'student' },
    ]
    for (const change of changes)
      await expect(edit(till, 'priceTypes', change)).rejects.toMatchObject({ code: 'EDITED_MEANWHILE' })
    await till.events.removePrice(by, { ...ofHall, priceType: 'student', seenMinor: 5_00 })
    for (const change of changes) await edit(till, 'priceTypes', change)
    expect(await storedPriceTypes()).toHaveLength(3)
  })

  it('gain a new event’s price types, with their rules', async () => {
    const level = config.level.encode({ level: formatVersions.ownHalls })
    await venue.keys.txn({ compare: [], success: [put(config.level.key(), level)] })
    await using till = await venue.start()
    const plan = await publishPlan(till.halls, gridPlan({ rows: 1, seats: 5 }))
    const kinds = [
      { priceType: 'family', name: 'Family', party: 4 },
      { priceType: 'group', name: 'Group', fromCount: 10 },
      ...[1, 2, 3, 4, 5, 6].map(n => ({ priceType: `friend-${n}`, name: `Friend ${n}` })),
    ]
    const prices = [adultPrice, ...kinds.map(kind => ({ ...kind, priceMinor: 50_00 }))]
    await till.events.create(by, newPerformance('play', { plan, ticketTypes: [frontTicket(prices)] }))
    expect((await storedPriceTypes()).slice(3)).toEqual(kinds)
    expect((await venue.all('ticket:play:')).map(keyspace.ticketType.read)).toMatchObject([{ prices }])
  })

  it.each<[VenueListName, object]>([
    ['locations', { name: ' ' }],
    ['eventTypes', { name: 'n'.repeat(61) }],
    ['priceTypes', { name: 'Student' }],
    ['priceTypes', { ...student, party: 1 }],
    ['locations', student],
  ])('reject for %s the entry %j', (list, wanted) => {
    const input = venueListsContract.editList['~orpc'].inputSchema
    expect(input?.safeParse({ list, change: { kind: 'add', wanted } }).success).toBe(false)
  })
})
