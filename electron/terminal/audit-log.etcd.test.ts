import { afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { ClusterFailure, type Connection } from '../cluster/etcd/model'
import { absent, get, put } from '../cluster/etcd/txn'
import { keyspace } from '../data/keyspace'
import { systemClock } from '../platform/clock'
import type { TestCluster } from '../tools/testing/cluster'
import { type FaultProxy, startFaultProxy } from '../tools/testing/fault-proxy'
import { workerCluster } from '../tools/testing/worker-cluster'
import { type AuditLog, createAuditLog } from './audit-log'

const terminalId = 'T01'

let cluster: TestCluster
let proxy: FaultProxy
let keys: Connection
/** Behind the proxy. */
let connection: Connection
let auditLog: AuditLog
/** How many transactions the audit log has sent. */
let sent: number

beforeAll(async () => {
  cluster = await workerCluster()
})

beforeEach(async () => {
  const namespace = cluster.freshNamespace()
  keys = cluster.connection(namespace)
  proxy = await startFaultProxy(cluster.endpoints[0] ?? '')
  const behind = cluster.connection(namespace, { endpoints: [proxy.address] })
  sent = 0
  connection = {
    ...behind,
    txn(...asked) {
      sent++
      return behind.txn(...asked)
    },
  }
  auditLog = createAuditLog({ connection, terminalId, clock: systemClock })
})

afterEach(() => proxy.close())

const step = (key: string) => ({
  compare: [absent(key)],
  success: [put(key, 'x')],
  entry: { actor: 'ines', action: 'till-given-up' as const, subject: key, detail: {} },
})

const trail = async () => {
  const found = []
  for await (const { kvs } of keys.pages(keyspace.audit.prefix(terminalId)))
    found.push(...kvs.map(kv => keyspace.audit.read(kv).subject))
  return found
}

describe('an administrative step', () => {
  it('is applied once per id, whoever requests it, and a repeat is reported as such', async () => {
    const named = { ...step('named'), compare: [], operationId: 'step-1' }
    expect(await auditLog.wasAdministered('step-1')).toBe(false)
    expect(await auditLog.administer(named)).not.toHaveProperty('repeated')
    expect(await auditLog.administer(named)).toMatchObject({ succeeded: true, repeated: true })
    const other = createAuditLog({ connection: keys, terminalId: 'T02', clock: systemClock })
    expect(await other.administer(named)).toMatchObject({ succeeded: true, repeated: true })
    expect(await other.wasAdministered('step-1')).toBe(true)
    expect(await trail()).toEqual(['named'])
  })

  it('with an id returns the values read on failure, like one without', async () => {
    await keys.txn({ compare: [], success: [put('there', 'x')] })
    const refused = { ...step('there'), operationId: 'step-2', failure: [get('there')] }
    const { succeeded, results } = await auditLog.administer(refused)
    expect([succeeded, results]).toMatchObject([false, [{ op: 'get', kvs: [{ key: 'there' }] }]])
    expect(await auditLog.wasAdministered('step-2')).toBe(false)
  })

  it('is applied once even if all its responses are lost for a while', async () => {
    await auditLog.administer(step('first'))
    proxy.dropNextAnswer()
    const done = auditLog.administer(step('a'))
    // The first copy advanced the sequences but its response was lost, so the later copies are refused.
    await expect.poll(trail).toEqual(['first', 'a'])
    await expect.poll(() => sent).toBeGreaterThan(2)
    await proxy.resume()
    expect(await done).toMatchObject({ succeeded: true })
    expect(await trail()).toEqual(['first', 'a'])
    expect(await auditLog.administer(step('b'))).toMatchObject({ succeeded: true })
    expect(await trail()).toEqual(['first', 'a', 'b'])
  })

  it('is refused only when no earlier copy can still be applied', async () => {
    await auditLog.administer(step('first'))
    await keys.txn({ compare: [], success: [put('a', 'mine')] })
    proxy.stall('requests')
    const refused = auditLog.administer(step('a'))
    // Two copies are in flight.
    await expect.poll(() => sent).toBeGreaterThan(2)
    const before = await keys.get(auditLog.key)
    await proxy.resume()
    expect(await refused).toMatchObject({ succeeded: false })
    const after = await keys.get(auditLog.key)
    expect(after?.modRevision).toBeGreaterThan(before?.modRevision ?? 0)
    expect(after?.value).toBe(before?.value)
    expect(await auditLog.administer(step('b'))).toMatchObject({ succeeded: true })
    expect(await trail()).toEqual(['first', 'b'])
  })

  it('is refused even if the fence after its copies got no response', async () => {
    await keys.txn({ compare: [], success: [put('a', 'mine')] })
    // Lose the responses to two copies. The third is refused; then the fence rewrites the sequences, and its response is
    // lost too.
    const unheard = [1, 2, 4]
    const deaf: Connection = {
      ...keys,
      async txn(...asked) {
        const result = await keys.txn(...asked)
        if (unheard.includes(++sent)) throw new ClusterFailure('outcome-unknown', 'the answer was lost')
        return result
      },
    }
    const refused = await createAuditLog({ connection: deaf, terminalId, clock: systemClock }).administer(
      step('a'),
    )
    expect(refused).toMatchObject({ succeeded: false })
    expect(sent).toBe(6)
    expect(await trail()).toEqual([])
  })
})
