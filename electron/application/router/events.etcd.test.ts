import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { keyspace } from '../../data/keyspace'
import { systemClock } from '../../platform/clock'
import { startApp } from '../../tools/testing/app'
import { sellSeats } from '../../tools/testing/printing-till'
import { told } from '../../tools/testing/told'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'

const venue = venueForEachTest()

it('lists past events by the till’s clock, and marks their orders accordingly', async () => {
  let passedMs = 0
  const clock = { ...systemClock, now: () => Date.now() + passedMs }
  await using terminal = await startApp(venue.cluster, { namespace: venue.namespace, clock })
  const page = terminal.page()
  await page.session.setUp({ operationId: newId(), name: 'Ines', username: 'ines', password: 'lighthouse-7' })
  const over = async () => (await page.events.list({ which: 'over', offset: 0, limit: 10 })).events.length
  const { orderId } = (await sellSeats(page, 0)).order
  const orderView = () => told(page.orders.view({ orderId }))
  expect(await over()).toBe(0)
  expect(await orderView()).not.toMatchObject({ value: { over: expect.anything() } })
  passedMs = 30 * 86_400_000
  expect(await over()).toBe(1)
  expect(await orderView()).toMatchObject({ value: { over: [{ eventId: smallVenue.eventId }] } })

  const [{ name = '' } = {}] = (await page.events.list({ which: 'over' })).events
  const foundBy = async (text: string) => (await page.events.list({ which: 'over', text })).events.length
  expect([await foundBy(name.toUpperCase()), await foundBy('Moby-Dick')]).toEqual([1, 0])
})

it('keeps a cancelled event for its customers, and finds their seats long afterwards', async () => {
  let passedMs = 0
  const clock = { ...systemClock, now: () => Date.now() + passedMs }
  await using terminal = await startApp(venue.cluster, { namespace: venue.namespace, clock })
  const page = terminal.page()
  const admin = { username: 'ines', password: 'lighthouse-7' }
  await page.session.setUp({ ...admin, operationId: newId(), name: 'Ines' })
  const { eventId } = smallVenue
  const { orderId } = (await sellSeats(page, 0)).order
  await page.events.cancel({ eventId })
  await expect.poll(() => venue.claims()).toEqual([])
  await expect(page.events.remove({ eventId })).rejects.toMatchObject({ code: 'EVENT_STAYS' })

  passedMs = 400 * 86_400_000
  await page.session.signIn(admin)
  expect((await page.orders.find({ of: { by: 'text', text: 'A 1' } })).rows).toMatchObject([{ orderId }])
})

it('keeps a fully refunded event for the accounts', { timeout: 60_000 }, async () => {
  await using terminal = await startApp(venue.cluster, { namespace: venue.namespace })
  const page = terminal.page()
  await page.session.setUp({ operationId: newId(), name: 'Ines', username: 'ines', password: 'lighthouse-7' })
  const { eventId, hall } = smallVenue
  const { orderId } = (await sellSeats(page, 0)).order
  const places = [{ eventId, areaId: hall.areaId, slot: 0 }]
  await page.orders.refund({ orderId, operationId: newId(), places, amountMinor: 5_00, reason: 'Ill' })
  expect(await venue.claims()).toEqual([])
  await expect(page.events.remove({ eventId })).rejects.toMatchObject({
    code: 'EVENT_STAYS',
    data: { hadSales: true },
  })
})

it('removes an event on sale that has never sold a ticket', { timeout: 60_000 }, async () => {
  await using terminal = await startApp(venue.cluster, { namespace: venue.namespace })
  const page = terminal.page()
  await page.session.setUp({ operationId: newId(), name: 'Ines', username: 'ines', password: 'lighthouse-7' })
  await page.events.remove({ eventId: smallVenue.eventId })
  expect(await venue.keys.get(keyspace.event.key(smallVenue.eventId))).toBeUndefined()
})
