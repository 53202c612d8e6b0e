import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { newId } from '#shared/base/ids'
import { keptIn } from '../../cluster/data-folder'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { openShift } from '../../tools/testing/shifts'
import { startTerminal } from '../../tools/testing/terminal'
import { workerCluster } from '../../tools/testing/worker-cluster'

it('closes a shift with its provisional count once the last numbers are entered from paper', async () => {
  const cluster = await workerCluster()
  const keys = cluster.connection(cluster.freshNamespace())
  const dataDir = await mkdtemp(join(tmpdir(), 'box-office-paper-'))
  onTestFinished(() => rm(dataDir, { recursive: true, force: true }))
  const start = () => startTerminal(cluster, { namespace: keys.namespace, dataDir })
  const before = await start()
  const shift = await openShift(before, 1, 0)
  await before[Symbol.asyncDispose]()
  const at = new Date().toISOString()
  const count = { operationId: newId(), shift, counted: { cash: { EUR: 0 } }, at, by: 'ana' }
  await keptIn(dataDir).provisionalCounts.write([count])
  const { terminal } = keyspace
  const absent = { terminalId: 'T02', name: 'T02', enrolledAt: at, folder: '', comparedWith: '' }
  await keys.txn({ compare: [], success: [put(terminal.key('T02'), terminal.encode(absent))] })

  await using till = await start()
  const { drawers } = till
  const ana = { username: 'ana', role: 'manager' as const }
  await expect.poll(() => drawers.state.state().drawers[0]?.shift?.counts).toHaveLength(1)
  await expect(drawers.close(ana, { operationId: newId(), shift })).rejects.toMatchObject({
    code: 'PAPER_NUMBERS_NEEDED',
  })
  await drawers.goOnAfter(ana, { operationId: newId(), numbers: { lastZ: 1, lastShift: 2 } })
  await expect.poll(() => drawers.state.state().provisional).toEqual([])
  expect(await drawers.closing({ shift })).toMatchObject({ z: 2 })
})
