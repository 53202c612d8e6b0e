import { expect, it } from 'vitest'
import type { ReportFilter } from '#shared/reports/contract'
import { columnsOf } from '#shared/reports/reports'
import { checkFigures } from '../../../checks/report-check'
import { allUnder } from '../../../cluster/etcd/all-under'
import { put } from '../../../cluster/etcd/txn'
import { on, openBooks, placesOf, step } from '../../../tools/testing/books-venue'
import { quietLog } from '../../../tools/testing/log'
import { cash } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'
import { keyspace } from '../../keyspace'
import { withCopyNow } from '../read-now'
import { readReports } from './read'

/* A ticket costs 15.00. The recital starts at 19:00 UTC on day 2, and the encore at the same time on day 5. */

type Venue = Awaited<ReturnType<typeof openBooks>>
const recital = smallVenue.eventId
const school = {
  name: 'Hill School',
  street: '1 Hill Road',
  postalCode: 'D01',
  city: 'Dublin',
  country: 'IE',
}
const at = ({ days }: Venue, day: number, time = '12:30') => `${days[day]}T${time}:00.000Z`

/** A report's rows at the given instant. The filter's period is long past, because neither report depends on it. */
async function read(
  venue: Venue,
  name: 'receivables' | 'advance',
  now: string,
  more?: Partial<ReportFilter>,
) {
  const filter = { from: '2001-01-01', until: '2001-01-01', currency: 'EUR', ...more }
  const [page] = await withCopyNow(venue.keys, quietLog, copy =>
    readReports(copy.store, [{ names: [name], filter }], Date.parse(now), copy),
  )
  return (page?.reports[0]?.rows ?? []).map(row =>
    Object.fromEntries(columnsOf(name).map(({ key, at }) => [key, row[at]])),
  )
}

async function reserve(venue: Venue, count: number, eventId: string, more: object = {}) {
  const basket = await venue.basket(count, eventId)
  return (await venue.page.selling.reserve({ ...basket, until: at(venue, 1), ...more })).order
}

async function invoice(venue: Venue, count: number, dueAt: string, more: object = {}) {
  const basket = await venue.basket(count, 'encore')
  return (await venue.page.selling.invoice({ ...basket, to: school, dueAt, ...more })).order
}

async function cancel({ page }: Venue, eventId: string, lastOrderId: string) {
  await page.events.cancel({ eventId })
  await expect.poll(async () => (await page.orders.get({ orderId: lastOrderId })).refunds).not.toEqual([])
}

it('lists unpaid invoices and reservations, most overdue first, until they are paid or cancelled', async () => {
  await using venue = await openBooks()
  const { page, days } = venue
  await page.selling.commit({ ...(await venue.basket(1)), payments: cash(15_00) })
  await page.selling.beginPayment({
    ...(await venue.basket(1)),
    payments: [{ method: 'card', amountMinor: 15_00 }],
  })
  const early = await invoice(venue, 4, at(venue, 2))
  const late = await invoice(venue, 1, at(venue, 3))
  const expired = await reserve(venue, 2, 'encore', { customerName: 'Ann' })
  await page.orders.changeReservation({ ...on(expired), without: placesOf(expired) })
  const partlyPaid = await reserve(venue, 3, 'encore', { customerName: 'Bea' })
  await page.orders.deposit({ ...on(partlyPaid), payments: cash(10_00) })

  const row = (
    order: typeof early,
    name: string,
    due: number,
    daysOverdue: number | null,
    amount: number,
  ) => ({
    orderId: order.orderId,
    name,
    kind: order.invoice ? 'invoice' : 'reservation',
    number: order.invoice?.number ?? order.number,
    due: days[due],
    daysOverdue,
    overdue: daysOverdue ? amount : 0,
    amount,
  })
  expect(await read(venue, 'receivables', at(venue, 3))).toEqual([
    row(expired, 'Ann', 1, 2, 15_00),
    row(early, 'Hill School', 2, 1, 60_00),
    row(late, 'Hill School', 3, null, 15_00),
    row(partlyPaid, 'Bea', 5, null, 35_00),
  ])
  expect(await read(venue, 'receivables', at(venue, 3), { eventId: 'encore' })).toHaveLength(4)
  expect(await read(venue, 'receivables', at(venue, 3), { eventId: recital })).toEqual([])
  expect(await read(venue, 'receivables', at(venue, 3), { currency: 'USD' })).toEqual([])
  expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])

  await page.orders.collect({ ...on(early), payments: [{ method: 'transfer', amountMinor: 60_00 }] })
  await page.orders.cancelInvoice({ ...on(late), reason: 'The trip is off' })
  await page.orders.releaseReservation(on(expired))
  expect(await read(venue, 'receivables', at(venue, 3))).toMatchObject([{ name: 'Bea' }])
  await cancel(venue, 'encore', partlyPaid.orderId)
  expect(await read(venue, 'receivables', at(venue, 3))).toEqual([])
})

it('counts the days from the date printed on the invoice, in the venue’s time zone', async () => {
  await using venue = await openBooks()
  const success = (await allUnder(venue.keys, keyspace.venue.prefix())).map(kv =>
    put(kv.key, keyspace.venue.encode({ ...keyspace.venue.read(kv), timeZone: 'Asia/Tokyo' })),
  )
  await venue.keys.txn({ compare: [], success })
  // 01:00 on day 4 in Tokyo, where the next business day starts at 19:00 UTC.
  await invoice(venue, 1, at(venue, 3, '16:00'))
  expect(await read(venue, 'receivables', at(venue, 4, '18:59'))).toMatchObject([
    { due: venue.days[4], daysOverdue: null },
  ])
  expect(await read(venue, 'receivables', at(venue, 4, '19:00'))).toMatchObject([{ daysOverdue: 1 }])
})

it('names an invoice’s addressee and a merged customer’s surviving record, who cannot be erased while in debt', async () => {
  await using venue = await openBooks()
  const { page } = venue
  for (const username of ['klara', 'clara']) await page.customers.create({ username, name: username })
  await reserve(venue, 1, 'encore', { buyer: 'klara' })
  await invoice(venue, 1, at(venue, 2), { buyer: 'klara' })
  await page.customerRecords.merge({ username: 'klara', into: 'clara' })
  const names = async () => (await read(venue, 'receivables', at(venue, 0))).map(({ name }) => name)
  expect(await names()).toEqual(['clara', 'Hill School'])
  await expect(page.customerRecords.erase({ ...step(), username: 'clara' })).rejects.toMatchObject({
    code: 'ORDERS_STILL_OPEN',
  })
})

it('adds up the advance until each performance starts, in agreement with the liabilities', async () => {
  await using venue = await openBooks()
  const { page } = venue
  const { selling: seen } = await page.settings.read()
  const fee = { name: 'Fee', perTicketMinor: 1_00, currency: 'EUR' }
  await page.settings.setSelling({ seen, wanted: { ...seen, fee } })
  await expect.poll(async () => (await page.system.welcome()).charges?.fee).toBeDefined()
  const advance = async (day: number, time?: string, more?: Partial<ReportFilter>) =>
    (await read(venue, 'advance', at(venue, day, time), more))[0]
  const nothing = { amount: 0, today: 0, later: 0, imported: 0, deposits: 0 }
  expect(await advance(0)).toEqual(nothing)

  await page.selling.commit({ ...(await venue.basket(2)), payments: cash(32_00) })
  await page.orders.deposit({ ...on(await reserve(venue, 1, recital)), payments: cash(5_00) })
  await invoice(venue, 1, at(venue, 1))
  const { order } = await page.selling.commit({ ...(await venue.basket(4, 'encore')), payments: cash(64_00) })
  await page.orders.refund({
    ...on(order),
    places: placesOf(order),
    amountMinor: 12_00,
    reason: 'Late return',
  })
  const partlyPaid = await reserve(venue, 1, 'encore')
  await page.orders.deposit({ ...on(partlyPaid), payments: cash(7_00) })

  expect(await advance(0)).toEqual({ ...nothing, amount: 87_00, later: 75_00, deposits: 12_00 })
  expect(await advance(2, '18:59')).toMatchObject({ amount: 87_00, today: 30_00, later: 45_00 })
  expect(await advance(2, '19:01')).toEqual({ ...nothing, amount: 52_00, later: 45_00, deposits: 7_00 })
  expect(await venue.owed(0, 2)).toEqual([
    [75_00, 0, 12_00, 0],
    [45_00, 0, 12_00, 0],
  ])
  expect(await advance(0, '12:30', { eventId: recital })).toMatchObject({ amount: 35_00 })
  expect(await advance(0, '12:30', { currency: 'USD' })).toEqual(nothing)
  await cancel(venue, 'encore', partlyPaid.orderId)
  expect(await advance(0)).toMatchObject({ amount: 35_00 })
})
