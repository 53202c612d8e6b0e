import { expect, it } from 'vitest'
import { availabilityIn, eventRow } from '../../data/replica'
import { sellAllButAccessSeats } from '../../tools/testing/access-seats'
import { bestOf } from '../../tools/testing/hall'
import { inDays, seatOf } from '../../tools/testing/performances'
import { openReportingVenue } from '../../tools/testing/reporting-venue'
import { newSale } from '../../tools/testing/terminal'
import { createProgramme } from './programme'

it('counts the same available seats everywhere, while the API’s `left` still includes access seats', async () => {
  await using venue = await openReportingVenue()
  const { till } = venue
  const eventId = 'gala'
  await sellAllButAccessSeats(till, eventId, inDays(1))
  await venue.caughtUp()
  const inventory = () => till.replica.state.inventories.get(eventId)
  const hold = (ticketType: string, count: number) =>
    till.selling.hold(till.seller, { ...newSale(), wanted: [{ ...bestOf(eventId, count), ticketType }] })

  expect(eventRow(inventory())).toMatchObject({ left: 4, access: 3 })
  expect(await venue.read('occupancy', { eventId })).toMatchObject([{ available: 4, access: 3, left: 7 }])
  expect(await venue.read('stock', { ticket: 'Front' })).toMatchObject([{ available: 0, access: 2, left: 2 }])
  expect(createProgramme({ ...till, freeToAll: () => [] }).event(eventId)).toMatchObject({
    left: 7,
    ticketTypes: [
      { left: 2, isSoldOut: false },
      { left: 5, isSoldOut: false },
    ],
  })

  await expect(hold('front', 1)).rejects.toMatchObject({ code: 'SOLD_OUT', data: { left: 0 } })
  await expect(hold('back', 5)).rejects.toMatchObject({ code: 'SOLD_OUT', data: { left: 4 } })
  await hold('back', 4)
  await till.selling.hold(till.seller, { ...newSale(), wanted: seatOf(eventId, 4) })
  await till.caughtUp()
  expect(eventRow(inventory())).toMatchObject({ left: 0, access: 2 })
  // Alerts ignore baskets, and a wheelchair space in a basket does not become an available seat.
  expect(availabilityIn(inventory(), { withBaskets: true })).toMatchObject({ left: 4, access: 3 })
})
