import { beforeEach, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { isRefusal } from '#shared/contract/refusals'
import type { PlaceSelection, Released } from '#shared/selling/contract'
import { systemClock } from '../../../platform/clock'
import { buyingAt, newCustomerAt } from '../../../tools/testing/buying'
import { newSale, seats, standing, type TestTerminal } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'
import { venueForEachTest } from '../../../tools/testing/venue-for-each-test'

const hourMs = 3_600_000
const venue = venueForEachTest({ floor: 6 })
/** The simulated time elapsed on every clock since the test began. */
let passedMs: number

beforeEach(() => {
  passedMs = 0
})

const start = (id: string) => venue.start(id, { clock: { ...systemClock, now: () => Date.now() + passedMs } })

async function reserve(till: TestTerminal, customerName: string, wanted: PlaceSelection[]) {
  const sale = newSale()
  const until = new Date(Date.now() + hourMs).toISOString()
  await till.selling.hold(till.seller, { ...sale, wanted })
  await till.selling.reserve(till.seller, { ...sale, until, customerName })
  return { orderId: sale.orderId, until, customerName }
}

/** Holds the places, and returns the reservations that were released for them. */
async function hold(till: TestTerminal, wanted: PlaceSelection[]) {
  const released: Released[] = []
  await till.caughtUp()
  const held = await till.selling
    .hold(till.seller, { ...newSale(), wanted }, basket => released.push(basket))
    .then(({ stored }) => stored.lines.length)
    .catch((error: unknown) => (isRefusal(error) ? error.code : Promise.reject(error)))
  return { held, released: released.map(({ name }) => name) }
}

const best = (count: number): PlaceSelection[] => {
  const { eventId, hall } = smallVenue
  return [{ pick: 'best', eventId, count, ticketType: hall.ticketType, priceType: 'adult' }]
}

it('keeps a reserved seat until the deadline, and after that until a cashier selects it', async () => {
  const north = await start('T01')
  const south = await start('T02')
  const { until } = await reserve(north, 'Brennan', seats(3, 4))
  expect(await hold(south, seats(3))).toEqual({ held: 'SEAT_TAKEN', released: [] })

  passedMs = 2 * hourMs
  // Other seats are available, so the reservation is kept.
  expect(await hold(south, best(2))).toEqual({ held: 2, released: [] })
  const released: Released[] = []
  await south.selling.hold(south.seller, { ...newSale(), wanted: seats(3) }, basket => released.push(basket))
  expect(released).toMatchObject([{ name: 'Brennan', until }])
})

it('does not use a customer’s id as the name of a reservation that it releases', async () => {
  const north = await start('T01')
  await buyingAt(north).reserve(3, { buyer: await newCustomerAt(north, { name: 'Zoë Quist' }) })
  passedMs = 25 * hourMs
  expect(await hold(north, seats(3))).toEqual({ held: 1, released: [undefined] })
})

it('can still be collected as long as its places have not been needed', async () => {
  const north = await start('T01')
  const { orderId } = await reserve(north, 'Brennan', seats(3))
  passedMs = 2 * hourMs
  await north.expiry.look()
  const payments = [{ method: 'cash' as const, amountMinor: 40_00, tenderedMinor: 40_00 }]
  const order = await north.selling.collect(north.seller, { orderId, operationId: newId(), payments })
  expect(order.status).toBe('sold')
  expect(await hold(north, seats(3))).toEqual({ held: 'SEAT_TAKEN', released: [] })
})

it('releases only as many as the request needs, earliest deadline first', async () => {
  const north = await start('T01')
  await reserve(north, 'Adeyemi', standing(2))
  await reserve(north, 'Brennan', standing(2))
  passedMs = 2 * hourMs
  expect(await hold(north, standing(2))).toEqual({ held: 2, released: [] })
  // Releasing every reservation would not be enough, so none is released.
  expect(await hold(north, standing(5))).toEqual({ held: 'SOLD_OUT', released: [] })
  expect(await hold(north, standing(1))).toEqual({ held: 1, released: ['Adeyemi'] })
  expect(await hold(north, standing(3))).toEqual({ held: 3, released: ['Brennan'] })
})

it('gives best available seats in a hall that is full except for overdue reservations', async () => {
  const north = await start('T01')
  await reserve(north, 'Brennan', seats(3, 4, 5))
  expect(await hold(north, best(17))).toMatchObject({ held: 17 })
  expect(await hold(north, best(2))).toEqual({ held: 'SOLD_OUT', released: [] })
  passedMs = 2 * hourMs
  expect(await hold(north, best(2))).toEqual({ held: 2, released: ['Brennan'] })
})

it('is released once when two tills need it concurrently', async () => {
  const [north, south] = [await start('T01'), await start('T02')]
  await reserve(north, 'Brennan', seats(3))
  passedMs = 2 * hourMs
  const both = await Promise.all([hold(north, seats(3)), hold(south, seats(3))])
  expect(both.map(({ held }) => held).sort()).toEqual([1, 'SEAT_TAKEN'])
})
