import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createRouterClient } from '@orpc/server'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import type { Order } from '#shared/orders/order'
import { openPage } from '../../application/router/page'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import type { Connection } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { startApp, type TestApp } from '../../tools/testing/app'
import { type FakePrinter, startFakePrinter } from '../../tools/testing/fake-printer'
import { firstOf } from '../../tools/testing/foyer'
import { admin, seatMinor, sellSeats, settingsFor } from '../../tools/testing/printing-till'
import { cash, newSale, seats, standing } from '../../tools/testing/terminal'
import { openSmallVenue, smallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'
import { type StandIn, startStandIn } from '../stripe/stand-in'

let stripe: StandIn
let keys: Connection
let printer: FakePrinter
let dataDir: string
let app: TestApp
let page: TerminalClient
let readerId: string

const step = () => ({ operationId: newId() })
const refusal = (code: string, data = {}) => ({ code, data })
const card = (amountMinor = seatMinor) => [{ method: 'card' as const, amountMinor }]
const setReader = () =>
  page.cardTerminal.setReader({ ...step(), reader: { code: 'simulated-wpe' }, printsAtTill: true })

async function start() {
  app = await startApp(await workerCluster(), { namespace: keys.namespace, dataDir, stripeAt: stripe.url })
  page = app.page()
}

beforeEach(async () => {
  const cluster = await workerCluster()
  keys = cluster.connection(cluster.freshNamespace())
  await openSmallVenue(keys)
  const { config, event, venue } = keyspace
  const house = { venueId: 'house', name: 'The House', capacity: 220, timeZone: 'America/Halifax' }
  const address = { address: '1 Quay', city: 'Halifax', state: 'NS', postalCode: 'B3H 1A1' }
  const proof = put(config.stripeProof.key(), config.stripeProof.encode({ at: new Date().toISOString() }))
  const moved = put(venue.key('house'), venue.encode({ ...house, ...address }))
  const recital = (await keys.get(event.key(smallVenue.eventId))) ?? expect.unreachable()
  const inDollars = put(recital.key, event.encode({ ...event.edit(recital), currency: 'CAD' }))
  await keys.txn({ compare: [], success: [proof, moved, inDollars] })
  stripe = await startStandIn({ country: 'CA', limitsRate: false })
  printer = await startFakePrinter()
  dataDir = await mkdtemp(join(tmpdir(), 'box-office-reader-'))
  await start()
  await page.session.setUp({ ...admin, ...step() })
  await page.paper.setPrinter({ ...step(), printer: settingsFor(printer.port, { printsTickets: false }) })
  await page.settings.raiseFormatVersion({})
  await expect(setReader()).rejects.toMatchObject(refusal('STRIPE_FAILED', { why: 'not-set-up' }))
  await page.stripe.connect({ ...step(), key: stripe.addKey({ mode: 'live' }) })
  readerId = (await setReader()).readerId
  await expect.poll(page.system.welcome).toMatchObject({ cardDevice: 'reader' })
})

afterEach(async () => {
  await app[Symbol.asyncDispose]()
  await Promise.all([stripe.close(), printer[Symbol.asyncDispose](), rm(dataDir, { recursive: true })])
  expect((await auditKeyspace(keys)).violations).toEqual([])
})

const cardOf = ({ orderId, payments }: Order) => ({ orderId, paymentId: payments.at(-1)?.paymentId ?? '' })
type Card = ReturnType<typeof cardOf>

async function waiting(): Promise<Card> {
  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: seats(0) })
  return cardOf((await page.selling.beginPayment({ ...sale, payments: card() })).order)
}

const say = (asked: Card, outcome: 'charged' | 'not-charged' = 'charged') =>
  page.orders.settlePayment({ ...asked, ...step(), by: 'device', outcome })
const readerWaits = () => vi.waitUntil(() => stripe.readers()[0]?.action?.status === 'in_progress', 10_000)
const desk = async () => (await firstOf(page.cardTerminal.desk({}))).value

async function presenting<T>(kind: Parameters<StandIn['present']>[1], asking: Promise<T>): Promise<T> {
  await readerWaits()
  stripe.present(readerId, kind)
  return asking
}

const place = { eventId: smallVenue.eventId, areaId: 'hall', slot: 0 }
const refund = ({ orderId }: Card) =>
  page.orders.refund({ orderId, ...step(), places: [place], amountMinor: seatMinor })

it('sells after a decline, prints the receipt, and refunds without the reader', async () => {
  const asked = await waiting()
  expect(await presenting('declined', page.cardTerminal.charge(asked))).toMatchObject({ why: 'declined' })
  await presenting('good', page.cardTerminal.charge(asked))
  const [first, paid] = stripe.intents()
  expect([first?.status, paid?.metadata]).toMatchObject([
    'canceled',
    { venue: expect.any(String), order: asked.orderId, payment: asked.paymentId },
  ])
  const instead = page.orders.payInstead({ ...asked, ...step(), payments: cash(seatMinor) })
  await expect(instead).rejects.toMatchObject({ code: 'CARD_UNDECIDED' })
  expect((await say(asked)).payments).toMatchObject([
    { status: 'captured', reference: paid?.id, cardLastFour: '4242', stripe: { intentId: paid?.id } },
  ])
  await expect.poll(() => printer.sheets.at(-1)?.lines.join('\n')).toContain('A0000000031010')
  await refund(asked)
  await expect.poll(stripe.refunds).toMatchObject([{ amount: seatMinor, payment_intent: paid?.id }])
  expect((await desk()).owed).toEqual([])
})

it('keeps the seats when the reader’s answer is lost, across a restart, and sells for cash meanwhile', async () => {
  const asked = await waiting()
  const charging = page.cardTerminal.charge(asked)
  await readerWaits()
  expect(await readFile(join(dataDir, 'cards.ndjson'), 'utf8')).toContain(stripe.intents()[0]?.id)
  const answerAgain = stripe.fail(/./, 'hang', { times: Infinity })
  const before = stripe.requests().length
  await vi.waitUntil(() => stripe.requests().length > before, 10_000)
  // These would wait for ten seconds each if they were queued behind the call that hangs.
  const startedAt = performance.now()
  for (const slot of [1, 2, 3]) await sellSeats(page, slot)
  expect(performance.now() - startedAt).toBeLessThan(8_000)
  expect((await desk()).running?.taskId).toBe(asked.paymentId)

  await app[Symbol.asyncDispose]()
  expect(await charging).toEqual({ is: 'unknown' })
  stripe.present(readerId)
  await start()
  await page.session.signIn({ username: admin.username, password: admin.password })
  expect((await desk()).undecided).toBe(asked.paymentId)
  for (const outcome of ['charged', 'not-charged'] as const)
    await expect(say(asked, outcome)).rejects.toMatchObject({ code: 'CARD_UNDECIDED' })
  await expect(sellSeats(page, 0)).rejects.toBeDefined()
  answerAgain()
  expect(await page.cardTerminal.outcome({ taskId: asked.paymentId })).toMatchObject({ is: 'done' })
  expect(await say(asked)).toMatchObject({ status: 'sold', payments: [{ stripe: {} }] })
  expect(stripe.intents()).toHaveLength(1)
})

it('takes a hand-confirmed card without the internet, and leaves its refund to the cashier', async () => {
  const asked = await waiting()
  stripe.fail(/readers/, 'lost-request', { times: Infinity })
  expect(await page.cardTerminal.charge(asked)).toMatchObject({ stripe: { why: 'unreachable' } })
  expect((await say(asked)).payments[0]).not.toHaveProperty('stripe')
  expect((await refund(asked)).refunds).toMatchObject([{ method: 'card', status: 'due' }])

  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: seats(1) })
  const madeUp = card().map(one => ({ ...one, stripe: { intentId: 'pi_other' } }))
  await expect(page.selling.commit({ ...sale, payments: madeUp })).rejects.toMatchObject({
    code: 'BAD_REQUEST',
  })
})

it('tells a cashier who loses to a payment link before a card is asked for', async () => {
  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: seats(0) })
  const until = new Date(Date.now() + 86_400_000).toISOString()
  const { orderId } = (await page.selling.reserve({ ...sale, until, customerName: 'Nora Keane' })).order
  const { url } = await page.payments.emailLink({ orderId, ...step(), address: 'nora@example.test' })
  const captures = stripe.fail(/capture/, 'hang')
  await (await stripe.open(url)).pay()
  const checking = page.payments.check({ orderId })
  await expect.poll(() => page.orders.get({ orderId })).toMatchObject({ status: 'paying' })

  const lost = refusal('ORDER_IS', { status: 'paying' })
  await expect(page.orders.collect({ orderId, ...step(), payments: card() })).rejects.toMatchObject(lost)
  await expect(page.cardTerminal.charge(cardOf(await page.orders.get({ orderId })))).rejects.toMatchObject(
    lost,
  )
  captures()
  await checking
  expect([stripe.intents().length, stripe.readers()[0]?.action]).toEqual([1, null])
})

it('records the charge for an exchange, and refunds a charge that bought nothing', async () => {
  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: standing(1) })
  const { floor } = smallVenue
  const { orderId, lines } = (await page.selling.commit({ ...sale, payments: cash(floor.adultMinor) })).order
  const amountMinor = seatMinor - floor.adultMinor
  async function charged() {
    const asked = cardOf(await page.orders.askCard({ orderId, ...step(), amountMinor }))
    await presenting('good', page.cardTerminal.charge(asked))
    return asked
  }
  expect((await say(await charged(), 'not-charged')).payments[1]).toMatchObject({ status: 'refund-due' })
  await page.orders.paidBack({ orderId, ...step() })
  await expect.poll(stripe.refunds).toMatchObject([{ amount: amountMinor }])

  await charged()
  const basket = newSale()
  await page.selling.hold({ ...basket, wanted: seats(0) })
  const from = lines.map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
  const { basketId } = basket
  const { payments } = await page.orders.exchange({
    orderId,
    ...step(),
    from,
    basketId,
    payments: card(amountMinor),
  })
  expect(payments.at(-1)).toMatchObject({ askedAt: 'T01', stripe: { intentId: stripe.intents()[1]?.id } })
})

it('refunds the first card at once if a split payment is abandoned', async () => {
  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: seats(0) })
  const payments = [...card(10_00), ...card(seatMinor - 10_00)]
  const { order } = await page.selling.beginPayment({ ...sale, payments })
  const first = { orderId: order.orderId, paymentId: order.payments[0]?.paymentId ?? '' }
  await presenting('good', page.cardTerminal.charge(first))
  const second = cardOf(await say(first))
  await presenting('declined', page.cardTerminal.charge(second))
  expect((await say(second, 'not-charged')).payments.map(({ status }) => status)).toEqual([
    'refunded',
    'declined',
  ])
  await expect.poll(stripe.refunds).toMatchObject([{ amount: 10_00 }])
})

it('keeps an Interac refund due until the card is presented', async () => {
  const asked = await waiting()
  await presenting('interac', page.cardTerminal.charge(asked))
  await say(asked)
  const { orderId } = asked
  expect((await presenting('cancel', refund(asked))).refunds).toMatchObject([{ status: 'due' }])
  await expect.poll(desk).toMatchObject({ owed: [{ isInterac: true, outcome: { why: 'aborted' } }] })
  await presenting('interac', page.cardTerminal.refundAtReader({ orderId }))
  await expect.poll(async () => (await page.orders.get({ orderId })).refunds[0]?.status).toBe('paid')
  expect([stripe.refunds(), (await desk()).owed]).toMatchObject([[{ metadata: { order: orderId } }], []])
})

it('takes a kiosk’s payment', async () => {
  const context = openPage(() => {}, { at: 'foyer' })
  const { audience }: TerminalClient = createRouterClient(app.app.router, { context })
  const orderId = (await audience.choose({ wanted: seats(0) })).basket?.orderId ?? ''
  expect(await presenting('good', audience.buy({ orderId }))).toMatchObject({ is: 'printed' })
  expect((await page.orders.get({ orderId })).payments).toMatchObject([{ stripe: {} }])
})
