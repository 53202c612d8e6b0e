import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { dueBackMinor } from '#shared/orders/order-rules'
import { checkFigures } from '../../checks/report-check'
import { allUnder } from '../../cluster/etcd/all-under'
import type { Connection } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { readNow } from '../../data/warehouse/read-now'
import { found } from '../../terminal/edit-record'
import { quietLog } from '../../tools/testing/log'
import { admin, type PrintingTill, seatMinor, sellSeats } from '../../tools/testing/printing-till'
import { cash, newSale, seats } from '../../tools/testing/terminal'
import { told } from '../../tools/testing/told'
import { enterManualTicket, twoWindowsForEachTest } from '../../tools/testing/two-windows'
import { smallVenue } from '../../tools/testing/venue'

const { eventId } = smallVenue
let till: PrintingTill
let other: TerminalClient
let keys: Connection
const { startIn } = twoWindowsForEachTest(windows => {
  till = windows.till
  other = windows.other
  keys = windows.keys
})

const viewOf = async (orderId: string) => (await told(till.page.orders.view({ orderId }))).value

it('counts one admission per manual ticket, and a door that admits sales does not admit manual tickets or phone sales', async () => {
  const { page } = till
  await startIn(30)
  await expect.poll(() => page.door.open({ eventId, admitsSales: true })).toEqual({})
  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: seats(0) })
  await page.selling.commit({ ...sale, payments: cash(seatMinor), collector: { customerName: 'Young' } })
  const doubleSale = await enterManualTicket(page, 101, 'A 1')
  await enterManualTicket(page, 102, 'hal: row A, seat 2')
  const { order } = await sellSeats(page, 5)
  const entered = async () => (await allUnder(keys, keyspace.entry.prefix())).map(({ key }) => key)
  await expect.poll(entered, { timeout: 20_000 }).toEqual([expect.stringContaining(order.orderId)])
  const filter = { from: '2000-01-01', until: '2100-01-01' }
  const { reports } = await readNow(keys, { names: ['attendance'], filter }, quietLog)
  const [guests, came, , , entries] = reports[0]?.rows[0]?.slice(3) ?? []
  expect({ guests, came, entries }).toEqual({ guests: 4, came: 3, entries: 3 })
  async function tally() {
    for await (const now of await other.entries.of({ eventId })) return now.tally
    return undefined
  }
  await expect.poll(tally, { timeout: 20_000 }).toEqual({ sold: 4, came: 3, inside: 3 })
  await expect
    .poll(async () => (await page.door.find({ text: 'manual ticket' })).parties)
    .toMatchObject([
      { needsNoScan: true, tickets: [{ placeLabel: '' }] },
      { needsNoScan: true, tickets: { length: 1 } },
    ])

  await page.entries.setReentry({ eventId, isAllowed: true })
  await told(page.door.state(), ({ scansOut }) => scansOut)
  const who = { orderId: doubleSale.orderId, eventId, ticketIds: ['blank'] }
  await page.door.admit({ ...who, scanId: newId(), way: 'out' })
  expect(await told(page.door.state())).toMatchObject({ heads: 2, tally: { came: 3, inside: 2 } })

  // The double sale gets a seat. Its customer still counts as one person, and re-enters with the new ticket.
  const loss = { orderId: doubleSale.orderId, eventId }
  const lostIn = newId()
  await page.cancelling.giveUp({
    ...loss,
    operationId: lostIn,
    places: [{ eventId, areaId: 'hall', slot: 0 }],
  })
  const seated = await page.cancelling.rebook({ ...loss, lostIn, toEventId: eventId, code: 'GIFT-1' })
  await expect
    .poll(async () => (await page.door.find({ text: seated.number })).parties)
    .toMatchObject([{ tickets: [{ used: {} }] }])
  await expect.poll(() => told(page.door.state())).toMatchObject({ heads: 3 })
  const reseated = await readNow(keys, { names: ['attendance'], filter }, quietLog)
  expect([3, 4, 7].map(at => reseated.reports[0]?.rows[0]?.[at])).toEqual([4, 3, 3])

  await page.events.cancel({ eventId })
  await told(page.packs.blanks({ eventId }), ({ blanks: manualTickets }) =>
    manualTickets.every(({ state }) => state === 'due'),
  )
  const { parties } = await page.cancelling.concerned({ eventId })
  expect(
    parties.find(party => party.orderId === order.orderId),
    'is in the house',
  ).toMatchObject({ knowsDate: true })
  const after = await readNow(keys, { names: ['attendance'], filter }, quietLog)
  expect(after.reports[0]?.rows[0]?.[7]).toBe(3)
  expect(await told(page.door.state(), ({ tally }) => tally.sold === 0)).toMatchObject({ heads: 3 })
})

it('counts no one as inside on the new date of a performance that was postponed after admission began', async () => {
  const { page } = till
  await startIn(30)
  await expect.poll(() => page.door.open({ eventId, admitsSales: true })).toEqual({})
  await sellSeats(page, 0, 1, 2)
  const entries = () => told(page.entries.of({ eventId }))
  await expect.poll(entries, { timeout: 20_000 }).toMatchObject({ tally: { came: 3 }, heads: 3 })
  const { start: seenStart } = (await page.cancelling.concerned({ eventId })).event
  const start = new Date(Date.now() + 21 * 86_400_000).toISOString()
  await page.cancelling.postpone({ eventId, seenStart, start })
  await expect.poll(async () => (await entries()).tally?.came ?? 0, { timeout: 20_000 }).toBe(0)
  expect((await entries()).heads).toBe(0)
})

it('gives a postponed performance’s manual tickets a choice, seated or not, entered before or after, and counts none as admitted', async () => {
  const { page } = till
  await startIn(30)
  const manualTickets = [await enterManualTicket(page, 101, 'A 1'), await enterManualTicket(page, 102, 'A 1')]
  const concerned = () => page.cancelling.concerned({ eventId })
  const start = new Date(Date.now() + 3 * 86_400_000).toISOString()
  const sooner = { ...(await concerned()).event, eventId: 'sooner' }
  await keys.txn({ compare: [], success: [put(keyspace.event.key('sooner'), keyspace.event.encode(sooner))] })
  await page.cancelling.postpone({ eventId, seenStart: (await concerned()).event.start, start })
  manualTickets.push(await enterManualTicket(page, 103, 'A 2'), await enterManualTicket(page, 104, 'A 2'))
  await page.door.open({ admitsSales: false })
  await expect
    .poll(async () => (await page.door.find({ text: 'manual ticket 102' })).calledOff, { timeout: 20_000 })
    .toMatchObject([{ result: 'postponed' }])
  expect((await concerned()).parties).toMatchObject(
    ['has-tickets', 'no-place', 'has-tickets', 'no-place'].map(state => ({ state, knowsDate: false })),
  )
  expect((await page.entries.noShows({ eventId })).parties).toMatchObject([
    { name: 'Manual ticket 101' },
    { name: 'Manual ticket 103' },
  ])

  for (const [n, { orderId, hasPlace }] of [...manualTickets.entries()].reverse()) {
    expect(await viewOf(orderId)).toMatchObject({ postponed: [{ lines: [0] }] })
    const [lostIn, places] = [newId(), [{ eventId, areaId: 'hall', slot: Math.floor(n / 2) }]]
    const given = await page.cancelling.giveUp({ orderId, operationId: lostIn, eventId, places })
    expect(dueBackMinor(given)).toBe(40_00)
    expect(await viewOf(orderId)).toMatchObject({ losses: [{ mayRebook: true }] })
    const { dates } = await page.cancelling.otherDates({ orderId, lostIn, eventId })
    expect(dates.map(date => date.eventId)).toEqual(hasPlace ? ['sooner'] : [eventId, 'sooner'])
    if (!hasPlace)
      expect(
        await page.cancelling.rebook({ orderId, lostIn, eventId, toEventId: eventId, code: `GIFT-${n}` }),
      ).toMatchObject({ status: 'sold', totalMinor: 40_00, lines: [{ eventStart: start }] })
  }
  expect((await told(page.packs.blanks({ eventId }))).blanks).toMatchObject(
    ['due', 'seated', 'due', 'seated'].map(state => ({ state })),
  )
  await page.events.cancel({ eventId })
  await expect
    .poll(async () =>
      (await concerned()).parties.flatMap(party => party.money).filter(refund => refund.state === 'due'),
    )
    .toMatchObject(Array(4).fill({ method: 'cash', amountMinor: 40_00 }))
  const seats = (await told(page.packs.blanks({ eventId }))).blanks.map(own => own.placeLabel)
  expect(new Set(seats).size).toBe(4)
  expect(await checkFigures(keys, quietLog)).toMatchObject({ differences: [] })
})

it('keeps a corrected manual ticket on the date it was sold for', async () => {
  const { page } = till
  await startIn(30)
  const { orderId } = await enterManualTicket(page, 101, 'A 1')
  const soldFor = (await page.orders.get({ orderId })).blankTicket?.eventStart
  await startIn(60)
  await page.orders.void({ orderId, operationId: newId() })
  const again = await page.orders.get({ orderId: (await enterManualTicket(page, 101, 'A 2')).orderId })
  expect(again.blankTicket?.eventStart).toBe(soldFor)
})

it('records the amount taken for a manual ticket, with a manager’s name against that price', async () => {
  const { page } = till
  const { choice } = found((await page.packs.offers({ eventId, seat: 'A 1' })).offers[0], 'place', 'A 1')
  const orderId = newId()
  await page.packs.enter({ eventId, orderId, blank: 101, choice, method: 'cash', paidMinor: 20_00 })
  expect(await page.orders.get({ orderId })).toMatchObject({
    totalMinor: 20_00,
    lines: [{ repriced: { listedMinor: seatMinor, approvedBy: admin.username } }],
  })
  expect(await checkFigures(keys, quietLog)).toMatchObject({ differences: [] })
})

it('records a manual ticket only once, even at two tills concurrently, unless its order is voided', async () => {
  const { page } = till
  const first = await enterManualTicket(page, 101, 'A 1')
  expect(await enterManualTicket(page, 101, 'A 1', 'cash', first.orderId)).toEqual(first)
  await expect(enterManualTicket(other, 101, 'A 2')).rejects.toMatchObject({
    code: 'BLANK_ENTERED',
    data: { number: first.number },
  })
  const race = await Promise.allSettled([
    enterManualTicket(page, 102, 'B 1'),
    enterManualTicket(other, 102, 'B 2'),
  ])
  expect(race.filter(({ status }) => status === 'rejected')).toMatchObject([
    { reason: { code: 'BLANK_ENTERED' } },
  ])
  await page.orders.void({ orderId: first.orderId, operationId: newId() })
  expect(await enterManualTicket(other, 101, 'A 2')).toMatchObject({ hasPlace: true })
})

it('does not refund a card when a manual ticket is voided, and refuses a manual ticket whose seat is in a basket', async () => {
  const { page } = till
  const { orderId } = await enterManualTicket(page, 101, 'A 2', 'card')
  await page.orders.void({ orderId, operationId: newId() })
  expect(dueBackMinor(await page.orders.get({ orderId }))).toBe(0)
  await page.selling.hold({ ...newSale(), wanted: seats(0) })
  await expect(enterManualTicket(page, 101, 'A 1')).rejects.toMatchObject({ code: 'BLANK_IN_BASKET' })
})

it('owes refunds for a cancelled performance’s manual tickets, including a double sale and one entered later', async () => {
  const { page } = till
  await enterManualTicket(page, 101, 'A 1')
  const { orderId } = await enterManualTicket(page, 102, 'A 1')
  const listed = async () =>
    (await page.cancelling.concerned({ eventId })).parties.map(({ tickets, money: [part] }) => [
      tickets,
      part?.state,
      part?.amountMinor,
    ])
  expect(await listed()).toEqual(Array(2).fill([1, 'taken', 40_00]))
  await page.events.cancel({ eventId })
  await expect.poll(listed).toEqual(Array(2).fill([1, 'due', 40_00]))
  const late = await enterManualTicket(page, 103, 'B 1')
  expect(late.isDueBack).toBe(true)
  expect((await page.cancelling.concerned({ eventId })).parties.map(party => party.seats?.length)).toEqual([
    1, 0, 1,
  ])
  expect(await viewOf(late.orderId)).toMatchObject({ losses: [{ isCancelled: true }] })
  await page.orders.paidBack({ orderId, operationId: newId() })
  expect(await listed()).toEqual(['due', 'paid', 'due'].map(state => [1, state, 40_00]))
  const filter = { from: '2000-01-01', until: '2100-01-01', eventId }
  const { reports } = await readNow(keys, { names: ['due-back', 'due-by-date'], filter }, quietLog)
  expect(reports.map(({ rows }) => rows.length)).toEqual([2, 2])
  await page.cancelling.toGiftCard({ orderId: late.orderId, operationId: newId(), code: 'GIFT-1' })
  expect((await page.cancelling.concerned({ eventId })).parties[2]).toMatchObject({ knowsDate: true })
  expect(await checkFigures(keys, quietLog)).toMatchObject({ differences: [] })
})

it('allows correcting a manual ticket for a cancelled performance until it has been refunded', async () => {
  const { page } = till
  const step = ({ orderId }: { orderId: string }) => ({ orderId, operationId: newId() })
  const owed = async () =>
    (await page.cancelling.concerned({ eventId })).parties.flatMap(party => party.money)
  const seated = await enterManualTicket(page, 101, 'A 1', 'card')
  await page.events.cancel({ eventId })
  await expect.poll(owed).toMatchObject([{ state: 'due' }])
  await page.orders.void(step(seated))
  await page.orders.void(step(await enterManualTicket(page, 101, 'A 2')))
  const right = await enterManualTicket(page, 101, '')
  expect(await owed()).toMatchObject([{ state: 'due', method: 'cash', amountMinor: 15_00 }])
  await page.orders.paidBack(step(right))
  await expect(page.orders.void(step(right))).rejects.toMatchObject({ code: 'ORDER_IS' })
  expect(await checkFigures(keys, quietLog)).toMatchObject({ differences: [] })
})

it('finds the order for a cancelled seat rather than its previous owner, and never shows such a seat as available', async () => {
  const { page } = till
  await page.orders.void({ orderId: (await sellSeats(page, 0)).order.orderId, operationId: newId() })
  const { orderId } = (await sellSeats(page, 0)).order
  await page.events.cancel({ eventId })
  await expect.poll(async () => dueBackMinor(await page.orders.get({ orderId }))).toBe(seatMinor)
  const find = (text: string) => page.orders.find({ of: { by: 'text', text } })
  expect(await find('A 1')).toMatchObject({ rows: [{ orderId, matched: 'seat' }], notSold: [] })
  expect(await find('A 2')).toMatchObject({ rows: [], notSold: [] })
})

it('counts one admission for a manual ticket that left, re-entered and was then corrected', async () => {
  const { page } = till
  await startIn(30)
  await expect.poll(() => page.door.open({ eventId, admitsSales: false })).toEqual({})
  await page.entries.setReentry({ eventId, isAllowed: true })
  await told(page.door.state(), ({ scansOut }) => scansOut)
  const { orderId } = await enterManualTicket(page, 101, 'A 1')
  const found = async () =>
    (await page.door.find({ text: 'manual ticket' })).parties.map(party => party.orderId)
  await expect.poll(found).toEqual([orderId])
  for (const way of ['out', 'in'] as const)
    await page.door.admit({ orderId, eventId, ticketIds: ['hall.0'], scanId: newId(), way })
  await page.orders.void({ orderId, operationId: newId() })
  const again = await enterManualTicket(page, 101, 'A 2')
  await expect.poll(found).toEqual([again.orderId])
  expect(await told(page.door.state())).toMatchObject({ heads: 1 })
})
