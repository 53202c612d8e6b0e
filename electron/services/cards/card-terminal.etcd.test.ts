import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { newId } from '#shared/base/ids'
import type { CardDesk } from '#shared/cards/contract'
import { checkFigures } from '../../checks/report-check'
import { put } from '../../cluster/etcd/txn'
import { formatVersions, keyspace, prefixEnd } from '../../data/keyspace'
import { startApp } from '../../tools/testing/app'
import { closeWith, openShift } from '../../tools/testing/drawer-venue'
import {
  deviceId,
  type FakeCardTerminal,
  startFakeCardTerminal,
} from '../../tools/testing/fake-card-terminal'
import { quietLog } from '../../tools/testing/log'
import { admin, type PrintingTill, seatMinor, startPrintingTill } from '../../tools/testing/printing-till'
import { cash, newSale, seats } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'

let till: PrintingTill
let device: FakeCardTerminal
beforeEach(async () => {
  device = await startFakeCardTerminal()
  till = await startPrintingTill({ printsTickets: false })
  await till.page.cardTerminal.set({ operationId: newId(), terminal: device.settings })
  await expect.poll(() => till.page.cardTerminal.settings({})).toEqual({ terminal: device.settings })
})
afterEach(async () => {
  await till[Symbol.asyncDispose]()
  await device[Symbol.asyncDispose]()
})

const payment = `payment ${seatMinor}`

/** Creates an order for these seats that is awaiting one card payment. */
async function waiting(...slots: number[]) {
  const sale = newSale()
  await till.page.selling.hold({ ...sale, wanted: seats(...slots) })
  const payments = [{ method: 'card' as const, amountMinor: slots.length * seatMinor }]
  const { order } = await till.page.selling.beginPayment({ ...sale, payments })
  return { orderId: order.orderId, paymentId: order.payments[0]?.paymentId ?? '' }
}
type Card = Awaited<ReturnType<typeof waiting>>

const say = (card: Card, outcome: 'charged' | 'not-charged' | 'refund-due') =>
  till.page.orders.settlePayment({ ...card, operationId: newId(), by: 'device', outcome })

async function sold(...slots: number[]) {
  const card = await waiting(...slots)
  await till.page.cardTerminal.charge(card)
  return say(card, 'charged')
}

async function deskThat(is: (desk: CardDesk) => boolean, page = till.page): Promise<CardDesk> {
  for await (const { value } of await page.cardTerminal.desk({})) if (is(value)) return value
  throw new Error('the feed ended')
}

/** Restarts the till with the same data folder and signs the admin in. */
async function restarted() {
  const { namespace, dataDir } = till
  const app = await startApp(await workerCluster(), { namespace, dataDir })
  const page = app.page()
  await page.session.signIn({ username: admin.username, password: admin.password })
  return { page, [Symbol.asyncDispose]: () => app[Symbol.asyncDispose]() }
}

const hasMade = (...made: string[]) => expect.poll(device.books.made).toEqual(made)
const isIdle = () => deskThat(({ running }) => !running)

it('charges a card once despite repeated requests, one card at a time, and prints both receipts', async () => {
  const { cardTerminal } = till.page
  const [card, other] = [await waiting(0), await waiting(1)]
  const presented = device.nextCard()
  const twice = Promise.all([cardTerminal.charge(card), cardTerminal.charge(card)])
  await deskThat(({ running }) => running?.status === 'present-card')
  expect(await cardTerminal.charge(other)).toEqual({ is: 'not-done', why: 'busy' })
  const happens = await presented
  happens('approves')
  const done = { is: 'done', reference: `${deviceId}/0002`, cardLastFour: '4711' }
  expect([...(await twice), await cardTerminal.charge(card)]).toEqual([done, done, done])
  expect(device.books.made()).toEqual([payment])
  await till.printer.printed(2)
  expect(till.printer.sheets.map(({ lines }) => lines[0])).toEqual(['Händlerbeleg', 'Kundenbeleg'])
  expect(till.printer.sheets[1]?.lines).toContain(`Terminal-ID             ${deviceId}`)

  await say(other, 'not-charged')
  await expect(cardTerminal.charge(other)).rejects.toMatchObject({ code: 'ORDER_IS' })
})

it('retries a declined card, unless only one attempt is allowed', async () => {
  const card = await waiting(0)
  device.plan('declines')
  for (const input of [card, { ...card, once: true }])
    expect(await till.page.cardTerminal.charge(input)).toMatchObject({ why: 'declined' })
  expect(await till.page.cardTerminal.charge(card)).toMatchObject({ is: 'done' })
})

it('finds a charge whose response was lost, and one made while the till was restarting', async () => {
  device.plan('cut-after-charge')
  expect(await till.page.cardTerminal.charge(await waiting(0))).toMatchObject({ is: 'done' })

  const card = await waiting(1)
  const presented = device.nextCard()
  const cutShort = till.page.cardTerminal.charge(card)
  await presented
  await till.app.app.close()
  expect(await cutShort).toEqual({ is: 'unknown' })
  device.books.add({ kind: 'payment', amountMinor: seatMinor, result: '00' })

  await using again = await restarted()
  const { page } = again
  expect(await page.cardTerminal.charge(card)).toMatchObject({ is: 'done', reference: `${deviceId}/0003` })
  expect(device.books.made()).toEqual([payment, payment])
})

it('owes a card refund for a charge on an order that the cashier abandoned', async () => {
  const { cardTerminal } = till.page
  const card = await waiting(0)
  await cardTerminal.charge(card)
  await say(card, 'not-charged')
  const { owed } = await deskThat(desk => desk.owed.length > 0)
  expect(owed).toMatchObject([{ amountMinor: seatMinor }])
  const task = { taskId: owed[0]?.taskId ?? '' }
  await cardTerminal.giveBack(task)
  await cardTerminal.giveBack(task)
  expect(device.books.made()).toEqual([payment, `reversal ${seatMinor}`])
  await expect(cardTerminal.giveBack({ taskId: 'other' })).rejects.toMatchObject({ code: 'NOT_FOUND' })
})

it('reverses a voided sale, refunds a ticket, and closes the day once with the till’s total', async () => {
  const { orders, cardTerminal } = till.page
  const undo = { orderId: (await sold(0)).orderId, operationId: newId() }
  await orders.void(undo)
  await hasMade(payment, `reversal ${seatMinor}`)
  await orders.void(undo)
  await isIdle()

  const { orderId, lines } = await sold(1, 2, 3)
  const refund = (n: number, to: { method: 'card'; reference?: string }) => {
    const places = lines.slice(n, n + 1).map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
    return orders.refund({ orderId, operationId: newId(), places, amountMinor: seatMinor, to })
  }
  await refund(0, { method: 'card', reference: 'made at another terminal' })
  await refund(1, { method: 'card' })
  await hasMade(payment, `reversal ${seatMinor}`, `payment ${3 * seatMinor}`, `refund ${seatMinor}`)
  await isIdle()

  const day = { operationId: newId() }
  const closed = await cardTerminal.endOfDay(day)
  expect(closed).toMatchObject({
    tillMinor: 2 * seatMinor,
    outcome: { totals: { totalMinor: 2 * seatMinor } },
  })
  expect(await cardTerminal.endOfDay(day)).toEqual(closed)
  expect(await cardTerminal.endOfDay({ operationId: newId() })).toMatchObject({ tillMinor: 0 })
})

it('keeps a refund due if the terminal did not make it, until the cashier marks it as done', async () => {
  const card = await waiting(0)
  await till.page.cardTerminal.charge(card)
  await say(card, 'refund-due')
  await till.page.orders.paidBack({ orderId: card.orderId, operationId: newId() })
  // The card might already have been refunded manually, so nothing is sent to the terminal until the cashier confirms.
  const asked = await deskThat(desk => desk.owed.length > 0)
  device.plan('cancels')
  await till.page.cardTerminal.giveBack({ taskId: asked.owed[0]?.taskId ?? '' })
  const { owed } = await deskThat(desk => !desk.running && desk.owed[0]?.outcome !== undefined)
  expect(owed).toMatchObject([{ amountMinor: seatMinor, outcome: { why: 'aborted' } }])
  await till.page.cardTerminal.givenByHand({ taskId: owed[0]?.taskId ?? '' })
  await deskThat(desk => desk.owed.length === 0)
  expect(device.books.made()).toEqual([payment])
})

it('refunds a mistaken charge in the right step and shift, although another refund was paid before it', async () => {
  const { cancelling, cardTerminal, events, orders, selling } = till.page
  const connection = (await workerCluster()).connection(till.namespace)
  const { level } = keyspace.config
  await connection.txn({
    compare: [],
    success: [put(level.key(), level.encode({ level: formatVersions.entries }))],
  })
  const first = await openShift(till.page, 1, 0)
  const sale = newSale()
  const step = () => ({ orderId: sale.orderId, operationId: newId() })
  await selling.hold({ ...sale, wanted: seats(0) })
  await selling.reserve({ ...sale, until: '2999-01-01T00:00:00Z', customerName: 'Okafor' })
  const { payments } = await orders.collect({
    ...step(),
    payments: [{ method: 'card', amountMinor: seatMinor }],
  })
  const card = { orderId: sale.orderId, paymentId: payments[0]?.paymentId ?? '' }
  await cardTerminal.charge(card)
  await say(card, 'refund-due')
  await orders.collect({ ...step(), payments: cash(seatMinor) })
  await events.cancel({ eventId: smallVenue.eventId })
  await vi.waitFor(() => cancelling.toGiftCard({ ...step(), code: 'CREDIT-1' }), 15_000)
  await closeWith(till.page, first, seatMinor)

  const second = await openShift(till.page, 1, 0)
  await orders.paidBack(step())
  await closeWith(till.page, second, 0)
  expect((await checkFigures(connection, quietLog)).differences).toEqual([])
  expect((await deskThat(desk => desk.owed.length > 0)).owed).toMatchObject([{ amountMinor: seatMinor }])
})

it('keeps receipts that failed to print', async () => {
  await till.printer.become('off')
  await sold(0)
  await deskThat(({ unprinted }) => unprinted === 2)
  await till.printer.become('well')
  await till.page.cardTerminal.printAgain({})
  expect(till.printer.sheets).toHaveLength(2)
})

it('is stored as a manual terminal with one extra field, and is counted manually only without that field', async () => {
  const shift = await openShift(till.page, 1, 0)
  await sold(0)
  const counted = async () => (await till.page.drawers.toCount({ shift })).cardMachines
  expect(await counted()).toEqual([])
  const connection = (await workerCluster()).connection(till.namespace)
  const stored = async () => {
    const { kvs } = await connection.range(keyspace.terminal.prefix(), 'terminal;')
    return kvs.map(kv => keyspace.terminal.read(kv))
  }
  expect(await stored()).toMatchObject([{ cardDevice: 'manual', cardTerminal: device.settings }])
  await till.page.settings.setCardDevice({ operationId: newId(), kind: 'manual' })
  expect((await stored())[0]).not.toHaveProperty('cardTerminal')
  await expect.poll(counted).toHaveLength(1)
})

it('owes a card refund recorded just before a crash exactly once, but none from before the terminal was integrated', async () => {
  const { orders, settings, cardTerminal } = till.page
  const [byHand, given, cutShort] = [await sold(0), await sold(1), await sold(2)]
  const undo = ({ orderId }: typeof given) => orders.void({ orderId, operationId: newId() })
  await settings.setCardDevice({ operationId: newId(), kind: 'manual' })
  await expect.poll(() => cardTerminal.settings({})).toEqual({})
  await undo(byHand)
  await cardTerminal.set({ operationId: newId(), terminal: device.settings })
  await expect.poll(() => cardTerminal.settings({})).toEqual({ terminal: device.settings })
  await undo(given)
  await deskThat(desk => desk.given !== undefined && !desk.running)

  // Reset the journal as if the till had crashed just after recording the refund.
  const journal = join(till.dataDir, 'cards.ndjson')
  const beforeCrash = await readFile(journal)
  const presented = device.nextCard()
  await undo(cutShort)
  await presented
  await till.app.app.close()
  await writeFile(journal, beforeCrash)

  await using again = await restarted()
  const { owed } = await deskThat(() => true, again.page)
  expect(owed).toMatchObject([{ number: cutShort.number, amountMinor: seatMinor, cardLastFour: '4711' }])
  const task = { taskId: owed[0]?.taskId ?? '' }
  await again.page.cardTerminal.giveBack(task)
  await again.page.cardTerminal.giveBack(task)
  expect(device.books.made().slice(3)).toEqual([`reversal ${seatMinor}`, `reversal ${seatMinor}`])
})

it('records an end of day once, in the audit trail and in the Z report of its till', async () => {
  const { cardTerminal } = till.page
  const shift = await openShift(till.page, 1, 0)
  await sold(0)
  device.books.add({ kind: 'payment', amountMinor: 5_00, result: '00' })
  const end = { operationId: newId() }
  await cardTerminal.endOfDay(end)
  await cardTerminal.endOfDay(end)
  const closed = { deviceId, tillMinor: seatMinor, totalMinor: seatMinor + 5_00, count: 2 }
  await expect
    .poll(() => till.page.drawers.days({ from: shift.day, until: shift.day }))
    .toMatchObject({ cardDays: [closed] })
  expect(await closeWith(till.page, shift, 0)).toMatchObject({
    cardDays: [{ ...closed, by: admin.username }],
  })
  await expect
    .poll(() => till.printer.sheets.flatMap(({ lines }) => lines).join('\n'))
    .toMatch(/Terminal ID +52500041.*Transactions +2.*Difference, over +€5\.00/s)

  const { audit } = keyspace
  const connection = (await workerCluster()).connection(till.namespace)
  const { kvs } = await connection.range(audit.prefix(), prefixEnd(audit.prefix()))
  expect(kvs.map(audit.read).filter(({ action }) => action === 'card-day-closed')).toMatchObject([
    { actor: admin.username, detail: closed },
  ])
})

it('signs on and closes the day in the events’ currency if the settings specify none', async () => {
  const connection = (await workerCluster()).connection(till.namespace)
  const { event } = keyspace
  const { kvs } = await connection.range(event.prefix(), prefixEnd(event.prefix()))
  const inFrancs = kvs.map(kv => put(kv.key, event.encode({ ...event.edit(kv), currency: 'CHF' })))
  await connection.txn({ compare: [], success: inFrancs })
  device.behaviour.currency = '0756'
  const { cardTerminal } = till.page
  await expect.poll(() => cardTerminal.test({ terminal: device.settings })).toMatchObject({ is: 'ready' })
  expect(await cardTerminal.endOfDay({ operationId: newId() })).toMatchObject({
    currency: 'CHF',
    outcome: { is: 'done' },
  })
})
