import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { allEnglish } from '#shared/base/venue-languages'
import { catalogues } from '#shared/languages/all'
import type { Order, TicketLine } from '#shared/orders/order'
import { accountNames, accountsOf } from '#shared/reports/accounts'
import { bookFiles } from '#shared/reports/book-files'
import type { Connection } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { factsOf } from '../../data/warehouse/facts/order-facts'
import { type WarehouseSnapshot, withCopyNow } from '../../data/warehouse/read-now'
import { readForEveryEvent, readReport } from '../../data/warehouse/reports/read'
import { tickets } from '../../data/warehouse/schema/tables'
import { type Clock, systemClock } from '../../platform/clock'
import { seededRandom } from '../../services/demo/venue/random'
import { allOrders } from '../../services/orders'
import { invoicePaper, receiptPaper } from '../../services/paper/documents/bill'
import {
  isPossible,
  operationsNamed,
  perform,
  readOrdersInto,
  serialWindow,
} from '../../tools/chaos/till/serial-window'
import { openVenue } from '../../tools/chaos/venue'
import { quietLog } from '../../tools/testing/log'
import { closeAll, handleCash } from '../../tools/testing/random-shifts'
import { seeds } from '../../tools/testing/seed'
import { closeShift, openShift } from '../../tools/testing/shifts'
import { cash, seats } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import { auditKeyspace } from '../audit/audit-keyspace'
import { checkCopy, checkFigures } from '.'
import { calendarOf } from './calendar'
import { rateOf, ticketEntries, total } from './entries'
import { eventsIn, expectedFigures } from './expected'
import { includedTax } from './figures'
import { goodsEntries, withoutGoods } from './goods'
import { storedAt } from './stored'

const { adultMinor } = smallVenue.hall
const dayMs = 86_400_000
const venue = venueForEachTest()

/** Starts at noon, so that the business day does not roll over during a test. */
function clockFromNoon(days = () => 0): Clock {
  const aheadMs = dayMs / 2 - (Date.now() % dayMs)
  return { ...systemClock, now: () => Date.now() + aheadMs + days() * dayMs }
}

const sales = operationsNamed(
  'commit with a voucher',
  'sell for collection',
  'sell for an uncertain date',
  'sell goods alone',
  'pay for tickets and goods',
  'reserve tickets and goods',
  'invoice',
)
const steps = operationsNamed(
  'refund',
  'exchange',
  'void',
  'take goods back',
  'correct a payment',
  'take a deposit',
  'collect',
  'pay through a shop',
  'the last word on a card',
  'pay back',
)
const cancellations = operationsNamed('cancel any event')

/** The chaos test's venue, in three currencies. */
async function openInCurrencies(keys: Connection): Promise<void> {
  await openVenue(keys, 0)
  for (const [key, currency] of [
    ['event:matinee', 'CHF'],
    ['event:preview', 'CHF'],
    ['gift:GIFT-2', 'CHF'],
    ['event:reading', 'JPY'],
  ] as const) {
    const { value = '' } = (await keys.get(key)) ?? {}
    await keys.txn({ compare: [], success: [put(key, value.replace('EUR', currency))] })
  }
}

/** Simulates five days at two tills. The tax, fee and rounding rule change daily, and shifts are open most of the time. */
async function trade(keys: Connection, seed: number): Promise<Order[]> {
  const random = seededRandom(seed)
  let day = 0
  const clock = clockFromNoon(() => day)
  await openInCurrencies(keys)
  const { namespace } = keys
  const tills = await Promise.all(
    ['T01', 'T02'].map(id => venue.start(id, { namespace, clock, version: '0.9.0' })),
  )
  for (; day < 5; day++) {
    const tax = { name: 'VAT', basisPoints: random.pick([700, 810, 1_900]) }
    const fee = { name: 'Fee', perTicketMinor: random.pick([75, 100]), currency: random.pick(['EUR', 'CHF']) }
    const { selling, charges } = keyspace.config
    const productions = {
      'a-reading': { tax: { name: 'VAT', basisPoints: 700 } },
      'a-gala': { fee: { name: 'Levy', perTicketMinor: day * 33, currency: 'EUR' } },
      'a-matinee': { tax: { name: 'VAT', basisPoints: 260 }, fee: { ...fee, perTicketMinor: 2_05 } },
    }
    await keys.txn({
      compare: [],
      success: [
        put(charges.key(), charges.encode({ productions: day % 2 === 1 ? {} : productions })),
        put(
          selling.key(),
          selling.encode({
            holdTtlMs: 60_000,
            correctWithinMs: 9 * dayMs,
            tax,
            fee,
            roundsEuro: day % 2 === 0,
          }),
        ),
      ],
    })
    for (let step = 0; step < 45; step++) {
      const till = random.pick(tills)
      await till.caughtUp()
      if (step % 3 === 1) await handleCash(till, random)
      const window = { ...serialWindow(till), random }
      await readOrdersInto(window)
      const kind = day === 3 && step === 0 ? cancellations : step % 3 === 0 ? sales : steps
      const [operation] = random.shuffled(kind.filter(one => isPossible(window, one)))
      if (operation) await perform(window, operation)
      await till.caughtUp()
      await till.events.cancellations.look()
    }
    await closeAll(tills, random)
  }
  const orders: Order[] = []
  for await (const { order } of allOrders(keys)) orders.push(order)
  return orders
}

const minorOf = ({ amount }: { amount: string }) =>
  Number(amount.replace(/\D/g, '')) * (amount.startsWith('−') ? -1 : 1)

/** The tax and the net total for each rate, and the untaxed donations. Tickets are taxed together, and so is all merchandise with the same rate. */
function taxLines(order: Order): number[] {
  const { lines, goods = [] } = order
  const venueFee = order.fees[0]?.perTicketMinor ?? 0
  const costOf = ({ priceMinor, offMinor = [], charges }: TicketLine) =>
    priceMinor && priceMinor - total(offMinor) + (charges ? (charges.fee?.perTicketMinor ?? 0) : venueFee)
  const rates = new Set([
    ...lines.map(line => rateOf(order, line)),
    ...goods.flatMap(({ tax }) => tax?.basisPoints ?? []),
  ])
  const donatedMinor = total(goods.map(({ kind, priceMinor }) => (kind === 'donation' ? priceMinor : 0)))
  const byRate = [...rates].flatMap(rate => {
    const sums = [
      total(lines.filter(line => rateOf(order, line) === rate).map(costOf)),
      total(goods.map(({ tax, priceMinor }) => (tax?.basisPoints === rate ? priceMinor : 0))),
    ]
    const taxMinor = total(sums.map(minor => includedTax(minor, rate)))
    return [taxMinor, total(sums) - taxMinor]
  })
  return byRate.length > 0 ? [...byRate, donatedMinor] : []
}

/** Checks the totals in the Xero and QuickBooks files: every journal, each account excluding tax, and the tax. */
const expectFilesRight = async (keys: Connection, { store, revision, momentOf }: WarehouseSnapshot) => {
  const stored = await storedAt(keys, revision)
  const titles = Object.fromEntries(accountNames.map(name => [name, name]))
  const chart = { numbers: accountsOf(titles), titles, noTaxName: '' }
  const taxed = ['ticketsOwed', 'tickets', 'fees', 'articles']
  for (const currency of ['EUR', 'CHF']) {
    const { allTime } = await expectedFigures(stored, { currency, days: [], when: calendarOf(momentOf) })
    const right = (name: RegExp) =>
      total(
        allTime.all.map(({ report, row, column, amount }) =>
          name.test([report, row, column].join('\t')) ? amount : 0,
        ),
      )
    const rows = await readReport(store, 'journal', { from: '1970-01-01', until: '9999-12-31', currency })
    for (const layout of ['xero', 'quickbooks'] as const) {
      const lines = bookFiles(layout, rows, { chart, currency, books: catalogues.en })
        .files.flatMap(({ csv }) =>
          csv
            .replace(/"[^"]*"/g, '')
            .trim()
            .split('\r\n')
            .slice(1),
        )
        .map(line => line.split(','))
      const amountOf = (cells: string[]) =>
        layout === 'xero' ? Number(cells[5]) : Number(cells[3]) - Number(cells[4])
      const sumOf = (cell = '') =>
        total(lines.filter(cells => cells.includes(cell)).map(cells => Math.round(amountOf(cells) * 100)))
      for (const [journal] of lines) expect(sumOf(journal)).toBe(0)
      for (const name of accountNames.filter(accountName => ![...taxed, 'tax'].includes(accountName)))
        expect(sumOf(name), name).toBe(right(new RegExp(`^journal\t\\S+ ${name} `)))
      expect(sumOf('ticketsOwed')).toBe(0)
      expect(sumOf('tax') + right(/^(added-)?tax\t.*\ttax$/)).toBe(0)
      expect(total(taxed.map(sumOf)) + right(/^tax\t.*\tnet$/)).toBe(0)
    }
  }
}

/** The check reads the reports on a single event for all events at once, whereas a page reads them one by one. */
async function expectSameForEachEvent({ store }: WarehouseSnapshot, orders: readonly Order[]) {
  const filter = { from: '1970-01-01', until: '9999-12-31', currency: 'EUR' }
  for (const name of ['seats', 'settlement'] as const) {
    const byEvent = await readForEveryEvent(store, name, filter)
    for (const eventId of eventsIn(orders))
      expect(byEvent.get(eventId) ?? []).toEqual(await readReport(store, name, { ...filter, eventId }))
  }
}

it.each(seeds(20))(
  'reproduces every figure in reports, summaries, Z reports, receipts and invoices after random trading (seed %i)',
  async seed => {
    const keys = venue.cluster.connection(venue.cluster.freshNamespace())
    const orders = await trade(keys, seed)
    expect((await auditKeyspace(keys)).violations).toEqual([])
    const { differences, figures } = await withCopyNow(keys, quietLog, async copy => {
      await expectFilesRight(keys, copy)
      await expectSameForEachEvent(copy, orders)
      return checkCopy(keys, copy)
    })
    expect(differences).toEqual([])
    expect(figures).toBeGreaterThan(300)

    const papers = orders.flatMap(order =>
      [receiptPaper, invoicePaper].flatMap(paperOf => {
        const paper = paperOf(order, {
          name: 'House',
          region: undefined,
          timeZone: 'UTC',
          accent: '',
          language: 'en' as const,
          languages: allEnglish,
        })
        return paper ? { order, paper } : []
      }),
    )
    for (const { order, paper } of papers) {
      const grossMinor = minorOf(paper.total)
      const lines = (names: RegExp) =>
        total(paper.settlement.filter(({ name }) => names.test(name)).map(minorOf))
      // Skip the first total, which repeats the tickets, and the last totals, which repeat the goods and donations.
      const repeated = new Set(order.goods?.map(({ kind }) => kind === 'donation')).size
      const adjustments = paper.sums.slice(1, paper.sums.length - repeated)
      expect(total([...paper.items, ...adjustments].map(minorOf))).toBe(grossMinor)
      expect(paper.taxes.map(minorOf).filter(Boolean).sort()).toEqual(taxLines(order).filter(Boolean).sort())
      if (order.status !== 'sold') continue
      const roundedMinor = total(
        order.payments.map(({ status, roundingMinor = 0 }) => (status === 'captured' ? roundingMinor : 0)),
      )
      // A refund that the customer donated is shown as a note, without an amount.
      const donated = order.refunds.flatMap(({ method, amountMinor }) =>
        method === 'donation' ? amountMinor : [],
      )
      const tickets = ticketEntries(withoutGoods(order)).map(({ kept }) => kept)
      expect(lines(/^(?!Change|Cash rounding)/) - lines(/^Change/) - roundedMinor).toBe(
        total([...tickets, ...donated, ...goodsEntries(order).map(({ net }) => net)]),
      )
      if (order.currency === 'CHF') expect(lines(/^Change/) % 5).toBe(0)
    }
  },
  400_000,
)

it.each([
  ['in one process', {}],
  ['in two processes', { manyOrders: 1 }],
])('identifies the order that causes a difference, %s', async (_, options) => {
  const till = await venue.start('T01')
  const orders: Order[] = []
  for (let slot = 0; slot < 6; slot++) {
    const sale = {
      orderId: newId(),
      wanted: seats(slot),
      expectedMinor: adultMinor,
      payments: cash(adultMinor),
    }
    orders.push((await till.selling.sellAtOnce(till.seller, sale)).order)
  }
  const order = orders[4] as Order
  // A refund without a ticket, which the ticket-based reports miss.
  const refund = {
    refundId: 'r',
    operationId: 'r',
    method: 'cash' as const,
    amountMinor: 7,
    lines: [],
    at: order.startedAt,
    by: 'ines',
    reason: '',
  }
  const store = (value: Order) =>
    venue.keys.txn({
      compare: [],
      success: [put(keyspace.order.key(order.orderId), keyspace.order.encode(value))],
    })
  await store({ ...order, refunds: [refund] })
  const { differences } = await checkFigures(venue.keys, quietLog, options).finally(() => store(order))
  expect(differences[0]).toMatchObject({
    report: 'overview',
    column: 'refunds',
    says: 0,
    right: -7,
    orders: [order.number],
  })
  expect(await checkFigures(venue.keys, quietLog, options)).toMatchObject({ orders: 6, differences: [] })
})

it('identifies the journal entries and liability that a faulty reporting database would show', async () => {
  const till = await venue.start('T01', { clock: clockFromNoon() })
  const sale = { orderId: newId(), wanted: seats(0), expectedMinor: adultMinor, payments: cash(adultMinor) }
  const { order } = await till.selling.sellAtOnce(till.seller, sale)
  const differences = await withCopyNow(venue.keys, quietLog, async copy => {
    // Simulate a reporting database that treats every ticket as earned immediately.
    const rows = factsOf(order, copy.momentOf).tickets.map(row => ({ ...row, owed_minor: 0 }))
    await copy.store.write([{ table: tickets, gone: [order.orderId], rows }])
    return (await checkCopy(venue.keys, copy)).differences
  })
  expect(differences).toContainEqual(
    expect.objectContaining({ report: 'owed', row: 'ticketsOwed', says: 0, right: adultMinor }),
  )
  expect(differences.filter(({ report }) => report === 'bookings')).toHaveLength(4)
})

it('reports a Z report that does not match its orders, and an unexplained float', async () => {
  const till = await venue.start('T01', { clock: clockFromNoon() })
  const shift = await openShift(till, 1, 100_00)
  const sale = { orderId: newId(), wanted: seats(0), expectedMinor: adultMinor, payments: cash(adultMinor) }
  const { order } = await till.selling.sellAtOnce(till.seller, sale)
  await closeShift(till, shift, { EUR: 100_00 + adultMinor })
  await openShift(till, 1, 100_00)
  const changed = async (key: string, from: string, to: string) => {
    const { value = '' } = (await venue.keys.get(key)) ?? {}
    const store = (text: string) => venue.keys.txn({ compare: [], success: [put(key, text)] })
    await store(value.replace(from, to))
    return (await checkFigures(venue.keys, quietLog).finally(() => store(value))).differences
  }
  expect(
    await changed(keyspace.order.key(order.orderId), '"method":"cash"', '"method":"card"'),
  ).toMatchObject([
    { report: 'z-report', row: 'Z 1', column: 'expected', says: 100_00 + adultMinor, right: 100_00 },
    { column: 'cash', says: adultMinor, right: 0 },
    { column: 'card', says: 0, right: adultMinor },
  ])
  expect(await changed('drawer:1', '"float":{"EUR":10000}', '"float":{"EUR":12000}')).toMatchObject([
    { report: 'drawer', row: `1 on ${shift.day}`, column: 'float', says: 220_00, right: 200_00 },
  ])
})
