import { Etcd3 } from 'etcd3'
import { describe, expect, it, vi } from 'vitest'
import { readMeasurements } from '../../cluster/etcd/health/measurements'
import { put } from '../../cluster/etcd/txn'
import { startCluster } from '../../tools/testing/cluster'
import { openPanel, trail, untilKnown } from '../../tools/testing/cluster-panel'
import { eventually, promisedMs } from '../../tools/testing/patience'
import { longestPause } from './longest-pause'
import { saysFull } from './room'

describe('reclaiming space', () => {
  it('doubles the quota of a cluster that is full of data, and writes continue while its nodes restart', {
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
    // etcd grows its file in steps of 16 MiB, so a quota this small may double twice.
    expect(Math.min(...(await quotas()))).toBeGreaterThanOrEqual(2 * larger)
    expect(await pause).toBeLessThan(promisedMs(3_000))
    expect((await open.connection.range('kept:', 'kept;', { countOnly: true })).count).toBe(kept)
  })

  it('waits for a backup, and raises the quota of a node left unresponsive by its defragmentation', {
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
      // Simulate a large database, which would keep the node unresponsive for this long.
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

  it('reports that externally managed nodes need a larger quota, and shows all of them as full', {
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
      problem: { english: expect.stringContaining('Ask your etcd administrator to raise the quota') },
    })
    await eventually(() => {
      for (const { findings } of open.panel.state().nodes) expect(findings).toContainEqual({ is: 'full' })
    })
    expect(open.panel.state().events.map(({ is }) => is)).toContain('room-not-made')
    expect(await open.run({ task: 'disarm' })).toMatchObject({ phase: 'failed' })
  })

  it('frees space in a full store whose quota cannot be raised, and explains why when none is left', {
    timeout: 60_000,
  }, async () => {
    await using cluster = await startCluster({ nodes: 1, fixedQuotaBytes: 8 * 1024 ** 2 })
    using open = openPanel(cluster)
    await untilKnown(open, 1)
    const write = (key: string) =>
      open.connection.txn({ compare: [], success: [put(key, 'x'.repeat(200_000))] })
    async function fill(keyOf: (n: number) => string) {
      const writeAll = async () => {
        for (let n = 0; ; n++) await write(keyOf(n))
      }
      await expect(writeAll()).rejects.toMatchObject({ reason: 'no-space' })
      await eventually(() => expect(saysFull(open.health.nodes)).toBe(true))
    }

    await fill(() => 'overwritten')
    expect(await open.run({ task: 'make-room' })).toMatchObject({ phase: 'done', room: { isRaised: false } })
    await write('overwritten')

    await fill(n => `kept:${n}`)
    expect(await open.run({ task: 'make-room' })).toMatchObject({
      phase: 'failed',
      problem: { english: expect.stringContaining('its quota has not increased') },
    })
  })

  it('does not report a store as full if it is low on space but still accepts writes', async () => {
    await using cluster = await startCluster({ nodes: 1, leastQuotaBytes: 2 * 1024 ** 2 })
    using open = openPanel(cluster)
    await untilKnown(open, 1)
    expect(await open.run({ task: 'disarm' })).toMatchObject({ phase: 'done' })
  })

  it('reclaims space in a full cluster, and re-enables writes once a node with corrupt data is replaced', {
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
    const problem = 'The data on node-3 is corrupt. Replace that node to clear the alarm.'
    expect(await open.run({ task: 'disarm' })).toMatchObject({
      phase: 'failed',
      problem: { english: problem },
    })
    await expect(write()).rejects.toMatchObject({ reason: 'corrupt' })
    expect(await open.run({ task: 'replace', node: 'node-3' })).toMatchObject({ phase: 'done' })
    await write()
  })
})
