import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { createRouterClient } from '@orpc/server'
import { expect, it, onTestFinished } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { createApp } from '../../application/startup'
import type { Connection } from '../../cluster/etcd/model'
import { type Clock, systemClock } from '../../platform/clock'
import { found } from '../../terminal/edit-record'
import { startApp, type TestApp } from '../../tools/testing/app'
import { startFaultProxy } from '../../tools/testing/fault-proxy'
import { quietLog } from '../../tools/testing/log'
import { admin, type PrintingTill, seatMinor, seatOn, sellSeats } from '../../tools/testing/printing-till'
import { cash, newSale, seats } from '../../tools/testing/terminal'
import { told } from '../../tools/testing/told'
import { enterManualTicket, twoWindowsForEachTest } from '../../tools/testing/two-windows'
import { smallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'
import { savedPacksIn } from '.'

const { eventId } = smallVenue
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

const { startIn } = twoWindowsForEachTest(windows => {
  till = windows.till
  second = windows.second
  other = windows.other
  keys = windows.keys
}, clock)

/** Advances the tills' clocks a minute at a time until the expectation passes. */
const inTime = <T>(read: () => Promise<T>) => expect.poll(() => nextMinute().then(read), { timeout: 20_000 })
const packCounts = () =>
  Promise.all([till.page, other].map(async page => (await page.standstill.packs()).packs.length))

async function packAt({ dataDir }: { dataDir: string }) {
  const files = savedPacksIn(dataDir)
  const pack = found(await files.read(eventId), 'event', eventId)
  const html = await readFile(files.pathOf(pack), 'utf8')
  const free = [...html.matchAll(/>([AB]): (\[[^<]+)/g)].flatMap(
    ([, row, own]) => own?.match(/\d+/g)?.map(seat => row + seat) ?? [],
  )
  return { html, free, blanks: pack.bundle.tickets.map(({ orderNumber }) => orderNumber) }
}

it('saves and prints a pack before the start, allocates each available seat to one window, and removes the pack afterwards', async () => {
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
    /Young, &#60;Ada&#62; \(4\).*paid, to collect.*A 1–4: Young.*Your allocation<\/span><span>300/s,
  )
  expect(first.html).toMatch(/<article>.*Section _.*Row and seat _.*Price _/s)
  expect(atob((await page.standstill.pack({ eventId })).base64)).toMatch(/^%PDF/)
  await expect(second.page().standstill.pack({ eventId })).rejects.toMatchObject({ code: 'NOT_SIGNED_IN' })
  await printer.printed(6)
  expect(printer.sheets.flatMap(({ code }) => code ?? [])).toEqual([])

  // The second till's pack is already printed, while the first till's pack is updated after a void.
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

it('strikes out a seat that was sold just before the cluster went down', async () => {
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

it('gives a manual ticket its seat after sales have ended, and records only the payment if the seat is taken', async () => {
  const { page } = till
  const { order } = await sellSeats(other, 0)
  await page.packs.save({ eventId })
  await startIn(-120)
  await enterManualTicket(page, 101, 'a2')
  const doubleSale = await enterManualTicket(page, 102, 'A 1', 'card')
  await Promise.all([enterManualTicket(page, 103, ''), enterManualTicket(other, 104, '')])
  expect((await told(page.packs.blanks({ eventId }))).blanks).toMatchObject([
    { blank: 101, state: 'seated', placeLabel: 'Row A, seat 2', totalMinor: 40_00 },
    { blank: 102, state: 'clash', method: 'card', totalMinor: 40_00, takenBy: { number: order.number } },
    { blank: 103, state: 'seated', totalMinor: 15_00 },
    { blank: 104, state: 'seated' },
  ])
  await page.packs.save({ eventId })
  expect((await packAt(till)).html).toMatch(/Customers without a seat.*Manual ticket 102/s)
  expect(await page.orders.get({ orderId: doubleSale.orderId })).toMatchObject({
    customerName: 'Manual ticket 102',
    note: expect.stringContaining('Row A, seat 1'),
    lines: [],
    payments: [{ method: 'card', status: 'captured', amountMinor: 40_00 }],
  })
  const { rows } = await other.orders.find({ of: { by: 'text', text: 'Manual ticket 102' } })
  expect(rows).toMatchObject([{ orderId: doubleSale.orderId }])
  const race = await Promise.all([enterManualTicket(page, 105, 'B 5'), enterManualTicket(other, 201, 'B 5')])
  expect(race.map(({ hasPlace }) => hasPlace).sort()).toEqual([false, true])
  expect((await told(page.paper.jobs({}))).value.jobs).toEqual([])
  await expect(enterManualTicket(page, 121, 'B 1')).rejects.toMatchObject({ code: 'BLANK_UNKNOWN' })
})

it('immediately removes an entered manual ticket from the pack, and a cancelled performance’s pack from the disk', async () => {
  await till.page.packs.save({ eventId })
  await enterManualTicket(till.page, 101, 'A 1')
  await expect.poll(async () => (await packAt(till)).blanks[0], { timeout: 20_000 }).toBe('102')
  await till.page.events.cancel({ eventId })
  await expect.poll(packCounts, { timeout: 20_000 }).toEqual([0, 0])
})

it('opens a pack without signing in at a till that starts while the cluster is unreachable', async () => {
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
