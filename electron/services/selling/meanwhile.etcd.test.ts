import { beforeEach, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { largestGroup } from '#shared/selling/group'
import type { TestCluster } from '../../tools/testing/cluster'
import { inHundreds, newSale, seats, type TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'

const { eventId } = smallVenue

const venue = venueForEachTest({ floor: largestGroup + 10 })
let north: TestTerminal
let south: TestTerminal
/** Runs after `north` has read a page of baskets and before it acts on them. */
let afterBaskets: () => Promise<unknown>

beforeEach(async () => {
  afterBaskets = async () => {}
  north = await venue.start('T01', { connection: disturbed })
  south = await venue.start('T02')
})

const disturbed: TestCluster['connection'] = (...wanted) => {
  const connection = venue.cluster.connection(...wanted)
  return {
    ...connection,
    async *pages(prefix, ...options) {
      for await (const page of connection.pages(prefix, ...options)) {
        if (prefix === 'basket:') await afterBaskets()
        yield page
      }
    },
  }
}

const basketCount = async () => (await venue.keys.range('basket:', 'basket;', { countOnly: true })).count

it('frees the baskets of a cancelled event, even if one is relocated each time it is about to be freed', async () => {
  let { basketId } = (await south.selling.hold(south.seller, { ...newSale(), wanted: seats(0) })).stored
  let moves = 0
  afterBaskets = async () => {
    if (++moves > 2) return
    const move = { basketId, newBasketId: newId(), customerName: 'Ada' }
    basketId = (await south.selling.baskets.putAside(south.seller, move)).stored.basketId
  }
  await north.caughtUp()
  await north.events.cancel({ username: 'mira' }, { eventId })
  await expect
    .poll(() => north.replica.state.inventories.get(eventId)?.event?.value.cancellation?.done)
    .toBe(true)
  expect(moves).toBeGreaterThan(2)
  expect(await basketCount()).toBe(0)
})

it('holds no more in one basket than can be sold in one transaction', async () => {
  const sale = newSale()
  for (const wanted of inHundreds(largestGroup)) await north.selling.hold(north.seller, { ...sale, wanted })
  await expect(north.selling.hold(north.seller, { ...sale, wanted: seats(0) })).rejects.toMatchObject({
    code: 'LIMIT_EXCEEDED',
    data: { limit: largestGroup },
  })
})
