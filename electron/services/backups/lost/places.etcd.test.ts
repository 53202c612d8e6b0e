import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { put } from '../../../cluster/etcd/txn'
import { formatVersions, keyspace } from '../../../data/keyspace'
import { forgetfulFromNow } from '../../../tools/testing/forgetting'
import { refusedWith } from '../../../tools/testing/refused'
import { cash, startTerminal, type TestTerminal } from '../../../tools/testing/terminal'
import { openSmallVenue, smallVenue } from '../../../tools/testing/venue'
import { workerCluster } from '../../../tools/testing/worker-cluster'
import { planned } from './plan'
import type { LostRecord } from './records'

function sellStanding(till: TestTerminal, count: number) {
  const { eventId, floor } = smallVenue
  return till.selling.sellAtOnce(till.seller, {
    orderId: newId(),
    wanted: [{ pick: 'any', eventId, ticketType: floor.ticketType, priceType: 'adult', count }],
    expectedMinor: count * floor.adultMinor,
    payments: cash(count * floor.adultMinor),
  })
}

it('says by how many places a lost sale would oversell an unreserved area', async () => {
  const cluster = await workerCluster()
  const namespace = cluster.freshNamespace()
  const keys = cluster.connection(namespace)
  await openSmallVenue(keys, 5)
  const { level } = keyspace.config
  await keys.txn({
    compare: [],
    success: [put(level.key(), level.encode({ level: formatVersions.changes }))],
  })
  await using till = await startTerminal(cluster, { namespace })
  const forget = await forgetfulFromNow(keys)
  const { order } = await sellStanding(till, 3)
  await forget()
  await till.caughtUp()
  await sellStanding(till, 4)
  await till.caughtUp()

  const loss = { records: [], last: {} as LostRecord, kv: undefined, before: undefined, after: order }
  expect(await refusedWith('NOT_BROUGHT_BACK', planned(till, loss))).toMatchObject({
    why: 'taken',
    places: [],
    oversold: [{ area: 'Floor', by: 2 }],
  })
})
