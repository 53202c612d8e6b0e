import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { markOf } from '#shared/drawers/shift'
import type { Order } from '#shared/orders/order'
import type { PlaceSelection } from '#shared/selling/contract'
import { gridPlan } from '#shared/testing/grid-plan'
import { practicePin } from '#shared/training/trainee'
import type { Connection } from '../../../cluster/etcd/model'
import { journalName } from '../../../services/selling/journal'
import { startApp, type TestApp } from '../../../tools/testing/app'
import { type FakeCardTerminal, startFakeCardTerminal } from '../../../tools/testing/fake-card-terminal'
import { type FakePrinter, startFakePrinter } from '../../../tools/testing/fake-printer'
import { publishPlanAt } from '../../../tools/testing/halls'
import { adultPrice, frontTicket, inDays, newPerformance, seatOf } from '../../../tools/testing/performances'
import { workerCluster } from '../../../tools/testing/worker-cluster'

const mark = 'TRAINING – NOT VALID'
const eventId = 'hamlet'
const admin = { username: 'ines', name: 'Ines Calder', password: 'lighthouse-7' }
const step = () => ({ operationId: newId() })
const cash = (amountMinor: number, tenderedMinor = amountMinor) =>
  ({ method: 'cash', amountMinor, tenderedMinor }) as const
const card = (amountMinor: number) => ({ method: 'card', amountMinor }) as const
const placeOf = (slot: number) => ({ eventId, areaId: 's1', slot })

let till: TestApp
let printer: FakePrinter
let cardTerminal: FakeCardTerminal
let keys: Connection
let real: TerminalClient
let token: string

async function held(page: TerminalClient, wanted: PlaceSelection[]) {
  const ids = { basketId: newId(), orderId: newId() }
  await page.selling.hold({ ...ids, wanted })
  return ids
}

async function first<T>(feed: Promise<AsyncIterable<T>>): Promise<T> {
  for await (const item of await feed) return item
  throw new Error('the feed has ended')
}

async function enter() {
  const prepared = await real.training.prepare()
  if (prepared.is !== 'ready') throw new Error(JSON.stringify(prepared))
  const page = till.page()
  await page.training.join({ trainingId: prepared.trainingId, token })
  return { page, trainingId: prepared.trainingId }
}

/** The till's journals, and every key of the real venue except the till's heartbeat. */
async function realVenue() {
  const { kvs } = await keys.range('a', '~')
  const journals = [journalName, 'paper.ndjson'].map(name => readFile(join(till.dataDir, name), 'utf8'))
  return [kvs.filter(({ key }) => !key.startsWith('presence:')), await Promise.all(journals)]
}

const hasCopy = () => existsSync(join(till.dataDir, 'training'))

beforeAll(async () => {
  const cluster = await workerCluster()
  const namespace = cluster.freshNamespace()
  keys = cluster.connection(namespace)
  printer = await startFakePrinter()
  cardTerminal = await startFakeCardTerminal()
  till = await startApp(cluster, { namespace })
  real = till.page()
  ;({ token } = await real.session.setUp({ ...admin, ...step(), needsShifts: true }))
})

afterAll(async () => {
  for (const part of [till, printer, cardTerminal]) await part[Symbol.asyncDispose]()
})

it('does not start training while nothing is on sale', async () => {
  expect(await real.training.prepare()).toEqual({ is: 'nothing-on-sale' })
  expect(hasCopy()).toBe(false)
})

it('ticks off ten sales, marks their printed documents, and leaves the real venue unchanged', async () => {
  const blank = { city: '', address: '', taxNumber: '', bankAccount: '', paperNote: '', accent: '' }
  await real.settings.setVenue({ wanted: { ...blank, name: 'Globe', currency: 'EUR', timeZone: 'UTC' } })
  const plan = await publishPlanAt(
    real,
    gridPlan({ rows: 3, seats: 8, change: seat => (seat.seatId === 's1-3-8' ? { kind: 'wheelchair' } : {}) }),
  )
  const child = { priceType: 'child', name: 'Child', priceMinor: 10_00 }
  // The event is far enough in the future that the real till sends no reminders during the test.
  const ticketTypes = [frontTicket([adultPrice, child])]
  await real.events.create(newPerformance(eventId, { plan, ticketTypes }, inDays(3)))
  const until = new Date(Date.now() + 3_600_000).toISOString()
  await real.selling.reserve({ ...(await held(real, seatOf(eventId, 0))), until, customerName: 'Mrs Real' })
  const address = { kind: 'network', host: '127.0.0.1', port: printer.port } as const
  const prints = { printsTickets: true, printsReceipt: true, opensDrawer: true }
  await real.paper.setPrinter({ ...step(), printer: { address, widthMm: 80, ...prints } })
  await real.cardTerminal.set({ ...step(), terminal: cardTerminal.settings })
  await expect.poll(() => real.system.welcome()).toMatchObject({ cardDevice: 'driven' })
  const before = await realVenue()

  const { page } = await enter()
  const { selling, orders, drawers } = page
  expect(await page.system.welcome()).toMatchObject({ terminalId: 'T00', cardDevice: 'simulated' })
  await expect(held(page, seatOf(eventId, 0))).rejects.toMatchObject({ code: 'SEAT_TAKEN' })
  for (const text of ['Mrs Real', 'Row 1 seat 1'])
    expect((await orders.find({ of: { by: 'text', text } })).rows).toEqual([])

  const seats = (...slots: number[]) => slots.flatMap(slot => seatOf(eventId, slot))
  const sell = async (wanted: PlaceSelection[], paid: ReturnType<typeof cash>) =>
    (await selling.commit({ ...(await held(page, wanted)), payments: [paid] })).order
  const cardOf = ({ orderId, payments }: Order) => {
    const paymentId = payments.find(({ method }) => method === 'card')?.paymentId ?? ''
    return { ...step(), orderId, paymentId }
  }
  await drawers.open({ ...step(), drawer: 1, floatMinor: 100_00 })
  await page.paper.openDrawer({ ...step(), reason: 'Change' })
  const single = await sell(seats(1), cash(20_00, 100_00))
  const children = seats(4, 5).map(wanted => ({ ...wanted, priceType: 'child' }))
  const family = await sell([...seats(2, 3), ...children], cash(60_00))
  await sell(seats(22, 23), cash(40_00))
  const declined = await selling.beginPayment({ ...(await held(page, seats(6))), payments: [card(20_00)] })
  await orders.payInstead({ ...cardOf(declined.order), payments: [cash(20_00)] })
  const parts = [cash(5_00), card(15_00)]
  const split = await selling.beginPayment({ ...(await held(page, seats(7))), payments: parts })
  await orders.settlePayment({ ...cardOf(split.order), by: 'device', outcome: 'charged' })
  const kept = await selling.reserve({ ...(await held(page, seats(8))), until, customerName: 'Miller' })
  await orders.collect({ ...step(), orderId: kept.order.orderId, payments: [cash(20_00)] })
  const { basketId } = await held(page, seats(9))
  const inCash = { to: { method: 'cash' } } as const
  await orders.exchange({
    ...step(),
    orderId: single.orderId,
    from: [placeOf(1)],
    basketId,
    payments: [],
    ...inCash,
  })
  const { orderId } = family
  const yes = { username: admin.username, pin: practicePin, for: 'refund', about: orderId } as const
  const { approval } = await page.approvals.give(yes)
  await orders.refund({ ...step(), orderId, places: [placeOf(2)], amountMinor: 20_00, approval, ...inCash })
  const goods = [{ kind: 'gift', code: 'AUNT-1234', priceMinor: 25_00 } as const]
  await selling.sellGoods({ orderId: newId(), goods, currency: 'EUR', payments: [cash(25_00)] })
  const open = (await first(drawers.state())).drawers.find(({ number }) => number === 1)?.shift
  if (!open) throw new Error('no shift is open')
  await drawers.count({ ...step(), shift: markOf(open), counted: { cash: { EUR: 270_00 } } })
  await drawers.close({ ...step(), shift: markOf(open) })

  await page.session.setLanguage({ language: 'de' })

  const { rows } = await first(page.training.sheet())
  expect(rows).toHaveLength(10)
  expect(rows.filter(row => !row.isDone)).toEqual([])
  const papers = () => printer.sheets.map(sheet => sheet.lines.join('\n'))
  await expect.poll(() => papers().at(-1), { timeout: 20_000 }).toContain('Z report')
  expect(papers().filter(paper => !paper.includes(mark))).toEqual([])
  expect(printer.kicks).toBe(0)
  expect(cardTerminal.books.made()).toEqual([])
  expect(await realVenue()).toEqual(before)

  const code = printer.sheets.find(sheet => sheet.lines.join().includes('SEAT'))?.code ?? ''
  const byCode = { of: { by: 'text', text: code } } as const
  expect((await orders.find(byCode)).rows).toHaveLength(1)
  expect((await real.orders.find(byCode)).rows).toEqual([])
  await held(real, seats(9))
}, 60_000)

it.skipIf(spawnSync('pdftotext', ['-v']).error)('marks every PDF (needs pdftotext)', async () => {
  const { page } = await enter()
  const [{ orderId = '' } = {}] = (await page.orders.find({ of: { by: 'text', text: 'T00-1' } })).rows
  for (const what of ['tickets', 'sheets', 'receipt'] as const) {
    const input = Buffer.from((await page.paper.pdf({ orderId, what })).base64, 'base64')
    const { stdout } = spawnSync('pdftotext', ['-raw', '-', '-'], { input, encoding: 'utf8' })
    expect(stdout.replace(/\s/g, '')).toContain(mark.replace(/\s/g, ''))
  }
})

it('limits even an admin to a cashier’s permissions in training mode', async () => {
  const { page } = await enter()
  expect((await page.session.resume({ token })).user.role).toBe('cashier')
  for (const refused of [
    () => page.paper.setPrinter({ ...step(), printer: null }),
    () => page.reports.query({ sql: 'SELECT 1' }),
    () => page.backups.missing(),
    () => page.access.state(),
    () => page.session.changePassword({ ...step(), present: admin.password, password: 'another-one-8' }),
  ])
    await expect(refused()).rejects.toMatchObject({ code: 'FORBIDDEN' })
})

it('deletes the copy when the application quits, after a crash, and when its last window leaves', async () => {
  expect(hasCopy()).toBe(true)
  await till.app.close()
  expect(hasCopy()).toBe(false)
  await mkdir(join(till.dataDir, 'training'))
  await writeFile(join(till.dataDir, 'training', journalName), '')
  const { dataDir } = till
  const ended = till
  till = await startApp(await workerCluster(), { namespace: keys.namespace, dataDir })
  try {
    await expect.poll(hasCopy).toBe(false)
    real = till.page()
    ;({ token } = await real.session.signIn({ username: admin.username, password: admin.password }))

    const [one, other] = [await enter(), await enter()]
    await one.page.training.leave()
    expect((await first(other.page.training.sheet())).tries).toBe(0)
    expect(hasCopy()).toBe(true)
    await other.page.training.leave()
    await expect.poll(hasCopy, { timeout: 20_000 }).toBe(false)
    const late = till.page().training.join({ trainingId: one.trainingId, token })
    await expect(late).rejects.toMatchObject({ code: 'NOT_FOUND' })
  } finally {
    await till[Symbol.asyncDispose]()
    till = ended
  }
}, 60_000)
