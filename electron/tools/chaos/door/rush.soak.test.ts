import { expect, it } from 'vitest'
import type { Connection } from '../../../cluster/etcd/model'
import { startCluster } from '../../testing/cluster'
import { rush } from './rush'

type Sending = (connection: Connection) => Connection['txn']

async function wrongWith(sending: Sending): Promise<number> {
  await using cluster = await startCluster({ nodes: 3 })
  const wrap = (connection: Connection) => Object.create(connection, { txn: { value: sending(connection) } })
  const { wrong } = await rush(cluster, { tickets: 600, doors: 4, wrap })
  return Object.values(wrong).reduce((sum, count) => sum + count)
}

it('records every accepted scan once, and lists every double admission, while nodes and links fail', async () => {
  expect(await wrongWith(connection => connection.txn)).toBe(0)
})

it('catches a door that writes an entry without comparing it', async () => {
  expect(await wrongWith(connection => txn => connection.txn({ ...txn, compare: [] }))).toBeGreaterThan(0)
})

it('catches a door that treats a refused write as successful', async () => {
  expect(
    await wrongWith(connection => async txn => ({ ...(await connection.txn(txn)), succeeded: true })),
  ).toBeGreaterThan(0)
})
