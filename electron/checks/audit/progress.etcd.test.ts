import { expect, it } from 'vitest'
import { limits } from '../../cluster/etcd/connection/limits'
import { put } from '../../cluster/etcd/txn'
import { workerCluster } from '../../tools/testing/worker-cluster'
import { auditKeyspace } from './audit-keyspace'

it('reports the total number of keys from the first page onwards', async () => {
  const cluster = await workerCluster()
  const keys = cluster.connection(cluster.freshNamespace())
  const all = limits.pageSize + 100
  for (let from = 0; from < all; from += 100)
    await keys.txn({ compare: [], success: Array.from({ length: 100 }, (_, n) => put(`x:${from + n}`, '')) })
  const told: number[][] = []
  await auditKeyspace(keys, { onProgress: (...share) => told.push(share) })
  expect([told.at(0), told.at(-1)]).toEqual([
    [limits.pageSize, all],
    [all, all],
  ])
})
