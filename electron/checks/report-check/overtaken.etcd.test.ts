import { expect, it, vi } from 'vitest'
import { put } from '../../cluster/etcd/txn'
import { quietLog } from '../../tools/testing/log'
import { cash, newSale, seats } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import { checkFigures } from '.'

const venue = venueForEachTest({ audited: false })

it('restarts if space is reclaimed while it is reading, and reports this', async () => {
  const { selling, seller } = await venue.start('T01')
  const sale = newSale()
  await selling.hold(seller, { ...sale, wanted: seats(0) })
  await selling.commit(seller, { ...sale, payments: cash(smallVenue.hall.adultMinor) })
  const { keys } = venue
  const makeRoom = vi.fn(async () => {
    await keys.compact((await keys.txn({ compare: [], success: [put('later', '')] })).revision)
  })
  let readings = 0
  const overtaken = Object.create(keys)
  overtaken.pages = async function* (...asked: Parameters<typeof keys.pages>) {
    // The reporting database reads the orders first, and the report check reads them second.
    if (asked[0] === 'order:' && ++readings === 2) await makeRoom()
    yield* keys.pages(...asked)
  }
  const onAgain = vi.fn()
  expect(await checkFigures(overtaken, quietLog, { onAgain })).toMatchObject({
    orders: 1,
    differences: [],
  })
  expect(makeRoom).toHaveBeenCalledOnce()
  expect(onAgain).toHaveBeenCalledOnce()
})
