import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { forgetfulFromNow } from '../../tools/testing/forgetting'
import { closeShift, openShift } from '../../tools/testing/shifts'
import { startTerminal } from '../../tools/testing/terminal'
import { workerCluster } from '../../tools/testing/worker-cluster'

it('never reuses a number issued before a restart, and seals the last remaining Z report', async () => {
  const cluster = await workerCluster()
  const keys = cluster.connection(cluster.freshNamespace())
  const dataDir = await mkdtemp(join(tmpdir(), 'box-office-numbers-'))
  onTestFinished(() => rm(dataDir, { recursive: true, force: true }))
  const workOneShift = async () => {
    await using till = await startTerminal(cluster, { namespace: keys.namespace, dataDir })
    return await closeShift(till, await openShift(till, 1, 0), { EUR: 0 })
  }
  const kept = await workOneShift()
  const forget = await forgetfulFromNow(keys)
  await workOneShift()
  await forget()

  expect(await workOneShift()).toMatchObject({ z: 3, shift: { number: 3 }, previousHash: kept.hash })
  expect((await auditKeyspace(keys)).violations).toEqual([])
})
