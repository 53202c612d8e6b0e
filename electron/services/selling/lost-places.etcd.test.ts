import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { allUnder } from '../../cluster/etcd/all-under'
import { claimKey } from '../../data/keyspace'
import { cash, held, startTerminal } from '../../tools/testing/terminal'
import { openSmallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'
import { listLost, lostOrder } from './index'

async function tillOfNewVenue() {
  const cluster = await workerCluster()
  const namespace = cluster.freshNamespace()
  await openSmallVenue(cluster.connection(namespace))
  return startTerminal(cluster, { namespace })
}

it('keeps blocking the places that a later state of a lost sale still has, and frees the others', async () => {
  await using before = await tillOfNewVenue()
  const { basketId, orderId } = await held(before, 0, 1)
  const { order } = await before.selling.commit(before.seller, { basketId, orderId, payments: cash(80_00) })
  const later = { ...order, lines: order.lines.slice(1), operations: [...order.operations, newId()] }

  await using restored = await tillOfNewVenue()
  await listLost(restored, lostOrder(order))
  await listLost(restored, lostOrder(later))
  const kept = await allUnder(restored.connection, 'claim:')
  expect(kept.map(({ key }) => key)).toEqual(later.lines.map(claimKey))
})
