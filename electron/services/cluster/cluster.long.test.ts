import { spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Etcd3 } from 'etcd3'
import { describe, expect, it, vi } from 'vitest'
import type { ClusterTask } from '#shared/cluster/contract'
import { watchHealth } from '../../cluster/health'
import { readMeasurements } from '../../cluster/health/measurements'
import { obtainEtcd } from '../../cluster/local'
import { nodeLogPath } from '../../cluster/local/node-log'
import { put } from '../../cluster/txn'
import { defaultCacheDir } from '../../data-folder'
import { keyspace } from '../../keyspace'
import { createBook } from '../../terminal/book'
import { systemClock } from '../../terminal/clock'
import { createConfirmations } from '../../terminal/confirmations'
import { startCluster, type TestCluster } from '../../testing/cluster'
import { keptInMemory } from '../../testing/kept'
import { quietLog } from '../../testing/log'
import { eventually, promisedMs } from '../../testing/patience'
import { longestPause } from './longest-pause'
import { saysFull } from './room'
import { createClusterPanel } from './service'
import type { WorkOptions } from './work'

const by = { username: 'ines' }

function openPanel(
  cluster: TestCluster,
  terminalId = 'T01',
  namespace?: string,
  more: Partial<WorkOptions> = {},
) {
  const connection = cluster.connection(namespace, { seed: terminalId })
  const nameOf = (endpoint: string) =>
    cluster.nodes.find(node => node.endpoint === endpoint)?.name ?? endpoint
  const health = watchHealth({ connection, nameOf })
  health.lookClosely()
  const panel = createClusterPanel({
    connection,
    health,
    home: { nodes: cluster.local, runBy: 'this-till' },
    terminalId,
    clock: systemClock,
    log: quietLog,
    book: createBook({ connection, terminalId, clock: systemClock }),
    confirmations: createConfirmations(systemClock),
    openBaskets: () => 0,
    closedTill: () => undefined,
    backups: () => ({}),
    dataDir: tmpdir(),
    ownDir: tmpdir(),
    drillMs: 2_000,
    fillings: keptInMemory(),
    diary: keptInMemory(),
    ...more,
  })
  return {
    connection,
    health,
    panel,
    async run(task: ClusterTask) {
      await panel.begin(by, task)
      await vi.waitFor(() => expect(panel.state().task?.phase).not.toBe('running'), 60_000)
      return panel.state().task
    },
    [Symbol.dispose]() {
      void panel.close()
      health.close()
    },
  }
}

const untilKnown = ({ panel }: ReturnType<typeof openPanel>, nodes: number) =>
  eventually(() => expect(panel.state().nodes.filter(({ answers }) => answers)).toHaveLength(nodes))

describe('tasks with the cluster', () => {
  it('drills: a leader fails, selling pauses for as long as it says, and the node comes back', {
    timeout: 60_000,
  }, async () => {
    await using cluster = await startCluster({ nodes: 3 })
    using open = openPanel(cluster)
    await untilKnown(open, 3)
    const leader = open.panel.state().nodes.find(({ role }) => role === 'leader')?.name ?? ''
    await expect(open.panel.begin(by, { task: 'drill', node: 'node-9' })).rejects.toThrow('NOT_FOUND')

    await open.panel.begin(by, { task: 'drill', node: leader })
    await expect(open.panel.begin(by, { task: 'compact' })).rejects.toThrow('CLUSTER_BUSY')
    await vi.waitFor(() => expect(open.panel.state().task?.phase).toBe('done'), 40_000)
    const { pauseMs = 0 } = open.panel.state().task ?? {}
    expect(pauseMs).toBeGreaterThan(50)
    expect(pauseMs).toBeLessThan(promisedMs(5_000))
    expect(open.panel.state().events.map(({ is, node }) => [is, node])).toEqual(
      expect.arrayContaining([
        ['node-silent', leader],
        ['node-back', leader],
      ]),
    )

    await trail.has(open, 'cluster-drill', { node: leader, outcome: 'done', pauseMs })
  })

  it('lets one admin at a time at it in the whole house, and tells the other who it is', async () => {
    await using cluster = await startCluster({ nodes: 1 })
    using open = openPanel(cluster)
    using other = openPanel(cluster, 'T02', open.connection.namespace)
    const waits = { task: 'add-member', peerUrl: 'http://127.0.0.8:2380' } as const
    const busy = {
      code: 'CLUSTER_BUSY',
      data: { other: { username: 'ines', terminalId: 'T01', task: 'add-member' } },
    }
    await open.panel.begin(by, waits)
    await expect(other.panel.begin({ username: 'omar' }, { task: 'compact' })).rejects.toMatchObject(busy)
    open.panel.callOff()
    await eventually(() => expect(open.panel.state().task?.phase).toBe('failed'))
    expect(await other.run({ task: 'compact' })).toMatchObject({ phase: 'done' })

    // A till that dies takes its lease with it.
    await open.panel.begin(by, waits)
    const { leaseId = '' } = (await other.connection.get(keyspace.task.key('cluster'))) ?? {}
    expect(await other.connection.leases.timeToLive(leaseId)).toBeLessThanOrEqual(15)
    await other.connection.leases.revoke(leaseId)
    expect(await other.run({ task: 'compact' })).toMatchObject({ phase: 'done' })
    open.panel.callOff()
  })

  it('refuses what would stop selling', { timeout: 60_000 }, async () => {
    await using cluster = await startCluster({ nodes: 3 })
    using open = openPanel(cluster)
    await untilKnown(open, 3)
    expect(await open.run({ task: 'stop', node: 'node-3' })).toMatchObject({ phase: 'done' })
    await untilKnown(open, 2)
    for (const task of ['drill', 'stop', 'replace'] as const)
      await expect(open.panel.begin(by, { task, node: 'node-2' })).rejects.toThrow('QUORUM_AT_RISK')
    expect(await open.run({ task: 'start', node: 'node-3' })).toMatchObject({ phase: 'done' })
  })

  it('ends a drill when another node fails, and lets a dead one leave before the others', {
    timeout: 90_000,
  }, async () => {
    await using cluster = await startCluster({ nodes: 3 })
    using open = openPanel(cluster, 'T01', undefined, { drillMs: 60_000 })
    await untilKnown(open, 3)
    await open.panel.begin(by, { task: 'drill', node: 'node-3' })
    await untilKnown(open, 2)
    cluster.nodes[1]?.signal('SIGSTOP')
    await vi.waitFor(() => expect(open.panel.state().task?.phase).toBe('done'), 40_000)
    cluster.nodes[1]?.signal('SIGCONT')
    await untilKnown(open, 3)

    expect(await open.run({ task: 'stop', node: 'node-1' })).toMatchObject({ phase: 'done' })
    await untilKnown(open, 2)
    expect(await open.run({ task: 'resize', nodes: 1 })).toMatchObject({ phase: 'done' })
    expect((await open.connection.care.members()).map(({ name }) => name)).toEqual(['node-2'])
  })

  it('defragments one node after another and the leader last, and only when all of them answer', {
    timeout: 60_000,
  }, async () => {
    let dataDir = ''
    await using cluster = await startCluster({
      nodes: 3,
      prepare(folder) {
        dataDir = folder
      },
    })
    using open = openPanel(cluster)
    await untilKnown(open, 3)
    const leader = () => open.panel.state().nodes.find(({ role }) => role === 'leader')?.name
    if (leader() !== 'node-1') await open.run({ task: 'move-leader', node: 'node-1' })
    await eventually(() => expect(leader()).toBe('node-1'))
    expect(await open.run({ task: 'defragment' })).toMatchObject({ phase: 'done' })

    const logged = cluster.nodes.flatMap(({ name }) =>
      readFileSync(nodeLogPath(join(dataDir, 'etcd', name)), 'utf8')
        .split('\n')
        .filter(line => /"msg":"(starting|finished) defragment"/.test(line))
        .map((line): { ts: string; msg: string } => JSON.parse(line))
        .map(({ ts, msg }) => `${ts} ${name} ${msg}`),
    )
    expect(logged.sort().map(line => line.slice(line.indexOf(' ') + 1))).toEqual(
      ['node-2', 'node-3', 'node-1'].flatMap(name => [
        `${name} starting defragment`,
        `${name} finished defragment`,
      ]),
    )
    await eventually(() => expect(leader()).toMatch(/node-[23]/))

    await open.run({ task: 'stop', node: 'node-3' })
    await untilKnown(open, 2)
    for (const task of ['defragment', 'make-room'] as const)
      await expect(open.panel.begin(by, { task })).rejects.toMatchObject({
        code: 'NODE_SILENT',
        data: { node: 'node-3' },
      })
  })

  it('takes in a node that somebody starts by the command it says, and lets it go', {
    timeout: 60_000,
  }, async () => {
    await using cluster = await startCluster({ nodes: 1 })
    using open = openPanel(cluster)
    await untilKnown(open, 1)
    const folder = await mkdtemp(join(tmpdir(), 'other-computer-'))
    const { path, version } = await obtainEtcd({ cacheDir: defaultCacheDir(), log: quietLog })
    const add = async (peerUrl: string) => {
      await open.panel.begin(by, { task: 'add-member', peerUrl })
      await vi.waitFor(() => expect(open.panel.state().task?.step?.command).toBeDefined(), 20_000)
    }
    await add('http://127.0.0.8:2380')
    open.panel.callOff()
    await eventually(() => expect(open.panel.state().task?.phase).toBe('failed'))
    expect(await open.connection.care.members()).toHaveLength(1)
    await add('http://127.0.0.9:2380')
    expect(open.panel.state().task?.step?.version).toBe(version)
    const [, ...args] = open.panel.state().task?.step?.command?.split(/[\s\\]+/) ?? []
    const other = spawn(path, args, { cwd: folder, stdio: 'ignore' })
    try {
      await vi.waitFor(() => expect(open.panel.state().task?.phase).toBe('done'), 30_000)
      const names = async () => (await open.connection.care.members()).map(({ name }) => name).sort()
      expect(await names()).toEqual(['node-1', 'node-2'])
      await eventually(() => expect(open.panel.state().nodes.map(({ name }) => name)).toContain('node-2'))
      await expect(open.panel.begin(by, { task: 'stop', node: 'node-1' })).rejects.toThrow('QUORUM_AT_RISK')
      await expect(
        open.panel.begin(by, { task: 'add-member', peerUrl: 'http://127.0.0.9:2380/' }),
      ).rejects.toMatchObject({
        code: 'NODE_EXISTS',
        data: { node: 'node-2' },
      })
      expect(await open.run({ task: 'remove-member', node: 'node-2' })).toMatchObject({ phase: 'done' })
      expect(await names()).toEqual(['node-1'])
    } finally {
      other.kill('SIGKILL')
      await rm(folder, { recursive: true, force: true, maxRetries: 10 })
    }
  })

  it('doubles the quota of a cluster that is full of data, and writes go on while its nodes restart', {
    timeout: 120_000,
  }, async () => {
    const leastQuotaBytes = 8 * 1024 ** 2
    await using cluster = await startCluster({ nodes: 3, leastQuotaBytes })
    using open = openPanel(cluster)
    await untilKnown(open, 3)
    let kept = 0
    const keep = async () => {
      await open.connection.txn({ compare: [], success: [put(`kept:${kept}`, 'x'.repeat(200_000))] })
      kept++
    }
    const fill = async () => {
      for (;;) await keep()
    }
    const quotas = () =>
      Promise.all(
        cluster.endpoints.map(
          async at => readMeasurements(await open.connection.care.metrics(at)).quotaBytes,
        ),
      )
    await expect(fill()).rejects.toMatchObject({ reason: 'no-space' })
    await expect(keep()).rejects.toMatchObject({ kind: 'refused', reason: 'no-space' })
    await eventually(() => expect(saysFull(open.health.nodes)).toBe(true))

    const compact = vi.spyOn(open.connection, 'compact')
    expect(await open.run({ task: 'make-room' })).toMatchObject({ phase: 'done', room: { isRaised: true } })
    expect(compact).not.toHaveBeenCalled()
    const larger = Math.min(...(await quotas()))
    expect(larger).toBeGreaterThanOrEqual(2 * leastQuotaBytes)
    const { space, events } = open.panel.state()
    expect(space.quotaBytes).toBe(larger)
    expect(events.map(({ is }) => is)).toContain('room-made')

    while (kept * 200_000 < 0.6 * larger) await keep()
    const over = new AbortController()
    const pause = longestPause(open.connection, over.signal)
    const outcome = await open.run({ task: 'make-room' }).finally(() => over.abort())
    expect(outcome).toMatchObject({ phase: 'done', room: { quotaBytes: Math.min(...(await quotas())) } })
    // etcd lengthens its file in steps of 16 MiB, so a quota this small may double twice.
    expect(Math.min(...(await quotas()))).toBeGreaterThanOrEqual(2 * larger)
    expect(await pause).toBeLessThan(promisedMs(3_000))
    expect((await open.connection.range('kept:', 'kept;', { countOnly: true })).count).toBe(kept)
  })

  it('waits for a backup, and raises the quota of a node that its defragmentation has silenced', {
    timeout: 60_000,
  }, async () => {
    await using cluster = await startCluster({ nodes: 1, leastQuotaBytes: 64 * 1024 ** 2 })
    let task: { step: 'saving' } | undefined = { step: 'saving' }
    using open = openPanel(cluster, 'T01', undefined, { backups: () => ({ task }) })
    await untilKnown(open, 1)
    for (let n = 0; n < 180; n++)
      await open.connection.txn({ compare: [], success: [put(`kept:${n}`, 'x'.repeat(200_000))] })
    const { care } = open.connection
    const { defragment } = care
    care.defragment = async endpoint => {
      await defragment(endpoint)
      // A large database keeps its node silent for this long by itself.
      cluster.nodes[0]?.signal('SIGSTOP')
      await untilKnown(open, 0)
      cluster.nodes[0]?.signal('SIGCONT')
    }

    const outcome = open.run({ task: 'make-room' })
    await eventually(() => expect(open.panel.state().task?.step?.is).toBe('backing-up'))
    task = undefined
    expect(await outcome).toMatchObject({ phase: 'done', room: { isRaised: true } })
    expect(open.panel.state().events.map(({ is }) => is)).toContain('node-pauses')
  })

  it('says that only a larger quota helps where others run the nodes, and shows all of them as full', {
    timeout: 60_000,
  }, async () => {
    await using cluster = await startCluster({ nodes: 3, leastQuotaBytes: 8 * 1024 ** 2 })
    using open = openPanel(cluster, 'T01', undefined, { home: { runBy: 'others' } })
    await untilKnown(open, 3)
    let kept = 0
    const keep = (bytes: number) =>
      open.connection.txn({ compare: [], success: [put(`kept:${kept++}`, 'x'.repeat(bytes))] })
    const fill = async () => {
      for (;;) await keep(200_000)
    }
    // The first defragmentations still find free pages.
    for (;;) {
      await expect(fill()).rejects.toMatchObject({ reason: 'no-space' })
      if ((await open.run({ task: 'make-room' }))?.phase !== 'done') break
      await keep(1_000)
    }
    expect(open.panel.state().task).toMatchObject({
      phase: 'failed',
      problem: { english: expect.stringContaining('Ask whoever runs your etcd for a larger quota') },
    })
    await eventually(() => {
      for (const { findings } of open.panel.state().nodes) expect(findings).toContainEqual({ is: 'full' })
    })
    expect(open.panel.state().events.map(({ is }) => is)).toContain('room-not-made')
    expect(await open.run({ task: 'disarm' })).toMatchObject({ phase: 'failed' })
  })

  it('does not take a leader that was moved on purpose for a slow disk', { timeout: 60_000 }, async () => {
    await using cluster = await startCluster({ nodes: 3 })
    using open = openPanel(cluster)
    const nodes = () => open.panel.state().nodes
    await eventually(() => expect(nodes().map(({ leaderChanges }) => leaderChanges)).toEqual([0, 0, 0]))
    for (let moves = 0; moves < 4; moves++) {
      const node = nodes().find(({ role }) => role === 'follower')?.name ?? ''
      expect(await open.run({ task: 'move-leader', node })).toMatchObject({ phase: 'done' })
      await eventually(() =>
        expect(nodes().filter(({ role }) => role === 'leader')).toMatchObject([{ name: node }]),
      )
    }
    await eventually(() => {
      for (const { leaderChanges } of nodes()) expect(leaderChanges).toBeGreaterThanOrEqual(4)
    })
    expect(nodes().flatMap(({ findings }) => findings)).toEqual([])
  })

  it('gives a full cluster room again, and lets it write that had damaged data once that is replaced', {
    timeout: 60_000,
  }, async () => {
    await using cluster = await startCluster({ nodes: 3 })
    using open = openPanel(cluster)
    await untilKnown(open, 3)
    const text = 'x'.repeat(500_000)
    const write = () => open.connection.txn({ compare: [], success: [put('big', text)] })
    for (let n = 0; n < 40; n++) await write()
    const client = new Etcd3({ hosts: cluster.endpoints })
    await client.maintenance.alarm({ action: 'Activate', alarm: 'Nospace' })
    await expect(write()).rejects.toMatchObject({ reason: 'no-space' })
    const sizes = () => open.panel.state().nodes.map(({ dbSizeBytes = 0 }) => dbSizeBytes)
    await eventually(() => {
      for (const { findings } of open.panel.state().nodes) expect(findings).toContainEqual({ is: 'full' })
      for (const size of sizes()) expect(size).toBeGreaterThan(15e6)
    })

    const { phase, room } = (await open.run({ task: 'make-room' })) ?? {}
    expect(phase).toBe('done')
    expect(room?.freedBytes).toBeGreaterThan(10e6)
    expect(room?.usedBytes).toBeLessThan(5e6)
    await write()
    await eventually(() => {
      for (const size of sizes()) expect(size).toBeLessThan(5e6)
    })
    await trail.has(open, 'cluster-make-room', { outcome: 'done' })

    const { memberId } = open.panel.state().nodes.find(({ name }) => name === 'node-3') ?? {}
    const memberID = BigInt(`0x${memberId}`).toString()
    await client.maintenance.alarm({ action: 'Activate', alarm: 'Corrupt', memberID })
    client.close()
    const problem = 'The data of node-3 is damaged. Replace that node: the alarm goes with it.'
    expect(await open.run({ task: 'disarm' })).toMatchObject({
      phase: 'failed',
      problem: { english: problem },
    })
    await expect(write()).rejects.toMatchObject({ reason: 'corrupt' })
    expect(await open.run({ task: 'replace', node: 'node-3' })).toMatchObject({ phase: 'done' })
    await write()
  })
})

const trail = {
  /** Expects the task and its user in the audit trail. */
  async has({ connection }: ReturnType<typeof openPanel>, action: string, detail: object) {
    await eventually(async () => {
      const { kvs } = await connection.range(keyspace.audit.prefix('T01'), 'audit:U')
      expect(kvs.map(kv => keyspace.audit.read(kv))).toContainEqual(
        expect.objectContaining({ action, actor: 'ines', detail: expect.objectContaining(detail) }),
      )
    })
  },
}
