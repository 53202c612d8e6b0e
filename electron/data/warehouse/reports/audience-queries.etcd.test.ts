import { afterAll, beforeAll, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { Event } from '#shared/events/event'
import type { ReportFilter } from '#shared/reports/contract'
import { checkFigures } from '../../../checks/report-check'
import { put } from '../../../cluster/etcd/txn'
import { buyingAt, newCustomerAt } from '../../../tools/testing/buying'
import { quietLog } from '../../../tools/testing/log'
import { openReportingVenue, type ReportingVenue } from '../../../tools/testing/reporting-venue'
import { cash, newSale, standing } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'
import { keyspace } from '../../keyspace'

/*
 * Ann has three merged records. She bought for the old night twice, and saw the tour, which was sold in yen. Bob saw the
 * old night, returned his ticket for the revival, and had another night cancelled. Cy saw the old night, and has booked
 * again. Di saw only the revival, and still has her ticket for the cancelled night. Eve never bought anything. Gus was
 * merged, then erased.
 */

const { floor, hall } = smallVenue
const price = floor.adultMinor
const daysAgo = (days: number) => new Date(Date.now() - days * 86_400_000).toISOString()
const longAgo = daysAgo(400)
const always = { from: '2000-01-01', currency: 'EUR' }
let venue: ReportingVenue

/** Writes a copy of the small venue's performance, with its floor. */
async function putNight(eventId: string, fields: Partial<Event> = {}) {
  const { connection, replica } = venue.till
  const keysOf = (id: string) => [
    keyspace.event.key(id),
    keyspace.area.key(id, floor.areaId),
    keyspace.ticketType.key(id, floor.ticketType),
  ]
  const kvs = await Promise.all(keysOf(smallVenue.eventId).map(key => connection.get(key)))
  const success = keysOf(eventId).map((key, n) =>
    put(key, JSON.stringify({ ...JSON.parse(kvs[n]?.value ?? ''), eventId, ...(n === 0 && fields) })),
  )
  await replica.reached((await connection.txn({ compare: [], success })).revision)
}

beforeAll(async () => {
  venue = await openReportingVenue()
  const { selling, seller, customers } = venue.till
  const named = (name: string) => newCustomerAt(venue.till, { name })
  const sell = async (buyer: string, eventId: string) => {
    const sale = newSale()
    await selling.hold(seller, { ...sale, wanted: standing(1).map(one => ({ ...one, eventId })) })
    const { order } = await selling.commit(seller, { ...sale, buyer, payments: cash(price) })
    const places = order.lines.map(({ areaId, slot }) => ({ eventId, areaId, slot }))
    return { orderId: order.orderId, operationId: newId(), places }
  }
  const [ann, ann2, ann3, bob, cy] = await Promise.all([
    named('Ann'),
    named('A.'),
    named('An'),
    named('Bob'),
    named('Cy'),
  ])
  const [di, eve, gus, gus2] = await Promise.all([named('Di'), named('=Eve'), named('Gus'), named('G.')])
  for (const eventId of ['old', 'revival', 'off']) await putNight(eventId)
  await putNight('tour', { currency: 'JPY' })
  for (const buyer of [ann, ann3, bob, cy, gus, gus2]) await sell(buyer, 'old')
  await sell(ann2, 'tour')
  await sell(di, 'revival')
  await sell(di, 'off')
  await selling.refund(seller, {
    ...(await sell(bob, 'revival')),
    amountMinor: price,
    to: { method: 'cash' },
  })
  const { orderId, operationId } = await sell(bob, 'off')
  await selling.refundEvent(seller, { orderId, operationId, eventId: 'off' })
  await buyingAt(venue.till).sell(1, cy)
  await putNight('old', { start: longAgo })
  await putNight('revival', { start: daysAgo(10) })
  await putNight('off', { start: daysAgo(9), status: 'cancelled' })
  await putNight('tour', { start: daysAgo(8), currency: 'JPY' })
  for (const username of [eve, ann, gus2, ann3])
    await customers.setConsent(seller, {
      username,
      purpose: 'newsletter',
      isGiven: username !== ann3,
      source: 'counter',
    })
  await customers.merge(seller, { username: ann3, into: ann2 })
  await customers.merge(seller, { username: ann2, into: ann })
  await customers.merge(seller, { username: gus2, into: gus })
  await customers.erase(seller, { username: gus, operationId: newId() })
  await venue.caughtUp()
})

afterAll(() => venue[Symbol.asyncDispose]())

it('combines merged records, and excludes refunds, cancelled nights and erased customers', async () => {
  const rows = await venue.read('customers', always)
  expect(Object.fromEntries(rows.map(({ name, visits, spent }) => [name, [visits, spent]]))).toEqual({
    Ann: [2, 2 * price],
    Bob: [1, price],
    Cy: [1, price + hall.adultMinor],
    Di: [1, 2 * price],
    '=Eve': [0, 0],
  })
  expect(rows[0]).toMatchObject({ name: 'Cy', lastVisit: longAgo.slice(0, 10) })
})

it.each<[Partial<ReportFilter>, string]>([
  [{ consent: 'newsletter' }, '=Eve'],
  [{ productionId: 'revival' }, 'Di'],
  [{ leastSpentMinor: 2 * price }, 'Cy Ann Di'],
  [{ leastSpentMinor: 1_000_000_000_000 }, ''],
  [{ leastSpentMinor: 1, currency: 'JPY' }, 'Ann'],
  [{ leastVisits: 2 }, 'Ann'],
  [{ mostVisits: 0 }, '=Eve'],
  [{ withinMonths: 1 }, 'Ann Di'],
  [{ awayMonths: 12 }, 'Bob'],
  [{ visit: 'first', productionId: 'old' }, 'Ann Bob Cy'],
  [{ visit: 'first', productionId: 'tour', currency: 'JPY' }, ''],
  [{ from: '2001-01-01', until: '2001-12-31' }, ''],
  [{ mostRows: 1 }, 'Cy'],
])('lists by %j', async (filter, names) => {
  const rows = await venue.read('customers', { ...always, ...filter })
  expect(rows.map(({ name }) => name).join(' ')).toBe(names)
})

it('totals the whole list, however few rows are read', async () => {
  const sums = (filter: Partial<ReportFilter>) => venue.read('audience', { ...always, ...filter })
  expect(await sums({ mostRows: 1 })).toMatchObject([{ customers: 5, once: 3, returned: 1, saidYes: 1 }])
  expect(await sums({ consent: 'post' })).toMatchObject([{ customers: 0, saidYes: 0 }])
})

it('counts first visits by production, even if they all have the same name', async () => {
  expect(await venue.read('first-visits', always)).toMatchObject([
    { productionId: 'tour', customers: 1, first: 0 },
    { productionId: 'revival', customers: 1, first: 1, returned: 0 },
    { productionId: 'old', customers: 3, first: 3, returned: 1 },
  ])
})

it('agrees with the independent report check', async () => {
  expect((await checkFigures(venue.till.connection, quietLog)).differences).toEqual([])
})
