import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { allEnglish } from '#shared/base/venue-languages'
import { amountOf } from '#shared/drawers/figures'
import { zReport } from '#shared/drawers/paper/reports'
import { catalogues } from '#shared/languages/all'
import type { Order } from '#shared/orders/order'
import { dueBackMinor, leftMinor } from '#shared/orders/order-rules'
import type { ReportName } from '#shared/reports/reports'
import { checkFigures } from '../../checks/report-check'
import { readNow } from '../../data/warehouse/read-now'
import { venueToday } from '../../terminal/venue-day'
import { quietLog } from '../../tools/testing/log'
import { enrolOlderTill } from '../../tools/testing/older-till'
import { closeShift, manager, openShift } from '../../tools/testing/shifts'
import { stripeVenueForEachTest } from '../../tools/testing/stripe-venue'
import { seats, type TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { cardsByTill } from '../drawers/card-totals'
import { refundCauses } from '../notifications/refunds'
import { whatToDo } from '../notifications/what-to-do'
import { receiptPaper } from '../paper/documents/bill'
import { refundPaper } from '../paper/documents/refund'
import { placeOf } from '../selling'

const fixture = stripeVenueForEachTest()
const { eventId } = smallVenue
const { adultMinor } = smallVenue.hall
const letterhead = {
  name: 'Playhouse',
  region: undefined,
  timeZone: 'UTC',
  accent: '#1f4fd6',
  languages: allEnglish,
  language: 'en' as const,
}
const english = { language: 'en', region: undefined } as const
const on = (orderId: string) => ({ orderId, operationId: newId() })

async function sent(till: TestTerminal, count: number) {
  await expect.poll(() => till.paymentsJob.look().then(() => fixture.stripe.refunds().length)).toBe(count)
}

async function failLastRefund(till: TestTerminal, orderId: string): Promise<Order> {
  fixture.stripe.failRefund(fixture.stripe.refunds().at(-1)?.id ?? '')
  fixture.pass(11 * 60_000)
  await expect
    .poll(() => till.paymentsJob.look().then(async () => dueBackMinor(await fixture.order(orderId))))
    .toBeGreaterThan(0)
  return fixture.order(orderId)
}

/** The net amounts of the reports and the journal's accounts, once they have passed the independent check. */
async function books(till: TestTerminal) {
  expect((await checkFigures(fixture.venue.keys, quietLog)).differences).toEqual([])
  const filter = { from: '2020-01-01', until: venueToday(till.replica.state, fixture.clock), currency: 'EUR' }
  const names: ReportName[] = ['by-shift', 'stripe-by-till', 'journal', 'owed']
  const { reports } = await readNow(fixture.venue.keys, { names, filter }, quietLog)
  const rows = (name: ReportName) => reports.find(report => report.name === name)?.rows ?? []
  const total = (name: ReportName, column: number, having?: string) =>
    rows(name).reduce((sum, row) => (!having || row.includes(having) ? sum + Number(row[column]) : sum), 0)
  const account = (name: string) =>
    rows('journal').reduce((sum, row) => (row[1] === name ? sum + Number(row[3]) : sum), 0)
  return {
    takings: total('by-shift', 4),
    stripe: total('stripe-by-till', 1),
    due: total('owed', 1, 'dueBack'),
    journal: {
      card: account('card'),
      cash: account('cash'),
      deposits: account('deposits'),
      dueBack: account('dueBack'),
    },
  }
}

const atStripeMinor = () =>
  fixture.stripe.intents().reduce((sum, intent) => sum + intent.amount_received, 0) -
  fixture.stripe.refunds().reduce((sum, { status, amount }) => (status === 'failed' ? sum : sum + amount), 0)

/** What the customer is told about the order's latest refund. */
const told = (till: TestTerminal, order: Order) =>
  refundCauses(order)
    .flatMap(({ news }) => whatToDo({ ...till, clock: fixture.clock }, news, [order], english))
    .join(' ')

it.each(['card', 'cash'] as const)(
  'agrees with Stripe after a refund has failed and been paid again by %s',
  async method => {
    const till = await fixture.start()
    const { selling, seller } = till
    const shift = await openShift(till, 1, 100_00)
    const { orderId } = await fixture.sell(till, 0, 1)
    const sold = await fixture.order(orderId)
    expect(sold.payments).toMatchObject([{ status: 'captured', amountMinor: 2 * adultMinor }])
    expect(sold.payments[0]?.shift, 'no cashier took the payment').toBeUndefined()

    const backMinor = adultMinor - 1
    await selling.refund(seller, {
      ...on(orderId),
      places: sold.lines.slice(0, 1).map(placeOf),
      amountMinor: backMinor,
    })
    await sent(till, 1)
    const failed = await failLastRefund(till, orderId)
    expect(atStripeMinor()).toBe(2 * adultMinor)
    expect(await books(till)).toEqual({
      takings: 2 * adultMinor,
      stripe: atStripeMinor(),
      due: backMinor,
      journal: { card: atStripeMinor(), cash: 100_00, deposits: 0, dueBack: -backMinor },
    })
    expect(told(till, failed)).toMatch(/^We tried to refund your card.*please contact the box office/)

    const paid = await selling.paidBack(seller, { ...on(orderId), to: { method } })
    const cashMinor = method === 'cash' ? backMinor : 0
    await sent(till, method === 'card' ? 2 : 1)
    expect([leftMinor(paid), atStripeMinor() - cashMinor]).toEqual([adultMinor + 1, adultMinor + 1])
    expect(await books(till)).toEqual({
      takings: adultMinor + 1,
      stripe: atStripeMinor(),
      due: 0,
      journal: { card: atStripeMinor(), cash: 100_00 - cashMinor, deposits: 0, dueBack: 0 },
    })
    for (const paper of [receiptPaper(paid, letterhead), refundPaper(paid, letterhead)]) {
      expect(JSON.stringify(paper)).toContain('Card refund that failed')
      expect(JSON.stringify(paper)).not.toMatch(/credit returned|Deposit/)
    }
    const { report } = await closeShift(till, shift, { EUR: 100_00 - cashMinor })
    expect(report.sections[0]?.expectedMinor).toBe(100_00 - cashMinor)
  },
)

it('names Stripe’s part of the card takings in a Z report', async () => {
  const till = await fixture.start()
  const shift = await openShift(till, 1, 0)
  const { orderId } = await fixture.sell(till, 0, 1)
  const places = (await fixture.order(orderId)).lines.slice(0, 1).map(placeOf)
  await till.selling.refund(till.seller, { ...on(orderId), places, amountMinor: 7_00 })
  await sent(till, 1)
  const words = { ...catalogues.en, timeZone: 'UTC', people: {}, named: String }
  const { summary = [] } = zReport(await closeShift(till, shift, { EUR: 0 }), words)
  expect(summary.slice(1, 3)).toMatchObject([
    { label: 'Card takings', value: expect.stringMatching(/^.€7\.00$/) },
    { label: 'of which through Stripe', value: expect.stringMatching(/^.€7\.00$/) },
  ])
})

it('expects only the card terminal’s own payments in its total', async () => {
  const till = await fixture.start()
  const mark = await openShift(till, 1, 0)
  const { orderId } = await fixture.sell(till, 0, 1)
  const places = (await fixture.order(orderId)).lines.slice(0, 1).map(placeOf)
  await till.selling.refund(till.seller, { ...on(orderId), places, amountMinor: 7_00 })
  const payments = [{ method: 'card' as const, amountMinor: adultMinor }]
  await till.selling.sellAtOnce(till.seller, {
    orderId: newId(),
    wanted: seats(2),
    expectedMinor: adultMinor,
    payments,
  })
  await enrolOlderTill(fixture.venue.keys, till.id)
  await till.caughtUp()
  const { shift } = await till.drawers.interim(manager, { operationId: newId(), shift: mark })
  expect([...(await cardsByTill(till, shift))]).toEqual([
    ['T01', { dayMinor: adultMinor, shiftMinor: adultMinor }],
  ])
})

it('tells the customers of a cancelled performance that their card is refunded, and lists a refund that failed', async () => {
  const till = await fixture.start()
  const { orderId } = await fixture.sell(till, 0)
  await till.events.cancel(till.seller, { eventId })
  await expect.poll(async () => dueBackMinor(await fixture.order(orderId))).toBe(adultMinor)
  await till.caughtUp()
  const news = { is: 'cancelled', eventId, name: '', start: '' } as const
  expect(whatToDo({ ...till, clock: fixture.clock }, news, [await fixture.order(orderId)], english)).toEqual([
    expect.stringContaining('will be refunded to the card that you paid with'),
  ])
  const money = async () =>
    (await till.cancelling.concerned({ eventId })).parties.flatMap(party => party.money)
  const refundAll = () =>
    till.payments.refundPerformance(till.seller, { eventId, operationId: newId(), orderIds: [orderId] })
  await refundAll()
  await sent(till, 1)
  expect(told(till, await failLastRefund(till, orderId))).toContain('did not go through')
  expect(await money()).toMatchObject([
    { amountMinor: adultMinor, state: 'due', throughStripe: 'ready', hasFailed: true },
  ])

  await refundAll()
  await sent(till, 2)
  expect(amountOf((await money()).filter(({ state }) => state === 'paid'))).toBe(adultMinor)
  expect(await books(till)).toMatchObject({
    takings: 0,
    stripe: 0,
    due: 0,
    journal: { card: 0, deposits: 0, dueBack: 0 },
  })
})

it('balances when a cancelled performance’s refund goes to a gift card first, and then back through Stripe', async () => {
  const till = await fixture.start()
  const { orderId } = await fixture.sell(till, 0)
  await till.events.cancel(till.seller, { eventId })
  await expect.poll(async () => dueBackMinor(await fixture.order(orderId))).toBe(adultMinor)
  await till.selling.toGiftCard(till.seller, { ...on(orderId), code: newId() })
  await till.selling.returnCredit(till.seller, { ...on(orderId), amountMinor: adultMinor })
  await till.payments.refundPerformance(till.seller, { eventId, operationId: newId(), orderIds: [orderId] })
  await sent(till, 1)

  expect(await books(till)).toMatchObject({
    takings: 0,
    stripe: 0,
    due: 0,
    journal: { card: 0, deposits: 0, dueBack: 0 },
  })
})
