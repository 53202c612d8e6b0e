import { spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, vi } from 'vitest'
import { defaultCacheDir } from '../../cluster/data-folder'
import { obtainEtcd } from '../../cluster/etcd/local'
import { nodeLogPath } from '../../cluster/etcd/local/node-log'
import { keyspace } from '../../data/keyspace'
import { startCluster } from '../../tools/testing/cluster'
import { by, openPanel, trail, untilKnown } from '../../tools/testing/cluster-panel'
import { quietLog } from '../../tools/testing/log'
import { eventually, promisedMs } from '../../tools/testing/patience'

describe('cluster tasks', () => {
  it('runs a drill: the leader fails, sales pause for the reported time, and the node returns', {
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
    const chartedMs = Math.max(...open.panel.history.since().map(({ writeMs = 0 }) => writeMs))
    expect(Math.round(chartedMs)).toBeGreaterThanOrEqual(pauseMs)
    expect(open.panel.state().confirmation?.slowMs).toBeLessThanOrEqual(chartedMs)
    expect(open.panel.state().events.map(({ is, node }) => [is, node])).toEqual(
      expect.arrayContaining([
        ['node-silent', leader],
        ['node-back', leader],
      ]),
    )

    await trail.has(open, 'cluster-drill', { node: leader, outcome: 'done', pauseMs })

    const successor = open.panel.state().nodes.find(({ role }) => role === 'leader')?.name
    expect(successor).not.toBe(leader)
    expect(open.panel.history.since().flatMap(({ newLeader }) => newLeader ?? [])).toContain(successor)
  })

  it('records a lost quorum as an outage, which ends when the nodes are back', {
    timeout: 60_000,
  }, async () => {
    await using cluster = await startCluster({ nodes: 3 })
    using open = openPanel(cluster)
    await untilKnown(open, 3)
    const latest = () => open.panel.history.since().at(-1)
    const isWorking = () => expect(latest()).toMatchObject({ isOutage: false, writeMs: expect.any(Number) })
    await vi.waitFor(isWorking, 30_000)
    expect(open.panel.state().nodes.map(({ index = 0 }) => index > 0)).toEqual([true, true, true])

    for (const node of cluster.nodes.slice(1)) node.signal('SIGSTOP')
    await eventually(() => expect(latest()?.isOutage).toBe(true))
    for (const node of cluster.nodes.slice(1)) node.signal('SIGCONT')
    await vi.waitFor(isWorking, 30_000)
  })

  it('allows only one admin in the venue to run a task at a time, and shows the others who it is', async () => {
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

    // When a till dies, its lease expires.
    await open.panel.begin(by, waits)
    const { leaseId = '' } = (await other.connection.get(keyspace.task.key('cluster'))) ?? {}
    expect(await other.connection.leases.timeToLive(leaseId)).toBeLessThanOrEqual(15)
    await other.connection.leases.revoke(leaseId)
    expect(await other.run({ task: 'compact' })).toMatchObject({ phase: 'done' })
    open.panel.callOff()
  })

  it('refuses tasks that would stop sales', { timeout: 60_000 }, async () => {
    await using cluster = await startCluster({ nodes: 3 })
    using open = openPanel(cluster)
    await untilKnown(open, 3)
    expect(await open.run({ task: 'stop', node: 'node-3' })).toMatchObject({ phase: 'done' })
    await untilKnown(open, 2)
    for (const task of ['drill', 'stop', 'replace'] as const)
      await expect(open.panel.begin(by, { task, node: 'node-2' })).rejects.toThrow('QUORUM_AT_RISK')
    expect(await open.run({ task: 'start', node: 'node-3' })).toMatchObject({ phase: 'done' })
  })

  it('ends a drill when another node fails, and removes a dead node first', {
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

  it('reports a resize only as the names of the nodes that joined and left', {
    timeout: 90_000,
  }, async () => {
    await using cluster = await startCluster({ nodes: 3 })
    using open = openPanel(cluster)
    await untilKnown(open, 3)
    const stopLooking = open.panel.lookClosely()
    expect(await open.run({ task: 'resize', nodes: 1 })).toMatchObject({ phase: 'done' })
    expect(open.panel.state().nodes.map(({ name }) => name)).toEqual(['node-1'])
    expect(await open.run({ task: 'resize', nodes: 3 })).toMatchObject({ phase: 'done' })
    await untilKnown(open, 3)
    stopLooking()
    const told = open.panel
      .state()
      .events.filter(({ is }) => is.startsWith('node-') || is === 'joined' || is === 'left')
    expect(told.map(({ is, node }) => `${node} ${is}`).sort()).toEqual([
      'node-2 joined',
      'node-2 left',
      'node-3 joined',
      'node-3 left',
    ])
  })

  it('defragments one node at a time, the leader last, and only when all are reachable', {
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

  it('adds a node started with the suggested command, and removes it again', {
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

  it('does not mistake a deliberate leader transfer for a slow disk', { timeout: 60_000 }, async () => {
    await using cluster = await startCluster({ nodes: 3 })
    using open = openPanel(cluster)
    const nodes = () => open.panel.state().nodes
    const leaderChanges = () => open.health.nodes.map(({ pace }) => pace?.leaderChanges)
    await eventually(() => expect(leaderChanges()).toEqual([0, 0, 0]))
    for (let moves = 0; moves < 4; moves++) {
      const node = nodes().find(({ role }) => role === 'follower')?.name ?? ''
      expect(await open.run({ task: 'move-leader', node })).toMatchObject({ phase: 'done' })
      await eventually(() =>
        expect(nodes().filter(({ role }) => role === 'leader')).toMatchObject([{ name: node }]),
      )
    }
    await eventually(() => {
      for (const changes of leaderChanges()) expect(changes).toBeGreaterThanOrEqual(4)
    })
    expect(nodes().flatMap(({ findings }) => findings)).toEqual([])
  })
})
