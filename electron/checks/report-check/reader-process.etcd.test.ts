import { expect, it } from 'vitest'
import { put } from '../../cluster/etcd/txn'
import { quietLog } from '../../tools/testing/log'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import { startReader } from './reader-process'

const venue = venueForEachTest({ audited: false })

it('fails with the cluster’s reason if its revision was compacted, so that the check can start again', async () => {
  const { keys } = venue
  const { revision } = await keys.txn({ compare: [], success: [put('later', '')] })
  await keys.compact(revision)
  const { read, end } = startReader({ ...keys.access, revision: revision - 1 }, quietLog)
  await expect(read({ currency: 'EUR', eventIds: [] }).finally(end)).rejects.toMatchObject({
    name: 'ClusterFailure',
    reason: 'compacted',
  })
})
