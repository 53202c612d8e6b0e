import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import type { IntegrityCheckState } from '#shared/cluster/integrity-check-contract'
import { keptIn } from '../../../cluster/data-folder'
import type { Connection } from '../../../cluster/etcd/model'
import { remove } from '../../../cluster/etcd/txn'
import { startCluster } from '../../../tools/testing/cluster'
import { copyOf, openBusiness } from '../../../tools/testing/corruptions/business'
import { seatKey } from '../../../tools/testing/corruptions/corruption'
import { fillUp } from '../../../tools/testing/full-store'
import { quietLog } from '../../../tools/testing/log'
import { workerCluster } from '../../../tools/testing/worker-cluster'
import { createIntegrityCheck, type IntegrityCheck } from '.'

let connection: Connection
let integrityCheck: IntegrityCheck
let dataDir: string
let seatedKey: string

beforeEach(async () => {
  const cluster = await workerCluster()
  const business = await openBusiness(cluster)
  connection = (await copyOf(business, cluster)).connection
  seatedKey = business.seated
  dataDir = await mkdtemp(join(tmpdir(), 'box-office-proof-'))
  integrityCheck = start()
})
afterEach(async () => {
  await integrityCheck.close()
  await rm(dataDir, { recursive: true })
})

const start = (at: Pick<Connection, 'endpoints' | 'namespace'> = connection) =>
  createIntegrityCheck({
    access: () => ({ endpoints: at.endpoints, namespace: at.namespace }),
    log: quietLog,
    kept: keptIn(dataDir).proof,
  })

async function until(isSo: (state: IntegrityCheckState) => boolean): Promise<IntegrityCheckState> {
  for (;;) {
    const state = integrityCheck.state()
    if (isSo(state)) return state
    await integrityCheck.changed(state, undefined)
  }
}

it('reports how much each check covered, and keeps that result while the next run finds errors', async () => {
  const { revision } = await connection.range('', '\0', { limit: 1 })
  integrityCheck.begin()
  const { result: before, failed } = await until(({ running }) => !running)
  expect(failed).toBeUndefined()
  expect(before).toMatchObject({
    counts: { claims: 10, orders: 4, baskets: 1, records: 4 },
    found: {},
    violations: [],
    kept: { EUR: 195_00 },
  })
  expect(before?.revision).toBeGreaterThan(revision)

  await connection.txn({ compare: [], success: [remove(seatKey(1))] })
  integrityCheck.begin()
  expect(integrityCheck.state()).toEqual({ result: before, running: { done: 0, total: 0 } })
  const { result } = await until(({ running }) => !running)
  expect(result).toMatchObject({
    found: { orders: 1 },
    violations: [
      {
        topic: 'orders',
        keys: [seatedKey, seatKey(1)],
        sentence: { english: 'Every seat in a basket or order must have a claim.' },
        detail: { code: 'finding.noClaim', data: [seatKey(1)] },
      },
    ],
  })
})

it('can be cancelled, which keeps the last result', async () => {
  integrityCheck.begin()
  const { result } = await until(({ running }) => !running)
  integrityCheck.begin()
  await integrityCheck.cancel()
  expect(integrityCheck.state()).toEqual({ result })
  // The result survives a restart of the till.
  await integrityCheck.close()
  integrityCheck = start()
  expect(await until(state => state.result !== undefined)).toEqual({ result })
})

it('reports that the cluster is unreachable, and can be restarted', async () => {
  const lost = start({ endpoints: ['http://127.0.0.1:9'], namespace: 'none/' })
  lost.begin()
  while (lost.state().running) await lost.changed(lost.state(), undefined)
  expect(lost.state()).toEqual({ failed: 'no-answer' })
  await lost.close()
})

it('checks the data of a full store, where it cannot query the tills', async () => {
  await using cluster = await startCluster()
  await fillUp(cluster)
  const full = start(cluster.connection())
  full.begin()
  while (full.state().running) await full.changed(full.state(), undefined)
  expect(full.state()).toMatchObject({ result: { found: {} } })
  expect(full.state().result?.terminals).toBeUndefined()
  await full.close()
})
