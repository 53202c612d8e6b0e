import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { createRouterClient } from '@orpc/server'
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { dueBackMinor } from '#shared/orders/order-rules'
import { createApp } from '../../app'
import { auditKeyspace } from '../../audit/audit-keyspace'
import { checkFigures } from '../../book-keeper'
import { allUnder } from '../../cluster/all-under'
import type { Connection } from '../../cluster/model'
import { put } from '../../cluster/txn'
import { keyspace } from '../../keyspace'
import { type Clock, systemClock } from '../../terminal/clock'
import { found } from '../../terminal/edit-record'
import { startApp, type TestApp } from '../../testing/app'
import { startFaultProxy } from '../../testing/fault-proxy'
import { smallHouse } from '../../testing/house'
import { quietLog } from '../../testing/log'
import {
  admin,
  type PrintingTill,
  seatMinor,
  seatOn,
  sellSeats,
  startPrintingTill,
} from '../../testing/printing-till'
import { cash, newSale, seats } from '../../testing/terminal'
import { told } from '../../testing/told'
import { workerCluster } from '../../testing/worker-cluster'
import { readNow } from '../../warehouse/read-now'
import { savedPacksIn } from '.'

const { eventId } = smallHouse
let till: PrintingTill
let second: TestApp
let other: TerminalClient
let keys: Connection

const timers = new Set<() => void>()
const clock: Clock = {
  ...systemClock,
  after(ms, callback) {
    if (ms < 60_000 || ms > 600_000) return systemClock.after(ms, callback)
    timers.add(callback)
    return () => void timers.delete(callback)
  },
}
const nextMinute = () => Promise.all([...timers].map(callback => timers.delete(callback) && callback()))

beforeEach(async () => {
  const cluster = await workerCluster()
  till = await startPrintingTill({}, {}, clock)
  keys = cluster.connection(till.namespace)
  second = await startApp(cluster, { namespace: till.namespace, clock })
  other = second.page()
  await other.session.signIn({ username: admin.username, password: admin.password })
})
afterEach(async () => {
  const { violations } = await auditKeyspace(keys)
  await second[Symbol.asyncDispose]()
  await till[Symbol.asyncDispose]()
  expect(violations).toEqual([])
})

/** Lets the tills' next minute come, as often as it takes. */
const inTime = <T>(read: () => Promise<T>) => expect.poll(() => nextMinute().then(read), { timeout: 20_000 })
const packCounts = () =>
  Promise.all([till.page, other].map(async page => (await page.standstill.packs()).packs.length))

async function startIn(minutes: number) {
  const kv = found(await keys.get(keyspace.event.key(eventId)), 'event', eventId)
  const start = new Date(Date.now() + minutes * 60_000).toISOString()
  const { revision } = await keys.txn({
    compare: [],
    success: [put(kv.key, keyspace.event.encode({ ...keyspace.event.read(kv), start }))],
  })
  for (const page of [till.page, other]) await told(page.events.feed({}), item => item.revision >= revision)
}

async function packAt({ dataDir }: { dataDir: string }) {
  const files = savedPacksIn(dataDir)
  const pack = found(await files.read(eventId), 'event', eventId)
  const html = await readFile(files.pathOf(pack), 'utf8')
  const free = [...html.matchAll(/>([AB]): (\[[^<]+)/g)].flatMap(
    ([, row, own]) => own?.match(/\d+/g)?.map(seat => row + seat) ?? [],
  )
  return { html, free, blanks: pack.bundle.tickets.map(({ orderNumber }) => orderNumber) }
}

const viewOf = async (orderId: string) => (await told(till.page.orders.view({ orderId }))).value

async function enter(
  page: TerminalClient,
  blank: number,
  seat: string,
  method: 'cash' | 'card' = 'cash',
  orderId = newId(),
) {
  const { choice } = found((await page.packs.offers({ eventId, seat })).offers[0], 'place', seat)
  return { orderId, ...(await page.packs.enter({ eventId, orderId, blank, choice, method })) }
}

it('saves and prints a pack before the start, gives each free seat to one window, and removes the pack afterwards', async () => {
  const { page, printer } = till
  await page.packs.setRules({ prints: true, blanks: 2 })
  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: seats(0, 1, 2, 3) })
  await page.selling.commit({
    ...sale,
    payments: cash(4 * seatMinor),
    collector: { customerName: '<Ada> Young' },
  })
  await startIn(95)
  await nextMinute()
  expect(await packCounts()).toEqual([0, 0])

  await startIn(85)
  await inTime(packCounts).toEqual([1, 1])
  const [first, early] = [await packAt(till), await packAt(second)]
  expect([first.free.length, early.free.length, new Set([...first.free, ...early.free]).size]).toEqual([
    8, 8, 16,
  ])
  expect([first.blanks, early.blanks]).toEqual([
    ['101', '102'],
    ['201', '202'],
  ])
  expect(first.html).toMatch(
    /Young, &#60;Ada&#62; \(4\).*paid, to collect.*A 1–4: Young.*Your places<\/span><span>300/s,
  )
  expect(first.html).toMatch(/<article>.*Section _.*Row and seat _.*Price _/s)
  expect(atob((await page.standstill.pack({ eventId })).base64)).toMatch(/^%PDF/)
  await expect(second.page().standstill.pack({ eventId })).rejects.toMatchObject({ code: 'NOT_SIGNED_IN' })
  await printer.printed(6)
  expect(printer.sheets.flatMap(({ code }) => code ?? [])).toEqual([])

  // The second till's pack is on paper, while the first one's follows a void.
  await other.orders.void({ orderId: sale.orderId, operationId: newId() })
  await inTime(async () => (await packAt(till)).free.length).toBe(12)
  const later = await packAt(till)
  expect([later.free.length, new Set([...later.free, ...early.free]).size]).toEqual([12, 20])
  expect(later.html).not.toContain('Young')
  await sellSeats(page, 0)
  await printer.printed(7)
  expect(printer.sheets.slice(6).map(seatOn)).toEqual(['A 1'])

  await page.packs.setRules({ prints: false, notWindows: ['T01'] })
  await page.packs.divide({ eventId })
  await told(other.packs.state({ eventId }), ({ saved }) => saved?.edition === 2)
  expect(await packAt(till)).toMatchObject({ free: [], blanks: [] })
  expect(await packAt(second)).toMatchObject({ free: { length: 19 }, blanks: ['201', '202'] })

  await startIn(-13 * 60)
  await inTime(() => readdir(join(till.dataDir, 'packs'))).toEqual([])
})

it('strikes a seat that was sold just before the cluster went', async () => {
  const cluster = await workerCluster()
  const proxy = await startFaultProxy(cluster.endpoints[0] ?? '')
  onTestFinished(() => proxy.close())
  await using third = await startApp(cluster, {
    namespace: till.namespace,
    endpoints: [proxy.address],
    clock,
  })
  const page = third.page()
  await page.session.signIn({ username: admin.username, password: admin.password })
  await page.packs.setRules({ notWindows: ['T01', 'T02'] })
  await page.packs.save({ eventId })
  expect((await packAt(third)).free).toContain('A1')
  await sellSeats(other, 0)
  const { revision } = await keys.txn({ compare: [], success: [] })
  await expect
    .poll(async () => (await told(page.events.feed({}))).revision, { timeout: 20_000 })
    .toBeGreaterThanOrEqual(revision)
  proxy.refuse()
  await expect.poll(async () => (await packAt(third)).free, { timeout: 20_000 }).not.toContain('A1')
})

it('gives a blank its seat after sales have ended, and books only its money if the seat is taken', async () => {
  const { page } = till
  const { order } = await sellSeats(other, 0)
  await page.packs.save({ eventId })
  await startIn(-120)
  await enter(page, 101, 'a2')
  const clash = await enter(page, 102, 'A 1', 'card')
  await Promise.all([enter(page, 103, ''), enter(other, 104, '')])
  expect((await told(page.packs.blanks({ eventId }))).blanks).toMatchObject([
    { blank: 101, state: 'seated', placeLabel: 'Row A, seat 2', totalMinor: 40_00 },
    { blank: 102, state: 'clash', method: 'card', totalMinor: 40_00, takenBy: { number: order.number } },
    { blank: 103, state: 'seated', totalMinor: 15_00 },
    { blank: 104, state: 'seated' },
  ])
  await page.packs.save({ eventId })
  expect((await packAt(till)).html).toMatch(/Guests without a place.*Blank 102/s)
  expect(await page.orders.get({ orderId: clash.orderId })).toMatchObject({
    customerName: 'Blank 102',
    note: expect.stringContaining('Row A, seat 1'),
    lines: [],
    payments: [{ method: 'card', status: 'captured', amountMinor: 40_00 }],
  })
  const { rows } = await other.orders.find({ of: { by: 'text', text: 'Blank 102' } })
  expect(rows).toMatchObject([{ orderId: clash.orderId }])
  const race = await Promise.all([enter(page, 105, 'B 5'), enter(other, 201, 'B 5')])
  expect(race.map(({ hasPlace }) => hasPlace).sort()).toEqual([false, true])
  expect((await told(page.paper.jobs({}))).value.jobs).toEqual([])
  await expect(enter(page, 121, 'B 1')).rejects.toMatchObject({ code: 'BLANK_UNKNOWN' })
})

it('counts a head for each blank, and a door that admits sales admits neither a blank nor a telephone sale', async () => {
  const { page } = till
  await startIn(30)
  await expect.poll(() => page.door.open({ eventId, admitsSales: true })).toEqual({})
  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: seats(0) })
  await page.selling.commit({ ...sale, payments: cash(seatMinor), collector: { customerName: 'Young' } })
  const clash = await enter(page, 101, 'A 1')
  await enter(page, 102, 'hal: row A, seat 2')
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
    .poll(async () => (await page.door.find({ text: 'blank' })).parties)
    .toMatchObject([
      { needsNoScan: true, tickets: [{ placeLabel: '' }] },
      { needsNoScan: true, tickets: { length: 1 } },
    ])

  await page.entries.setReentry({ eventId, isAllowed: true })
  await told(page.door.state(), ({ scansOut }) => scansOut)
  const who = { orderId: clash.orderId, eventId, ticketIds: ['blank'] }
  await page.door.admit({ ...who, scanId: newId(), way: 'out' })
  expect(await told(page.door.state())).toMatchObject({ heads: 2, tally: { came: 3, inside: 2 } })

  // The clash gets a seat: its guest is still one person, and comes in again with it.
  const loss = { orderId: clash.orderId, eventId }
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
  await told(page.packs.blanks({ eventId }), ({ blanks }) => blanks.every(({ state }) => state === 'due'))
  const { parties } = await page.cancelling.concerned({ eventId })
  expect(
    parties.find(own => own.orderId === order.orderId),
    'is in the house',
  ).toMatchObject({ knowsDate: true })
  const after = await readNow(keys, { names: ['attendance'], filter }, quietLog)
  expect(after.reports[0]?.rows[0]?.[7]).toBe(3)
  expect(await told(page.door.state(), ({ tally }) => tally.sold === 0)).toMatchObject({ heads: 3 })
})

it('lets a postponed night’s blanks choose, seated or not, typed in before or after, and counts none as come', async () => {
  const { page } = till
  await startIn(30)
  const blanks = [await enter(page, 101, 'A 1'), await enter(page, 102, 'A 1')]
  const concerned = () => page.cancelling.concerned({ eventId })
  const start = new Date(Date.now() + 3 * 86_400_000).toISOString()
  const sooner = { ...(await concerned()).event, eventId: 'sooner' }
  await keys.txn({ compare: [], success: [put(keyspace.event.key('sooner'), keyspace.event.encode(sooner))] })
  await page.cancelling.postpone({ eventId, seenStart: (await concerned()).event.start, start })
  blanks.push(await enter(page, 103, 'A 2'), await enter(page, 104, 'A 2'))
  await page.door.open({ admitsSales: false })
  await expect
    .poll(async () => (await page.door.find({ text: 'blank 102' })).calledOff, { timeout: 20_000 })
    .toMatchObject([{ result: 'postponed' }])
  expect((await concerned()).parties).toMatchObject(
    ['has-tickets', 'no-place', 'has-tickets', 'no-place'].map(state => ({ state, knowsDate: false })),
  )
  expect((await page.entries.noShows({ eventId })).parties).toMatchObject([
    { name: 'Blank 101' },
    { name: 'Blank 103' },
  ])

  for (const [n, { orderId, hasPlace }] of [...blanks.entries()].reverse()) {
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
      (await concerned()).parties.flatMap(own => own.money).filter(own => own.state === 'due'),
    )
    .toMatchObject(Array(4).fill({ method: 'cash', amountMinor: 40_00 }))
  const seats = (await told(page.packs.blanks({ eventId }))).blanks.map(own => own.placeLabel)
  expect(new Set(seats).size).toBe(4)
  expect(await checkFigures(keys, quietLog)).toMatchObject({ differences: [] })
})

it('keeps a corrected blank on the night that it was sold for', async () => {
  const { page } = till
  await startIn(30)
  const { orderId } = await enter(page, 101, 'A 1')
  const soldFor = (await page.orders.get({ orderId })).blankTicket?.eventStart
  await startIn(60)
  await page.orders.void({ orderId, operationId: newId() })
  const again = await page.orders.get({ orderId: (await enter(page, 101, 'A 2')).orderId })
  expect(again.blankTicket?.eventStart).toBe(soldFor)
})

it('books the sum that was taken for a blank, with a manager’s name on that price', async () => {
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

it('books the same blank once, also at two tills at once, unless its order is voided', async () => {
  const { page } = till
  const first = await enter(page, 101, 'A 1')
  expect(await enter(page, 101, 'A 1', 'cash', first.orderId)).toEqual(first)
  await expect(enter(other, 101, 'A 2')).rejects.toMatchObject({
    code: 'BLANK_ENTERED',
    data: { number: first.number },
  })
  const race = await Promise.allSettled([enter(page, 102, 'B 1'), enter(other, 102, 'B 2')])
  expect(race.filter(({ status }) => status === 'rejected')).toMatchObject([
    { reason: { code: 'BLANK_ENTERED' } },
  ])
  await page.orders.void({ orderId: first.orderId, operationId: newId() })
  expect(await enter(other, 101, 'A 2')).toMatchObject({ hasPlace: true })
})

it('refunds no card when a blank is voided, and books no blank whose seat is in a basket', async () => {
  const { page } = till
  const { orderId } = await enter(page, 101, 'A 2', 'card')
  await page.orders.void({ orderId, operationId: newId() })
  expect(dueBackMinor(await page.orders.get({ orderId }))).toBe(0)
  await page.selling.hold({ ...newSale(), wanted: seats(0) })
  await expect(enter(page, 101, 'A 1')).rejects.toMatchObject({ code: 'BLANK_IN_BASKET' })
})

it('owes the money of a cancelled night’s blanks, also of a clash and of one that is typed in later', async () => {
  const { page } = till
  await enter(page, 101, 'A 1')
  const { orderId } = await enter(page, 102, 'A 1')
  const listed = async () =>
    (await page.cancelling.concerned({ eventId })).parties.map(({ tickets, money: [part] }) => [
      tickets,
      part?.state,
      part?.amountMinor,
    ])
  expect(await listed()).toEqual(Array(2).fill([1, 'taken', 40_00]))
  await page.events.cancel({ eventId })
  await expect.poll(listed).toEqual(Array(2).fill([1, 'due', 40_00]))
  const late = await enter(page, 103, 'B 1')
  expect(late.isDueBack).toBe(true)
  expect((await page.cancelling.concerned({ eventId })).parties.map(own => own.seats?.length)).toEqual([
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

it('drops a typed blank from the pack, and a cancelled night’s pack from the disk, at once', async () => {
  await till.page.packs.save({ eventId })
  await enter(till.page, 101, 'A 1')
  await expect.poll(async () => (await packAt(till)).blanks[0], { timeout: 20_000 }).toBe('102')
  await till.page.events.cancel({ eventId })
  await expect.poll(packCounts, { timeout: 20_000 }).toEqual([0, 0])
})

it('corrects a blank of a cancelled night, until its money has left', async () => {
  const { page } = till
  const step = ({ orderId }: { orderId: string }) => ({ orderId, operationId: newId() })
  const owed = async () => (await page.cancelling.concerned({ eventId })).parties.flatMap(own => own.money)
  const seated = await enter(page, 101, 'A 1', 'card')
  await page.events.cancel({ eventId })
  await expect.poll(owed).toMatchObject([{ state: 'due' }])
  await page.orders.void(step(seated))
  await page.orders.void(step(await enter(page, 101, 'A 2')))
  const right = await enter(page, 101, '')
  expect(await owed()).toMatchObject([{ state: 'due', method: 'cash', amountMinor: 15_00 }])
  await page.orders.paidBack(step(right))
  await expect(page.orders.void(step(right))).rejects.toMatchObject({ code: 'ORDER_IS' })
  expect(await checkFigures(keys, quietLog)).toMatchObject({ differences: [] })
})

it('finds the order of a cancelled seat, not who had it before, and calls no such seat free', async () => {
  const { page } = till
  await page.orders.void({ orderId: (await sellSeats(page, 0)).order.orderId, operationId: newId() })
  const { orderId } = (await sellSeats(page, 0)).order
  await page.events.cancel({ eventId })
  await expect.poll(async () => dueBackMinor(await page.orders.get({ orderId }))).toBe(seatMinor)
  const find = (text: string) => page.orders.find({ of: { by: 'text', text } })
  expect(await find('A 1')).toMatchObject({ rows: [{ orderId, matched: 'seat' }], notSold: [] })
  expect(await find('A 2')).toMatchObject({ rows: [], notSold: [] })
})

it('opens a pack without a sign-in at a till that starts while the cluster is gone', async () => {
  await other.packs.save({ eventId })
  await second.app.close()
  const proxy = await startFaultProxy((await workerCluster()).endpoints[0] ?? '')
  proxy.refuse()
  const { dataDir } = second
  const app = createApp({
    dataDir,
    endpoints: [proxy.address],
    namespace: till.namespace,
    log: quietLog,
    version: '0.0.0-test',
  })
  try {
    const page: TerminalClient = createRouterClient(app.router, { context: app.openPage() })
    await expect
      .poll(() => page.standstill.packs(), { timeout: 20_000 })
      .toMatchObject({ packs: [{ eventId }] })
    expect(atob((await page.standstill.pack({ eventId })).base64)).toMatch(/^%PDF/)
  } finally {
    await app.close()
    await proxy.close()
  }
})
