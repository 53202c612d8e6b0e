import { expect, it } from 'vitest'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import { nextCustomer } from './customer'

const venue = venueForEachTest({ floor: 11 })

it('leaves ten standing places, even if the seats would allow a larger party', async () => {
  const { replica } = await venue.start('T01')
  // The first random number sets the party size, which is four here. Later ones choose the ticket type.
  const asked = [0, 0.99].map(choice => {
    const draws = [0.99]
    const random = () => draws.shift() ?? choice
    return nextCustomer(replica.state, { inView: [], nowMs: Date.now(), random })?.wanted
  })
  expect(asked).toContainEqual(expect.objectContaining({ pick: 'best', count: 4 }))
  expect(asked).toContainEqual(expect.objectContaining({ pick: 'any', count: 1 }))
})
