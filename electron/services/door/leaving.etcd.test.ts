import { expect, it, onTestFinished } from 'vitest'
import { newId } from '#shared/base/ids'
import type { Event } from '#shared/events/event'
import { readNow } from '../../data/warehouse/read-now'
import { systemClock } from '../../platform/clock'
import { sellSeats } from '../../tools/testing/buying'
import { bringToTonight, enrolSigner, startDoor } from '../../tools/testing/door'
import { hallTicket, openHall } from '../../tools/testing/hall'
import { quietLog } from '../../tools/testing/log'
import { cash, newSale } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import { readOrder } from '../orders'
import { usedTickets } from '../orders/entries'
import { byName } from './comers'
import { exceptionsAt, headsAt } from './views'

const venue = venueForEachTest()
const { eventId } = smallVenue
const dayMs = 86_400_000
const noonMs = Math.ceil(Date.now() / dayMs) * dayMs + dayMs / 2
const [from, to] = [new Date(noonMs).toISOString(), new Date(noonMs + 3 * dayMs).toISOString()]

it.each<[string, Partial<Event>]>([
  ['cancelled', { start: from, status: 'cancelled' }],
  ['postponed', { start: to, postponement: { by: 'boss', from, to } }],
])(
  'lets out anyone who is inside on a refunded ticket, or when the performance is %s',
  async (_, calledOff) => {
    await bringToTonight(venue.keys, eventId, { start: from })
    const signer = await enrolSigner(venue.keys, 'T09')
    const till = await venue.start()
    const { orderId } = await sellSeats(till, 0, 1, 2)
    const place = (slot: number) => ({ eventId, areaId: 'hall', slot })
    const codeOf = (slot: number) => signer.sign({ ...place(slot), orderId, issue: 1 })
    await till.selling.refund(till.seller, {
      orderId,
      operationId: newId(),
      places: [place(0)],
      amountMinor: 40_00,
      to: { method: 'cash' },
    })
    await till.caughtUp()
    const clock = { ...systemClock, now: () => noonMs }
    const door = await startDoor({ ...till, clock, waitMs: 60_000 }, { eventId })
    onTestFinished(door.close)
    door.connect({ ...door.link, isLive: () => true })
    const heads = () => headsAt(door, door.list.hosting(eventId))
    const leave = (slot: number) => door.scan(codeOf(slot), { way: 'out' })

    const scanId = newId()
    await door.scan(codeOf(0), { scanId, despite: 'refunded' })
    await door.scan(codeOf(1))
    expect(await leave(0)).toMatchObject({ result: 'out', isForGood: true })
    expect(await door.routes.takeBack({ scanId }, undefined)).toEqual({ isOvertaken: true })
    expect(await leave(0)).toMatchObject({ result: 'already-out', used: { at: expect.any(String) } })
    expect(await door.routes.find({ text: 'A 1' })).toMatchObject({ parties: [], isSeatGivenBack: true })

    const stray = signer.sign({ ...place(3), eventId: 'matinee', orderId, issue: 1 })
    const { result: objection } = (await door.scan(stray)) ?? {}
    await door.scan(stray, { despite: objection })
    expect(heads()).toBe(2)
    expect(await door.scan(stray, { way: 'out' })).toMatchObject({ result: 'out', isForGood: true })

    await bringToTonight(venue.keys, eventId, calledOff)
    await till.caughtUp()
    await door.following.look()
    expect(heads()).toBe(1)
    expect(door.list.near()).toMatchObject([{ eventId }])
    expect((await door.routes.find({ text: 'A 2' })).parties).toHaveLength(1)
    expect(await leave(2)).toMatchObject({ result: 'not-in' })
    expect(await leave(1)).toMatchObject({ result: 'out', isForGood: true })
    expect(heads()).toBe(0)
    await bringToTonight(venue.keys, eventId, { status: 'on-sale' })
  },
)

it.each([true, false])(
  'lists people admitted on another performance’s ticket, and lets them out by name (network: %s)',
  async isLive => {
    await bringToTonight(venue.keys, eventId, { start: from })
    await openHall(venue.keys, { eventId: 'later', rows: 1, blocks: [2] })
    const signer = await enrolSigner(venue.keys, 'T09')
    const till = await venue.start()
    const { areaId, ticketType, priceMinor } = hallTicket
    const [sale, place] = [newSale(), { eventId: 'later', areaId, slot: 0 }]
    await till.selling.hold(till.seller, {
      ...sale,
      wanted: [{ pick: 'slot', ...place, ticketType, priceType: 'adult' }],
    })
    const collector = { customerName: 'Una Stray' }
    const { order } = await till.selling.commit(till.seller, {
      ...sale,
      collector,
      payments: cash(priceMinor),
    })
    const { orderId, number } = order
    await till.caughtUp()
    const atNoon = { ...till, clock: { ...systemClock, now: () => noonMs } }
    const door = await startDoor({ ...atNoon, waitMs: 60_000 }, { eventId })
    onTestFinished(door.close)
    door.connect({ ...door.link, isLive: () => isLive })

    await door.scan(signer.sign({ ...place, orderId, issue: 1 }), { despite: 'other-performance' })
    await door.link.handingIn.look()
    await expect.poll(() => exceptionsAt(door.list, eventId)).toMatchObject([{ orderId, name: 'Una Stray' }])
    const filter = { from: '2000-01-01', until: '2100-01-01' }
    const { reports } = await readNow(venue.keys, { names: ['door-exceptions'], filter }, quietLog)
    expect(reports[0]?.rows).toEqual([expect.arrayContaining([orderId, number, 'another-performance'])])
    expect(await usedTickets(atNoon, await readOrder(venue.keys, orderId))).toHaveLength(1)
    const { parties } = await door.routes.find({ text: 'stray' })
    expect(parties).toMatchObject([{ eventId: 'later', tickets: [{ used: {} }] }])
    const who = {
      orderId,
      eventId: 'later',
      ticketIds: parties[0]?.tickets.map(ticket => ticket.ticketId) ?? [],
    }
    await door.decide(
      { scanId: newId(), way: 'out', how: 'name', by: undefined, eventId },
      byName(door.list, who),
    )
    expect(headsAt(door, door.list.hosting(eventId))).toBe(0)
  },
)
