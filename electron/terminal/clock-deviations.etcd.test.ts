import { expect, it } from 'vitest'
import { watchHealth } from '../cluster/etcd/health'
import { put, remove } from '../cluster/etcd/txn'
import { keyspace } from '../data/keyspace'
import { systemClock } from '../platform/clock'
import { startTerminal } from '../tools/testing/terminal'
import { workerCluster } from '../tools/testing/worker-cluster'
import { createStatusBoard } from './status'

it('reports a terminal whose clock is an hour off for as long as it is present', async () => {
  const cluster = await workerCluster()
  const namespace = cluster.freshNamespace()
  await using north = await startTerminal(cluster, { id: 'T01', namespace })
  const { connection, replica } = north
  const status = createStatusBoard(systemClock)
  const health = watchHealth({ connection, nameOf: endpoint => endpoint })
  status.attach({ health, replica, terminalId: 'T01' })
  const key = keyspace.presence.key('T02')
  const clock = new Date(Date.now() + 3_600_000).toISOString()
  const presence = keyspace.presence.encode({ terminalId: 'T02', folder: 'x', clock, beat: 1 })
  await connection.txn({ compare: [], success: [put(key, presence)] })
  await north.caughtUp()
  expect(status.current.clockDeviations).toEqual([{ terminalId: 'T02', aheadMs: 3_600_000, isSure: false }])
  await connection.txn({ compare: [], success: [remove(key)] })
  await north.caughtUp()
  expect(status.current.clockDeviations).toEqual([])
  status.close()
  health.close()
})
