import { beforeEach, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { instantAt } from '#shared/base/local-time'
import type { OrderFilter } from '#shared/orders/order-filter'
import { put } from '../../cluster/etcd/txn'
import { venueOf } from '../../data/replica'
import { hallTicket, openHall } from '../../tools/testing/hall'
import { cash, held, type TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import { openBooks, saleEntries } from './past-sales'

const { eventId, hall } = smallVenue
const manager = { username: 'mira', name: 'Mira', role: 'manager' as const }
const venue = venueForEachTest({ audited: false })
let north: TestTerminal
let south: TestTerminal

beforeEach(async () => {
  north = await venue.start('T01')
  south = await venue.start('T02')
})

const find = (filter: OrderFilter, text?: string, after?: string) =>
  north.orders.find({ of: text ? { by: 'text', text, filter } : { by: 'filter', filter }, after })
const numbers = async (filter: OrderFilter, text?: string) =>
  (await find(filter, text)).rows.map(({ number }) => number)

async function sell(slot: number, buyer?: string) {
  const sale = { ...(await held(south, slot)), payments: cash(hall.adultMinor), buyer }
  return (await south.selling.commit(south.seller, sale)).order
}

it('filters by status, payment method and performance, and follows changes at other tills', async () => {
  const { selling, seller } = south
  const sold = await sell(0)
  const reservation = { ...(await held(south, 1)), customerName: 'Okafor', until: '2999-01-01T00:00:00Z' }
  const { order: reserved } = await selling.reserve(seller, reservation)
  const to = { name: 'Okafor School', street: 'Lane 1', postalCode: '1010', city: 'Town', country: 'AT' }
  const dueAt = new Date(Date.now() + 86_400_000).toISOString()
  const { order: invoiced } = await selling.invoice(seller, { ...(await held(south, 2)), to, dueAt })

  expect(await numbers({ status: 'reserved' })).toEqual([reserved.number])
  expect(await numbers({ status: 'invoiced' })).toEqual([invoiced.number])
  expect(await numbers({ method: 'cash', eventId })).toEqual([sold.number])
  expect(await numbers({ method: 'cash', eventId: 'another' })).toEqual([])
  expect(await numbers({ status: 'invoiced' }, 'okafor')).toEqual([invoiced.number])
  expect(await numbers({ eventId }, 'A 1')).toEqual([sold.number])
  expect(await find({ eventId: 'another' }, 'A 4')).toEqual({ rows: [], notSold: [] })

  const step = { orderId: invoiced.orderId, operationId: newId() }
  await selling.collect(seller, { ...step, payments: cash(hall.adultMinor) })
  expect(await numbers({ status: 'invoiced' })).toEqual([])
  expect(await numbers({ status: 'sold', method: 'invoice' })).toEqual([invoiced.number])
  expect(await numbers({ method: 'cash' })).toEqual([invoiced.number, sold.number])
})

it('lists first the performance that matched the seat or the filter', async () => {
  const { areaId, ticketType, priceMinor } = hallTicket
  await openHall(venue.keys, { eventId: 'friday', rows: 2, blocks: [6] })
  await south.caughtUp()
  const sale = await held(south, 0)
  const seat = { eventId: 'friday', areaId, slot: 3, ticketType, priceType: 'adult' }
  await south.selling.hold(south.seller, { ...sale, wanted: [{ pick: 'slot', ...seat }] })
  await south.selling.commit(south.seller, { ...sale, payments: cash(hall.adultMinor + priceMinor) })
  await north.caughtUp()
  const events = async (filter: OrderFilter, text?: string) =>
    (await find(filter, text)).rows.flatMap(row => row.events.map(event => event.eventId))

  expect(await events({}, 'A 1')).toEqual([eventId, 'friday'])
  expect(await events({}, 'row 1 seat 4')).toEqual(['friday', eventId])
  expect(await events({ eventId: 'friday' })).toEqual(['friday', eventId])
  expect(await events({ eventId: 'friday' }, 'T02-000001')).toEqual(['friday', eventId])
})

it('finds old orders by the venue’s calendar day, counts them and lists them page by page', async () => {
  const { lines, currency } = await sell(0)
  const timeZone = venueOf(north.replica.state)?.timeZone ?? 'UTC'
  const books = openBooks('F01')
  const times = ['06-14T23:59', '06-15T00:00', ...Array(23).fill('06-15T12:00'), '06-15T23:59', '06-16T00:00']
  for (const time of times) {
    const at = new Date(instantAt(`2020-${time}`, timeZone) ?? 0).toISOString()
    const sale = { orderId: newId(), startedAt: at, settledAt: at, seller: 'mira', sellerName: 'Mira' }
    const entries = saleEntries(books, { ...sale, currency, lines, paid: { method: 'other' } }).slice(0, 1)
    await venue.keys.txn({ compare: [], success: entries.map(({ key, value }) => put(key, value)) })
  }
  const day = { from: '2020-06-15', until: '2020-06-15' }
  const first = await find(day)
  const second = await find(day, undefined, first.next)
  expect([first.total, first.rows.length, second.next]).toEqual([25, 20, undefined])
  expect([...first.rows, ...second.rows].map(({ number }) => Number(number.slice(4)))).toEqual(
    Array.from({ length: 25 }, (_, n) => 26 - n),
  )
  expect(await numbers({ until: '2020-06-14' })).toEqual(['F01-000001'])
})

it('finds a customer’s order with a filter, however many others share the name', async () => {
  for (let n = 0; n < 45; n++)
    await north.customers.create(manager, { username: `c-${n}`, name: `Guest${100 + n} Goyette` })
  const [first, last] = [await sell(0, 'c-0'), await sell(1, 'c-44')]
  await expect.poll(() => numbers({ status: 'sold' }, 'goyette')).toEqual([last.number, first.number])
})
