import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { createRouterClient } from '@orpc/server'
import { expect, it, onTestFinished } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { createApp } from '../../../application/startup'
import { auditKeyspace } from '../../../checks/audit/audit-keyspace'
import { defaultCacheDir } from '../../../cluster/data-folder'
import { allUnder } from '../../../cluster/etcd/all-under'
import { saveSnapshot } from '../../../cluster/etcd/backup/snapshot-file'
import { connect } from '../../../cluster/etcd/connection'
import { obtainEtcd, startLocalCluster } from '../../../cluster/etcd/local'
import type { Connection } from '../../../cluster/etcd/model'
import { put } from '../../../cluster/etcd/txn'
import { defaultNamespace as namespace } from '../../../data/keyspace'
import { systemClock } from '../../../platform/clock'
import { quietLog as log } from '../../../tools/testing/log'
import { admin } from '../../../tools/testing/printing-till'
import type { Expected } from '../../../tools/testing/released/make-folder'
import { unpacked } from '../../../tools/testing/released/unpacked'
import { sellSeat } from '../../../tools/testing/restored-trade'
import { missingAt, untilRecovered } from '../../../tools/testing/restoring-venue'

async function withNodeIn<T>(dataDir: string, work: (keys: Connection) => Promise<T>): Promise<T> {
  const binary = await obtainEtcd({ cacheDir: defaultCacheDir(), log })
  const node = await startLocalCluster({ dataDir, nodes: 1, binary, log })
  const keys = connect({ endpoints: node.endpoints, namespace, seed: 'test', log })
  try {
    return await work(keys)
  } finally {
    keys.close()
    await node.stop()
  }
}

/** The folder has no backup, but its node's history still has the state from before the first sale. */
async function backUpBeforeSales(dataDir: string) {
  const kvs = await withNodeIn(dataDir, async keys => {
    const firstSale = Math.min(...(await allUnder(keys, 'order:')).map(kv => kv.createRevision))
    return allUnder(keys, '', { revision: firstSale - 1 })
  })
  const chosen = { folder: join(dataDir, 'before'), name: 'house.db' }
  await withNodeIn(chosen.folder, async keys => {
    for (const { key, value, leaseId } of kvs)
      if (leaseId === undefined) await keys.txn({ compare: [], success: [put(key, value)] })
    await saveSnapshot(keys, join(chosen.folder, chosen.name))
  })
  return chosen
}

it('recovers or lists each order from journals written by 0.10.0, and reuses no number', async () => {
  const dataDir = await unpacked('0.10.0.tgz')
  const { atMs, values }: Expected = JSON.parse(await readFile(join(dataDir, 'expected.json'), 'utf8'))
  const chosen = await backUpBeforeSales(dataDir)
  const agoMs = Date.now() - atMs
  const clock = { ...systemClock, now: () => Date.now() - agoMs }
  const app = createApp({ dataDir, nodes: 1, version: '99.0.0', clock, log })
  onTestFinished(app.close)
  await app.ready
  const page: TerminalClient = createRouterClient(app.router, { context: app.openPage() })
  await page.session.signIn({ username: admin.username, password: admin.password })

  // The counter made 13 orders and the web shop made 3. The other 4 were imported, and 0.10.0 does not journal imports.
  expect((await page.rescue.preview(chosen)).lacks[0]).toMatchObject({ kind: 'orders', count: 20, back: 16 })
  const restoreId = newId()
  await page.rescue.restore({ ...chosen, restoreId })
  await expect.poll(() => page.rescue.progress({ restoreId }), untilRecovered).toMatchObject({ is: 'done' })
  const open = async () => (await missingAt({ page })).sales.map(({ number }) => number)
  expect(await open()).not.toContain('T01-000009')
  const keys = connect({ endpoints: await app.endpoints, namespace, seed: 'test', log })
  onTestFinished(() => keys.close())
  // These orders need an event, gift card or format version that the backup lacks. The last order's card payment never
  // got a response.
  const listed = ['T02-000002', 'T01-000010', 'T01-000008', 'T01-000007', 'T01-000006']
  await expect.poll(open, untilRecovered).toEqual(listed)
  for (const [key, value] of Object.entries(values)) {
    const { number, status, lines, payments } = JSON.parse(value)
    if (key.startsWith('order:') && !number.startsWith('TCD') && !listed.includes(number))
      expect
        .soft(JSON.parse((await keys.get(key))?.value ?? '{}'))
        .toMatchObject({ number, status, lines, payments })
  }
  const { lastOrder } = JSON.parse(values['ledger:T01'] ?? '')
  expect((await sellSeat({ page }, 19)).number).toBe(`T01-${String(lastOrder + 1).padStart(6, '0')}`)
  expect(await auditKeyspace(keys)).toMatchObject({ violations: [] })
}, 180_000)
