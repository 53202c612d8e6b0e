import { Etcd3 } from 'etcd3'
import { describe, expect, it } from 'vitest'
import { startCluster, type TestCluster } from '../../../tools/testing/cluster'
import { quietLog } from '../../../tools/testing/log'
import { eventually, promisedMs } from '../../../tools/testing/patience'
import { demandSignIn, type SecuredNode, startSecuredNode } from '../../../tools/testing/secured-node'
import { makeAuthority, makeNodeCertificate } from '../certificates'
import { connect } from '../connection'
import type { Connection } from '../model'
import { type HealthWatch, watchHealth } from './index'
import { readMeasurements } from './measurements'

const nameOf = (endpoint: string) => endpoint

/** Resolves with the time taken to reach the given `quorum` state. */
const untilShown = (health: HealthWatch, quorum: HealthWatch['quorum']): Promise<number> =>
  new Promise(resolve => {
    const begun = performance.now()
    const look = () => {
      if (health.quorum !== quorum) return
      stop()
      resolve(performance.now() - begun)
    }
    const stop = health.onChange(look)
    look()
  })

const nodeAt = (cluster: TestCluster, endpoint: string | undefined) => {
  const node = cluster.nodes.find(each => each.endpoint === endpoint)
  if (!node) throw new Error(`There is no node at ${endpoint}`)
  return node
}

describe('the health of three nodes', () => {
  it('reports each node’s identity, role and disk speed', async () => {
    await using cluster = await startCluster({ nodes: 3 })
    const connection = cluster.connection()
    const health = watchHealth({ connection, nameOf })
    await eventually(() => expect(health.nodes.filter(node => node.pace)).toHaveLength(3))
    expect(health.nodes.map(({ name, computer }) => [name, computer])).toEqual(
      ['node-1', 'node-2', 'node-3'].map(name => [name, '127.0.0.1']),
    )
    expect(health.nodes.filter(({ status }) => status?.answers && status.leader)).toHaveLength(1)
    for (const { pace } of health.nodes) {
      expect(pace?.quotaBytes).toBe(4 * 1024 ** 3)
      expect(pace?.fsyncMs).toBeGreaterThan(0)
    }
    health.close()
  })

  it('reports a lost quorum within three seconds, first as an election, and its recovery within two', async () => {
    await using cluster = await startCluster({ nodes: 3 })
    const health = watchHealth({ connection: cluster.connection(), nameOf })
    await eventually(() => expect(health.nodes).toHaveLength(3))
    const shown: string[] = []
    health.onChange(() => shown.push(health.quorum))
    const frozen = cluster.nodes.slice(0, 2)
    for (const node of frozen) node.signal('SIGSTOP')
    expect(await untilShown(health, 'lost')).toBeLessThan(promisedMs(3_000))
    expect([...new Set(shown)].filter(quorum => quorum !== 'there')).toEqual(['electing', 'lost'])

    for (const node of frozen) node.signal('SIGCONT')
    const witness = cluster.connection()
    await eventually(() => witness.range('', '\0', { countOnly: true }))
    expect(await untilShown(health, 'there')).toBeLessThan(promisedMs(2_000))
    health.close()
  })

  it('identifies a dead node, and polls each node at most twice a second however many pages are open', async () => {
    await using cluster = await startCluster({ nodes: 3 })
    const connection = cluster.connection()
    const health = watchHealth({ connection, nameOf })
    await eventually(() => expect(health.nodes.filter(node => node.pace)).toHaveLength(3))
    const leader = health.nodes.find(({ status }) => status?.answers && status.leader)
    const others = connection.endpoints.filter(endpoint => endpoint !== leader?.endpoint)
    const before = await Promise.all(others.map(endpoint => questions(connection, endpoint)))
    const begun = performance.now()

    const stops = Array.from({ length: 8 }, () => health.lookClosely())
    nodeAt(cluster, leader?.endpoint).signal('SIGSTOP')
    const state = () => health.nodes.find(({ name }) => name === leader?.name)?.status
    await eventually(() => expect(state()?.answers).toBe(false))
    await eventually(() => expect(health.quorum).toBe('there'))
    nodeAt(cluster, leader?.endpoint).signal('SIGCONT')
    await eventually(() => expect(state()?.answers).toBe(true))

    const after = await Promise.all(others.map(endpoint => questions(connection, endpoint)))
    const seconds = (performance.now() - begun) / 1_000
    for (const [index, count] of after.entries())
      expect((count - (before[index] ?? 0)) / seconds).toBeLessThanOrEqual(2)
    for (const stop of stops) stop()
    health.close()
  })
})

it('distinguishes an expired certificate from an unreachable node', async () => {
  const authority = await makeAuthority('Orpheum', { until: new Date(Date.now() + 86_400_000) })
  const certificate = await makeNodeCertificate(authority, ['127.0.0.1'], {
    until: new Date(Date.now() - 1_000),
  })
  await using node = await startSecuredNode({ certificate })
  const credentials = { authority: authority.certificate }
  const connection = connect({
    endpoints: [node.endpoint],
    namespace: 'orpheum/',
    credentials,
    seed: 'T01',
    log: quietLog,
  })
  const health = watchHealth({ connection, nameOf })
  await eventually(() => expect(health.nodes[0]?.findings).toEqual([{ is: 'certificate' }]))
  health.close()
  connection.close()
})

describe('the health of a node with users, as seen by a user who may only sell', () => {
  const watchAsTill = async ({ endpoint }: SecuredNode) => {
    const users = await demandSignIn({ endpoint }, { till: 'secret' })
    const credentials = { username: 'till', password: 'secret' }
    const connection = connect({
      endpoints: [endpoint],
      namespace: 'orpheum/',
      credentials,
      seed: 'T01',
      log: quietLog,
    })
    const health = watchHealth({ connection, nameOf })
    return {
      node: () => health.nodes[0],
      async [Symbol.asyncDispose]() {
        health.close()
        connection.close()
        await users[Symbol.asyncDispose]()
      },
    }
  }

  it('comes from the node’s metrics and alarms', async () => {
    await using node = await startSecuredNode()
    const root = new Etcd3({ hosts: node.endpoint })
    await root.maintenance.alarm({ action: 'Activate', alarm: 'Nospace' })
    root.close()
    await using till = await watchAsTill(node)
    await eventually(() => expect(till.node()?.pace).toBeDefined())
    expect(till.node()?.status).toMatchObject({
      answers: true,
      mayMaintain: false,
      leader: true,
      learner: false,
      alarms: ['NOSPACE'],
      version: expect.stringMatching(/^3\.\d/),
      dbSizeBytes: expect.any(Number),
    })
  })

  it('is unknown if the node does not expose its metrics', async () => {
    await using node = await startSecuredNode({ hidesMeasurements: true })
    await using till = await watchAsTill(node)
    await eventually(() => expect(till.node()?.status).toMatchObject({ answers: true, alarms: [] }))
    expect(till.node()?.status).not.toHaveProperty('leader')
    expect(till.node()?.pace).toBeUndefined()
  })
})

/** The number of status requests that a node has received, according to its metrics. */
async function questions(connection: Connection, endpoint: string): Promise<number> {
  const text = await connection.care.metrics(endpoint)
  expect(readMeasurements(text).startedAt).toBeGreaterThan(0)
  return Number(/^grpc_server_started_total\{grpc_method="Status".*\} (\S+)$/m.exec(text)?.[1])
}
