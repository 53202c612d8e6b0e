import { expect, it } from 'vitest'
import { clockOffsetMs } from '#shared/base/local-time'
import { cancellingStep } from '#shared/cancelling/called-off'
import { listedOrder } from '#shared/door/listed-order'
import { withSeatsMoved } from '#shared/moves/moved-tickets'
import { put, removePrefix } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { readNow } from '../../data/warehouse/read-now'
import { systemClock } from '../../platform/clock'
import { createVenueClock } from '../../terminal/venue-clock'
import { buyingAt, holdSeats, sellSeats } from '../../tools/testing/buying'
import { bringToTonight, enrolSigner } from '../../tools/testing/door'
import { doorVenueForEachTest } from '../../tools/testing/door-venue'
import type { TestTerminal } from '../../tools/testing/terminal'
import { told } from '../../tools/testing/told'
import { changeTicketType, smallVenue } from '../../tools/testing/venue'
import { createSigner, newPrivateKey, type Signer } from '../codes'
import { readEntries, readOrder } from '../orders'
import { admitSale } from './entries'
import { headsAt, tallyOf } from './views'

let till: TestTerminal
let signer: Signer
const { venue, place, codeOf, step, refund, reprint, entries, resultOf, rules, exceptions, doorAt } =
  doorVenueForEachTest((terminal, signing) => {
    signer = signing
    till = terminal
  })
const { eventId } = smallVenue
const hourMs = 3_600_000
const dayMs = 86_400_000

it('admits a ticket once when several doors scan it concurrently, and a retried request changes nothing', async () => {
  const code = codeOf(await sellSeats(till, 3), 3)
  const doors = [await doorAt({ door: '1' }), await doorAt({ door: '2' }), await doorAt({ door: '3' })]
  const scanAll = () => Promise.all(doors.map((door, n) => door.scan(code, { scanId: `scan-${n}` })))
  const verdicts = await scanAll()
  expect(verdicts.map(one => one?.result).sort()).toEqual(['admitted', 'already-in', 'already-in'])
  const first = String(verdicts.findIndex(one => one?.result === 'admitted') + 1)
  expect(verdicts.find(one => one?.used)).toMatchObject({
    used: { door: first },
    seat: { placeLabel: 'Row A, seat 4' },
  })
  expect(await scanAll()).toEqual(verdicts)
  expect(await entries()).toMatchObject([[{ door: first, by: 'usher', how: 'scan' }]])
})

it.each(['with', 'without'])(
  'distinguishes kinds of invalid ticket %s the cluster, and admits a seat’s second buyer',
  async cluster => {
    const [returned, lost] = [await sellSeats(till, 0), await sellSeats(till, 1)]
    await refund(returned, 0)
    await reprint(lost, 1)
    const good = codeOf(await sellSeats(till, 0), 0)
    const thief = await enrolSigner(venue.keys, 'T08', new Date(Date.now() - hourMs).toISOString())
    const door = await doorAt()
    if (cluster === 'without') door.connect(undefined)
    for (const [code, result] of [
      [codeOf(returned, 0), 'refunded'],
      [codeOf(lost, 1), 'replaced'],
      [signer.sign({ ...place(0), ...returned, eventId: 'matinee', issue: 1 }), 'other-performance'],
      [codeOf(lost, 1, 2, createSigner('T09', newPrivateKey())), 'forged'],
      [codeOf(lost, 1, 2, thief), 'forged'],
      [good.slice(0, 90), 'unreadable'],
      [good.slice(40), 'unreadable'],
      ['T01-000002', 'receipt'],
      [codeOf(lost, 1, 2), 'admitted'],
      [good, 'admitted'],
      [good.toLowerCase(), 'already-in'],
    ] as const)
      expect(await resultOf(door, code)).toBe(result)
    const isSoldAgain = async (code: string) => (await door.scan(code))?.isSeatSoldAgain
    expect([await isSoldAgain(codeOf(returned, 0)), await isSoldAgain(codeOf(lost, 1))]).toEqual([
      true,
      undefined,
    ])
  },
)

it('records an usher’s override, but only for the objection shown on screen', async () => {
  const sold = await sellSeats(till, 0)
  const door = await doorAt()
  await door.scan(codeOf(sold, 0))
  expect(await resultOf(door, codeOf(sold, 0), { despite: 'ask' })).toBe('already-in')
  expect(await resultOf(door, codeOf(sold, 0), { despite: 'already-in' })).toBe('admitted')
  expect(await resultOf(door, 'smudged', { despite: 'unreadable' })).toBe('admitted')
  await refund(sold, 0)
  expect(await resultOf(door, codeOf(await sellSeats(till, 0), 0))).toBe('admitted')
  await door.link.handingIn.look()
  await till.caughtUp()
  await door.following.look()
  await expect.poll(exceptions(door)).toEqual(['already-in', 'refunded-since', 'unreadable'])
})

it.each(['with', 'without'])(
  'undoes an admission %s the cluster, counts heads, and lists the no-shows',
  async cluster => {
    const sold = await sellSeats(till, 0, 1)
    await buyingAt(till).reserve(4, { customerName: 'Ada' })
    const door = await doorAt()
    if (cluster === 'without') door.connect(undefined)
    const heads = () => headsAt(door, door.list.admitting(eventId))
    await door.scan(codeOf(sold, 0), { scanId: 'slip' })
    await door.scan(codeOf(sold, 1), { scanId: 'slipper' })
    await door.scan(codeOf(sold, 1), { despite: 'already-in' })
    await door.scan('smudged', { despite: 'unreadable' })
    expect(heads()).toBe(4)
    await door.routes.takeBack({ scanId: 'slip' })
    await door.routes.takeBack({ scanId: 'slip' })
    await expect(door.routes.takeBack({ scanId: 'other' })).rejects.toMatchObject({ code: 'NOT_FOUND' })
    expect(heads()).toBe(3)

    await door.link.handingIn.look()
    expect((await rules(door).noShows({ eventId })).parties).toMatchObject([
      { orderId: sold.orderId, tickets: 2, seats: [{ placeLabel: 'Row A, seat 1' }] },
    ])
    const order = await readOrder(venue.keys, sold.orderId)
    expect(order && (await readEntries(till, order))).toMatchObject([{ ticketId: 'hall.1' }])
    const filter = { from: '2000-01-01', until: '2100-01-01' }
    const { reports } = await readNow(venue.keys, { names: ['attendance'], filter }, till.log)
    expect(reports[0]?.rows[0]?.slice(3, 5)).toEqual([2, 1])
    const other = await doorAt()
    await expect.poll(exceptions(other)).toEqual(['already-in', 'unreadable'])
    expect(await resultOf(other, codeOf(sold, 0))).toBe('admitted')
  },
)

it('refuses no potentially valid ticket while offline, and lists the invalid ones afterwards', async () => {
  const sold = await sellSeats(till, 0, 1, 2, 3)
  const reserved = await buyingAt(till).reserve(4, { customerName: 'Ada' })
  const [alone, other] = [await doorAt(), await doorAt()]
  alone.connect(undefined)
  await alone.following.close()
  await other.scan(codeOf(sold, 0))
  await refund(sold, 1)
  await reprint(sold, 2)
  await reprint(sold, 3)
  await buyingAt(till).pay(reserved)
  const since = await sellSeats(till, 5, 6)
  for (const code of [
    codeOf(sold, 0),
    codeOf(sold, 1),
    codeOf(sold, 2),
    codeOf(sold, 3, 2),
    codeOf(reserved, 4),
  ])
    expect(await resultOf(alone, code)).toBe('admitted')
  expect(await alone.scan(codeOf(since, 5))).toMatchObject({ result: 'admitted', isUnlisted: true })
  expect(await resultOf(alone, codeOf(since, 5))).toBe('already-in')
  const ofNewTill = codeOf(since, 6, 1, await enrolSigner(venue.keys, 'T07'))
  expect(await alone.scan(ofNewTill)).toMatchObject({ result: 'ask', doubt: 'key' })

  await alone.link.handingIn.look()
  // Simulate a lost response.
  await alone.own.note(alone.own.that('handed-in'), 'waiting')
  await alone.link.handingIn.look()
  expect((await entries()).flat()).toHaveLength(7)
  await expect.poll(exceptions(other)).toEqual(['already-in', 'refunded', 'replaced'])
  expect(await other.scan(codeOf(sold, 2, 2))).toMatchObject({ result: 'ask', doubt: 'old-paper' })
  expect(await resultOf(other, codeOf(sold, 2, 2), { despite: 'ask' })).toBe('admitted')
})

it('uploads its scans again to a cluster that has lost them', async () => {
  const door = await doorAt()
  await door.scan(codeOf(await sellSeats(till, 0), 0))
  await venue.keys.txn({ compare: [], success: [removePrefix('entry:')] })
  // This reloads everything, as a restore does.
  await door.post.shut()
  await door.following.look()
  await expect.poll(() => door.link.handingIn.look().then(entries)).toHaveLength(1)
})

it('asks the venue’s question once, and allows re-entry only if the event permits it, even with a wrong clock', async () => {
  const code = codeOf(await sellSeats(till, 0), 0)
  const [door, slow] = [await doorAt(), await doorAt({}, { ...systemClock, now: () => Date.now() - hourMs })]
  await rules(door).setQuestion(till.seller, { priceType: 'adult', question: 'Over 18?' })
  expect(await door.scan(code)).toMatchObject({ result: 'ask', question: 'Over 18?' })
  expect(await resultOf(door, code, { despite: 'ask' })).toBe('admitted')
  expect(await resultOf(slow, code, { way: 'out' })).toBe('no-reentry')
  await rules(door).setReentry(till.seller, { eventId, isAllowed: true })
  expect(await resultOf(slow, code, { way: 'out' })).toBe('out')
  expect(await resultOf(door, code, { way: 'out' })).toBe('already-out')
  expect(tallyOf(door, door.list.near())).toEqual({ sold: 1, came: 1, inside: 0 })
  expect(await resultOf(slow, code)).toBe('admitted')
  expect(await resultOf(door, code)).toBe('already-in')
  expect(exceptions(door)()).toEqual([])
})

it('records the venue’s time at a door whose clock is an hour ahead', async () => {
  const clock = createVenueClock({ ...systemClock, now: () => Date.now() + hourMs })
  await clock.follow(till.replica, 'T01')
  const leaseId = await venue.keys.leases.grant(60)
  const beats = [hourMs, 0, 0].map((aheadMs, n) => {
    const terminalId = `T0${n + 1}`
    const clock = new Date(Date.now() + aheadMs).toISOString()
    return put(
      keyspace.presence.key(terminalId),
      keyspace.presence.encode({ terminalId, folder: '', life: 'a', clock, beat: 1 }),
      { leaseId },
    )
  })
  await venue.keys.txn({ compare: [], success: beats })
  const door = await doorAt({}, clock)
  await door.scan(codeOf(await sellSeats(till, 0), 0))
  expect(Math.abs(Date.parse((await entries())[0]?.[0]?.at ?? '') - Date.now())).toBeLessThan(hourMs / 6)
  await venue.keys.leases.revoke(leaseId)
})

it('admits a pass once on each of its days', async () => {
  const firstMs = Math.ceil(Date.now() / dayMs) * dayMs
  const at = (days: number, hours: number) => firstMs + days * dayMs + hours * hourMs
  const iso = (ms: number) => new Date(ms).toISOString()
  await bringToTonight(venue.keys, eventId, { start: iso(at(0, 10)), end: iso(at(2, 22)) })
  const validOn = [0, 2].map(day => iso(at(day, 0) - clockOffsetMs(at(day, 0), 'Europe/Lisbon')))
  await changeTicketType(venue.keys, 'hall', { validOn })
  await till.caughtUp()
  const code = codeOf(await sellSeats(till, 0), 0)
  const results = []
  for (const day of [0, 1, 2]) {
    const door = await doorAt({}, { ...systemClock, now: () => at(day, 12) })
    results.push(await resultOf(door, code), await resultOf(door, code))
  }
  expect(results.join(' ')).toBe('admitted already-in other-day other-day admitted already-in')
})

it('follows a ticket through an exchange and a move, and names the right door', async () => {
  const sold = await sellSeats(till, 0, 1)
  const door = await doorAt({ door: '1' })
  await door.scan(codeOf(sold, 0))
  const { basketId } = await holdSeats(till, 5)
  await till.selling.exchange(till.seller, { ...step(sold), from: [place(0)], basketId, payments: [] })
  expect(await resultOf(door, codeOf(sold, 0))).toBe('replaced')
  expect(await resultOf(door, codeOf(sold, 5))).toBe('already-in')

  const to = { areaId: 'loft', slot: 7, areaName: 'Loft', placeLabel: 'Row C, seat 2', door: '4' }
  const moved = withSeatsMoved(await readOrder(venue.keys, sold.orderId), 'move', [{ from: place(1), to }])
  door.connect(undefined)
  door.list.takeOrder(listedOrder(moved, undefined))
  expect(await door.scan(codeOf(sold, 1))).toMatchObject({
    result: 'other-door',
    seat: { door: '4', areaName: 'Loft' },
  })
})

it('keeps a ticket marked as admitted through swaps and an exchange, and still admits the other customer', async () => {
  const [early, late] = [await sellSeats(till, 0), await sellSeats(till, 1, 2)]
  const swap = (mine: number, theirs: number) =>
    till.selling.swap(till.seller, {
      ...step(early),
      place: place(mine),
      with: { orderId: late.orderId, place: place(theirs) },
    })
  const door = await doorAt()
  await door.scan(codeOf(early, 0))
  await swap(0, 1)
  expect(await resultOf(door, codeOf(early, 1, 2))).toBe('already-in')
  expect(await resultOf(door, codeOf(early, 0))).toBe('replaced')
  expect(await resultOf(door, codeOf(late, 0, 2))).toBe('admitted')
  await swap(1, 2)
  expect(await resultOf(door, codeOf(late, 1, 3))).toBe('admitted')
  const { basketId } = await holdSeats(till, 5)
  await till.selling.exchange(till.seller, { ...step(early), from: [place(2)], basketId, payments: [] })
  expect(await resultOf(door, codeOf(early, 5, 4))).toBe('already-in')
})

it('admits a sale or a collected reservation once, but not an order that is merely changed', async () => {
  const earlier = await sellSeats(till, 0, 1)
  const door = await doorAt({ admitsSales: true })
  const done: Parameters<typeof admitSale>[1][] = []
  till.selling.onDone(one => void done.push(one, one))
  await sellSeats(till, 2, 3)
  await refund(earlier, 0)
  await buyingAt(till).reserve(4, { customerName: 'Ada' })
  await buyingAt(till).pay(await buyingAt(till).reserve(5, { customerName: 'Ben' }))
  for (const one of done) await admitSale(door, one)
  expect((await venue.all('entry:')).map(({ key }) => key.split(':').at(-1))).toEqual([
    'hall.2',
    'hall.3',
    'hall.5',
  ])
  expect((await entries()).flat()).toHaveLength(3)
})

it('uses up no ticket before a postponed performance’s new day, which starts at zero, and sends no one to a cancelled one', async () => {
  const sold = await sellSeats(till, 0, 1, 2)
  const door = await doorAt()
  for (const slot of [0, 1]) await door.scan(codeOf(sold, slot))
  await door.scan(codeOf(sold, 0), { despite: 'already-in' })
  const [from, to] = [new Date().toISOString(), new Date(Date.now() + 3 * dayMs).toISOString()]
  await bringToTonight(venue.keys, eventId, { start: to, postponement: { by: 'boss', from, to } })
  await refund(sold, 1)
  await till.caughtUp()
  expect(await door.scan(codeOf(sold, 2), { despite: 'postponed' })).toMatchObject({
    result: 'postponed',
    performance: { start: to },
  })
  expect(await resultOf(door, codeOf(sold, 1))).toBe('refunded')
  for await (const shown of await rules(door).of({ eventId }, undefined, expect.unreachable)) {
    expect(shown.exceptions).toMatchObject([{ why: 'already-in', seat: { placeLabel: 'Row A, seat 1' } }])
    break
  }

  const byName = async () =>
    (await (await doorAt({ eventId: undefined })).routes.find({ text: 'allen' })).calledOff
  await buyingAt(till).reserve(5, { customerName: 'Denis Allen' })
  expect(await byName()).toMatchObject([{ result: 'postponed', performance: { start: to } }])

  const then = await doorAt({}, { ...systemClock, now: () => Date.parse(to) })
  expect(await resultOf(then, codeOf(sold, 2))).toBe('admitted')
  expect((await rules(then).noShows({ eventId })).parties).toMatchObject([{ seats: { length: 1 } }])
  const filter = { from: '2000-01-01', until: '2100-01-01' }
  const { reports } = await readNow(
    venue.keys,
    { names: ['attendance', 'door-exceptions'], filter },
    till.log,
  )
  const [attendance, listed] = reports.map(({ rows }) => rows)
  const [guests, came, , , ...counts] = attendance?.[0]?.slice(3) ?? []
  expect([guests, came, ...counts]).toEqual([2, 1, 1, 1])
  expect(listed?.map(row => row[4])).toEqual(['in-twice'])

  await bringToTonight(venue.keys, eventId, { status: 'cancelled' })
  expect(await resultOf(await doorAt({ eventId: 'matinee' }), codeOf(sold, 0))).toBe('cancelled')
  expect(await byName()).toMatchObject([{ result: 'cancelled', name: 'Denis Allen' }])
  const { performances } = await told(
    Promise.resolve((await doorAt()).routes.state(undefined, undefined, undefined)),
  )
  expect(performances).toMatchObject([{ calledOff: 'cancelled' }])
  await bringToTonight(venue.keys, eventId, { status: 'on-sale' })
})

it('reports a years-old ticket as refunded, and its valid neighbour as being for another performance', async () => {
  const order = await sellSeats(till, 0, 1)
  await refund(order, 0)
  const door = await doorAt({ eventId: undefined }, { ...systemClock, now: () => Date.now() + 1_000 * dayMs })
  const verdicts = [await door.scan(codeOf(order, 0)), await door.scan(codeOf(order, 1))]
  expect(verdicts).toMatchObject([{ result: 'refunded' }, { result: 'other-performance' }])
})

it('reports a years-old performance as cancelled, rather than its ticket as refunded', async () => {
  const order = await sellSeats(till, 0)
  const { orderId } = order
  const operationId = cancellingStep(step(order), orderId)
  await till.selling.refundEvent(till.seller, { orderId, eventId, operationId })
  const door = await doorAt({ eventId: undefined }, { ...systemClock, now: () => Date.now() + 1_000 * dayMs })
  expect(await door.scan(codeOf(order, 0))).toMatchObject({ result: 'cancelled', performance: { eventId } })
})
