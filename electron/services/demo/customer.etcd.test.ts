import { expect, it } from 'vitest'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import { nextCustomer } from './customer'

const venue = venueForEachTest({ floor: 11 })

it('leaves ten standing places, also where the seats would allow a larger party', async () => {
  const { replica } = await venue.start('T01')
  // The first draw is the party's size, which is four here. The later draws choose the ticket type.
  const asked = [0, 0.99].map(choice => {
    const draws = [0.99]
    const random = () => draws.shift() ?? choice
    return nextCustomer(replica.state, { inView: [], nowMs: Date.now(), random })?.wanted
  })
  expect(asked).toContainEqual(expect.objectContaining({ pick: 'best', count: 4 }))
  expect(asked).toContainEqual(expect.objectContaining({ pick: 'any', count: 1 }))
})
