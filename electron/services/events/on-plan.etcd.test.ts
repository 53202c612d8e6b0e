import { describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { detailsOf } from '#shared/events/event-details'
import { areasAtMost, type HallPlan } from '#shared/halls/plan'
import { blockedAtOnce } from '#shared/selling/block'
import { gridPlan } from '#shared/testing/grid-plan'
import { keyspace } from '../../data/keyspace'
import { eventRow } from '../../data/replica'
import { publishPlan } from '../../tools/testing/halls'
import { frontTicket, inDays, newPerformance, seatOf } from '../../tools/testing/performances'
import { newSale } from '../../tools/testing/terminal'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import { eventChoices } from './choices'

const venue = venueForEachTest()
const by = { username: 'marta' }

/** Two sections of ten seats, and a pit. The first two seats of the first section are held back. */
const theatre = (without?: string): HallPlan => ({
  ...gridPlan({
    sections: 2,
    rows: 2,
    seats: 5,
    change: ({ seatId }) =>
      seatId === without ? null : /^s1-1-[12]$/.test(seatId) ? { heldFor: 'house' } : undefined,
  }),
  standing: [{ areaId: 'pit', name: 'Pit', capacity: 80, points: [[0, 20]] }],
})

const blocksOf = async (eventId: string) =>
  Object.fromEntries(
    (await venue.all(keyspace.claim.prefix(eventId))).map(kv => {
      const [, areaId, slot] = keyspace.claim.parts(kv.key) ?? []
      return [`${areaId} ${Number(slot)}`, keyspace.claim.read(kv)]
    }),
  )

describe('an event on a hall’s plan', () => {
  it('gets all its areas and held-back seats in one transaction, and another till sells the others', async () => {
    await using till = await venue.start()
    await using other = await venue.start('T02')
    const plan = await publishPlan(till.halls, theatre())
    expect(await till.events.create(by, newPerformance('play', { plan }))).toMatchObject({ plan })
    const written = await Promise.all(['event:play', 'area:play:', 'claim:play:'].map(venue.all))
    expect(written.map(kvs => kvs.length)).toEqual([1, 3, 2])
    expect(new Set(written.flat().map(kv => kv.modRevision)).size).toBe(1)
    await other.caughtUp()
    const hold = (slot: number) =>
      other.selling.hold(other.seller, { ...newSale(), wanted: seatOf('play', slot) })
    await expect(hold(0)).rejects.toMatchObject({ code: 'SEAT_TAKEN' })
    await hold(2)
  })

  it('counts a place as available only once a ticket type sells it', async () => {
    await using till = await venue.start()
    const plan = await publishPlan(till.halls, theatre())
    const pit = { ...frontTicket(), type: 'pit', sells: { by: 'area' as const, areaId: 'pit' } }
    await till.events.create(by, newPerformance('seated', { plan }))
    await till.events.create(by, newPerformance('standing', { plan, ticketTypes: [pit] }, inDays(2)))
    const left = async () => {
      await till.caughtUp()
      return ['seated', 'standing'].map(id => eventRow(till.replica.state.inventories.get(id))?.left)
    }
    expect(await left()).toEqual([18, 80])
    await till.events.addTicketType(by, { eventId: 'standing', ticketType: frontTicket() })
    expect(await left()).toEqual([18, 98])
  })

  it('is offered the published version with its zone names, rather than individual sections', async () => {
    await using till = await venue.start()
    await publishPlan(till.halls, theatre())
    await publishPlan(till.halls, theatre('s2-2-5'))
    const { plans, sections } = eventChoices(till.replica.state, Date.now())
    expect(plans).toMatchObject([
      { version: 2, isPublished: true, heldBack: 2, zones: [{ zoneId: 'a', name: 'Front', seats: 19 }] },
    ])
    expect(sections.map(one => one.sectionId)).toEqual(['hall'])
  })

  it('cannot use a version that is no longer published, and nothing is written', async () => {
    await using till = await venue.start()
    const plan = await publishPlan(till.halls, theatre())
    await publishPlan(till.halls, theatre('s2-2-5'))
    const made = till.events.create(by, newPerformance('play', { plan }))
    await expect(made).rejects.toMatchObject({ code: 'EDITED_MEANWHILE' })
    expect(await venue.all('area:play:')).toEqual([])
  })

  it('supports a plan’s maximum sections and held-back seats, and refuses a copy with one more block', async () => {
    await using till = await venue.start()
    let held = 0
    const change = () => (held++ < blockedAtOnce ? { heldFor: 'quota' as const } : {})
    const plan = await publishPlan(till.halls, gridPlan({ sections: areasAtMost, rows: 1, seats: 6, change }))
    await till.events.create(by, newPerformance('match', { plan }))
    expect(await venue.all('area:match:')).toHaveLength(areasAtMost)
    expect(await venue.all('claim:match:')).toHaveLength(blockedAtOnce)
    const ranges = [{ areaId: `s${areasAtMost}`, first: 0, last: 0 }]
    const step = { operationId: newId(), eventId: 'match', ranges, kind: 'press' as const, reason: '' }
    await till.selling.blocks.block(till.seller, step)
    const copy = till.events.create(by, newPerformance('copy', { plan, blocksOf: 'match' }))
    await expect(copy).rejects.toMatchObject({ code: 'LIMIT_EXCEEDED' })
  })

  it('can change its currency and be removed while its only claims are blocks', async () => {
    await using till = await venue.start()
    const plan = await publishPlan(till.halls, theatre())
    const seen = detailsOf(await till.events.create(by, newPerformance('play', { plan })))
    await till.events.edit(by, { eventId: 'play', seen, wanted: { ...seen, currency: 'CHF' } })
    await till.events.remove(by, { eventId: 'play' })
    expect(await blocksOf('play')).toEqual({})
  })

  it('does not copy a hold that the plan has dropped', async () => {
    await using till = await venue.start()
    await till.events.create(by, newPerformance('play', { plan: await publishPlan(till.halls, theatre()) }))
    const plan = await publishPlan(till.halls, gridPlan({ sections: 2, rows: 2, seats: 5 }))
    await till.events.create(by, newPerformance('copy', { plan, blocksOf: 'play' }, inDays(9)))
    expect(await blocksOf('copy')).toEqual({})
  })

  it('copies blocks for seats that still exist, with the same release offset from the start', async () => {
    await using till = await venue.start()
    const first = await publishPlan(till.halls, theatre())
    await till.events.create(by, newPerformance('play', { plan: first }, inDays(2)))
    const ranges = [
      { areaId: 's2', first: 8, last: 9 },
      { areaId: 'pit', first: 79, last: 79 },
    ]
    const press = { kind: 'press' as const, reason: 'Critics' }
    const step = { operationId: newId(), eventId: 'play', ranges, releaseAt: inDays(1), ...press }
    await till.selling.blocks.block(till.seller, step)
    await till.caughtUp()
    await till.events.setCapacity(by, { eventId: 'play', areaId: 'pit', capacity: 70, seenCapacity: 80 })
    await till.selling.hold(till.seller, { ...newSale(), wanted: seatOf('play', 4) })

    const plan = await publishPlan(till.halls, theatre('s2-2-5'))
    const areas = [{ kind: 'general-admission' as const, areaId: 'pit', name: 'Pit', capacity: 70 }]
    await till.events.create(by, newPerformance('copy', { plan, areas, blocksOf: 'play' }, inDays(9)))
    const copied = expect.objectContaining({ ...press, releaseAt: inDays(8) })
    const held = expect.objectContaining({ kind: 'house' })
    expect(await blocksOf('copy')).toEqual({ 's1 0': held, 's1 1': held, 's2 8': copied, 'pit 0': copied })
  })
})
