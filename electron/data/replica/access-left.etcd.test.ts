import { expect, it } from 'vitest'
import { hallTicket, openHall } from '../../tools/testing/hall'
import { newSale } from '../../tools/testing/terminal'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import { eventRow } from './views'

const venue = venueForEachTest()

it('reports when only wheelchair places are left', async () => {
  const eventId = 'friday'
  const { areaId, ticketType } = hallTicket
  await openHall(venue.keys, {
    eventId,
    rows: 1,
    blocks: [3],
    change: ({ slot }) => (slot > 0 ? { kind: 'wheelchair' } : {}),
  })
  const till = await venue.start('T01')
  const seen = []
  for (const slot of [2, 0, 1]) {
    const wanted = [{ pick: 'slot' as const, eventId, areaId, slot, ticketType, priceType: 'adult' }]
    await till.selling.hold(till.seller, { ...newSale(), wanted })
    await till.caughtUp()
    const { left, isOnlyAccessLeft } = eventRow(till.replica.state.inventories.get(eventId)) ?? {}
    seen.push([left, isOnlyAccessLeft])
  }
  expect(seen).toEqual([
    [2, undefined],
    [1, true],
    [0, undefined],
  ])
})
