import { execFileSync } from 'node:child_process'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { englishOf } from '#shared/languages/coded'
import { startFaultProxy } from '../../../tools/testing/fault-proxy'
import { quietLog as log } from '../../../tools/testing/log'
import { workerCluster } from '../../../tools/testing/worker-cluster'
import { defaultCacheDir } from '../../data-folder'
import { connect } from '../connection'
import { type EtcdBinary, obtainEtcd, startLocalCluster, startRestartable } from '../local'
import { withoutNotes } from '../local/cluster-file'
import type { Connection } from '../model'
import { put, unchanged } from '../txn'
import { mirror } from '../watch'
import { prepareReplacement, undoReplacement } from './replace-cluster'
import { findRestoreTool } from './restore-members'
import { checkSnapshot, saveSnapshot } from './snapshot-file'
import { withRestored } from './try-out'

let folder: string
let binary: EtcdBinary
beforeAll(async () => {
  binary = await obtainEtcd({ cacheDir: defaultCacheDir(), log })
})
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'backup-'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

const write = (connection: Connection, key: string, value = 'v') =>
  connection.txn({ compare: [], success: [put(key, value)] })

/** Allows for a busy machine. */
const soon = { timeout: 30_000 }

/** Every key, with its value. */
async function contentOf(connection: Connection): Promise<Record<string, string>> {
  const content: Record<string, string> = {}
  for await (const { kvs } of connection.pages('')) for (const { key, value } of kvs) content[key] = value
  return content
}

const canMount = process.platform === 'linux' && process.getuid?.() === 0

async function onSmallDisk(
  size: string,
  work: (disk: string) => Promise<void>,
  name = 'disk',
): Promise<void> {
  const disk = join(folder, name)
  mkdirSync(disk)
  execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${size}`, 'tmpfs', disk])
  try {
    await work(disk)
  } finally {
    execFileSync('umount', [disk])
  }
}

describe('a snapshot', () => {
  it('is a complete file that matches the cluster, including its revision', async () => {
    const connection = (await workerCluster()).connection()
    await write(connection, 'a')
    const { revision } = await write(connection, 'b', 'x'.repeat(500_000))
    const path = join(folder, 'one.db')
    const seen: [number, number][] = []
    const bytes = await saveSnapshot(connection, path, (done, total) => seen.push([done, total]))
    expect(seen.at(-1)).toEqual([bytes, bytes])
    expect(new Set(seen.map(([, total]) => total)).size).toBeLessThanOrEqual(2)
    expect(await checkSnapshot(path)).toBe(bytes)
    expect(readdirSync(folder)).toEqual(['one.db'])

    const { namespace } = connection
    const restored = await withRestored(path, { binary, namespace, log }, async copy => ({
      content: await contentOf(copy),
      revision: (await copy.range('', '\0')).revision,
    }))
    expect(restored).toEqual({ content: await contentOf(connection), revision })
  })

  it.skipIf(!canMount)(
    'is verified even if an earlier run left files that cannot be removed (only where a disk can be mounted)',
    async () => {
      const path = join(folder, 'one.db')
      await saveSnapshot((await workerCluster()).connection(), path)
      const before = process.env.TMPDIR
      process.env.TMPDIR = folder
      const left = 'ticketcd-backup-999999999-left'
      try {
        await onSmallDisk(
          '1m',
          () => withRestored(path, { binary, namespace: '', log }, async () => {}),
          left,
        )
      } finally {
        if (before === undefined) delete process.env.TMPDIR
        else process.env.TMPDIR = before
      }
      expect(readdirSync(folder).filter(name => name.startsWith('ticketcd-backup-'))).toEqual([left])
    },
  )

  it('leaves no partial file and keeps the previous one when the connection drops on every attempt', async () => {
    const cluster = await workerCluster()
    const connection = cluster.connection()
    for (let n = 0; n < 8; n++) await write(connection, `k${n}`, 'x'.repeat(1_000_000))
    const path = join(folder, 'one.db')
    writeFileSync(path, 'the one of before')
    const proxy = await startFaultProxy(cluster.endpoints[0] ?? '')
    const through = cluster.connection(connection.namespace, { endpoints: [proxy.address] })
    const saving = saveSnapshot(through, path, () => proxy.cut())
    await expect(saving).rejects.toMatchObject({ name: 'ClusterFailure', kind: 'unavailable' })
    await proxy.close()
    expect(readFileSync(path, 'utf8')).toBe('the one of before')
    expect(readdirSync(folder)).toEqual(['one.db'])
  })

  it('restarts if its node goes down once', async () => {
    const cluster = await workerCluster()
    const connection = cluster.connection()
    for (let n = 0; n < 8; n++) await write(connection, `k${n}`, 'x'.repeat(1_000_000))
    const path = join(folder, 'one.db')
    await using proxy = await startFaultProxy(cluster.endpoints[0] ?? '')
    const through = cluster.connection(connection.namespace, { endpoints: [proxy.address] })
    let parts = 0
    const bytes = await saveSnapshot(through, path, () => parts++ === 0 && proxy.cut())
    expect(await checkSnapshot(path)).toBe(bytes)
  })

  it('reports a missing folder', async () => {
    const connection = (await workerCluster()).connection()
    const saving = saveSnapshot(connection, join(folder, 'nowhere', 'one.db'))
    await expect(saving).rejects.toMatchObject({ name: 'BackupFailure', reason: 'missing' })
  })

  it.skipIf(!canMount)(
    'reports a full disk, and frees the space it used (only where a disk can be mounted)',
    async () => {
      const connection = (await workerCluster()).connection()
      await write(connection, 'big', 'x'.repeat(1_000_000))
      await onSmallDisk('128k', async disk => {
        await expect(saveSnapshot(connection, join(disk, 'one.db'))).rejects.toMatchObject({ reason: 'full' })
        expect(readdirSync(disk)).toEqual([])
      })
    },
  )
})

describe('a file', () => {
  it('is reported as damaged if any one bit is flipped', async () => {
    const path = join(folder, 'one.db')
    const bytes = await saveSnapshot((await workerCluster()).connection(), path)
    const whole = readFileSync(path)
    for (const at of [100, Math.floor(bytes / 2), bytes - 1]) {
      const flipped = Buffer.from(whole)
      flipped.writeUInt8(flipped.readUInt8(at) ^ 1, at)
      writeFileSync(path, flipped)
      await expect(checkSnapshot(path)).rejects.toMatchObject({ reason: 'damaged' })
    }
    writeFileSync(path, whole.subarray(0, bytes / 2))
    await expect(checkSnapshot(path)).rejects.toMatchObject({ reason: 'damaged' })
  })

  it('that is not a backup is distinguished from a damaged backup', async () => {
    const path = join(folder, 'letter.txt')
    for (const text of ['', 'Dear Sir or Madam, '.repeat(1_000)]) {
      writeFileSync(path, text)
      await expect(checkSnapshot(path)).rejects.toMatchObject({ reason: 'no-backup' })
    }
  })
})

describe('restoring', () => {
  it('explains what to install if etcd came without its restore tool', async () => {
    const [path, before] = [join(folder, 'etcd'), process.env.PATH]
    process.env.PATH = folder
    try {
      await expect(findRestoreTool({ path, version: '3.5.30', belowFloor: false })).rejects.toMatchObject({
        reason: 'no-tool',
        message: expect.stringContaining(`etcd 3.5.30 release to the same folder as ${path}`),
      })
    } finally {
      process.env.PATH = before
    }
  })

  it('restores three nodes on their original ports, and existing clients see a different cluster', async () => {
    const dataDir = join(folder, 'data')
    const cluster = await startRestartable(() => startLocalCluster({ dataDir, nodes: 3, binary, log }))
    const { endpoints } = cluster
    const connection = connect({ endpoints, namespace: 'x/', seed: 'T01', log })
    let shown = new Map<string, string>()
    const follower = mirror({
      connection,
      prefix: '',
      log,
      onState: () => {},
      onSnapshot() {
        const taken = new Map<string, string>()
        return {
          take: kvs => kvs.forEach(({ key, value }) => void taken.set(key, value)),
          done: () => {
            shown = taken
          },
        }
      },
      onChanges: (_revision, changes) => {
        for (const change of changes)
          if (change.type === 'put') shown.set(change.key, change.kv.value)
          else shown.delete(change.key)
      },
    })
    try {
      await write(connection, 'kept', 'as it was')
      const path = join(folder, 'one.db')
      await saveSnapshot(connection, path)
      await write(connection, 'kept', 'changed')
      const { revision } = await write(connection, 'lost')
      await expect.poll(() => shown.get('lost'), soon).toBe('v')

      const aside = await prepareReplacement(path, { dataDir, binary, revision: 0, at: new Date(), log })
      expect(await contentOf(connection)).toEqual({ kept: 'changed', lost: 'v' })
      await cluster.restart()

      expect(cluster.endpoints).toEqual(endpoints)
      expect(await contentOf(connection)).toEqual({ kept: 'as it was' })
      expect((await connection.range('', '\0')).revision).toBeGreaterThan(revision + 1_000_000)
      await expect(connection.get('kept', { revision })).rejects.toMatchObject({ reason: 'compacted' })
      await expect.poll(() => [...shown], soon).toEqual([['kept', 'as it was']])
      await write(connection, 'new')
      await expect.poll(() => shown.get('new'), soon).toBe('v')
      expect(existsSync(join(aside ?? '', 'node-1', 'data', 'member'))).toBe(true)
    } finally {
      follower.close()
      connection.close()
      await cluster.stop()
    }
  })

  it('never reuses a revision or a folder between two restores of the same backup within a second', async () => {
    const dataDir = join(folder, 'data')
    const cluster = await startRestartable(() => startLocalCluster({ dataDir, nodes: 1, binary, log }))
    const connection = connect({ endpoints: cluster.endpoints, namespace: 'x/', seed: 'T01', log })
    try {
      const { revision } = await write(connection, 'kept')
      const path = join(folder, 'one.db')
      await saveSnapshot(connection, path)
      const second = new Date().setMilliseconds(0)
      const restore = async (ms: number) => {
        await prepareReplacement(path, { dataDir, binary, revision, at: new Date(second + ms), log })
        await cluster.restart()
        expect(cluster.undone).toBeUndefined()
        return (await connection.range('', '\0')).revision
      }
      expect(await restore(0)).toBeGreaterThan(revision)
      let last = 0
      for (let n = 0; n < 100; n++) last = (await write(connection, `sold-${n}`)).revision
      expect(await restore(900)).toBeGreaterThan(last)
      expect(readdirSync(dataDir).filter(name => name.startsWith('etcd-until-'))).toHaveLength(2)
      // The revisions that a till remembers from the first cluster no longer match anything.
      await expect(connection.get('kept', { revision: last })).rejects.toMatchObject({ reason: 'compacted' })
      const kept = await connection.get('kept')
      const guarded = { compare: [unchanged('kept', kept?.modRevision ?? 0)], success: [put('kept', 'new')] }
      const { succeeded, revision: written } = await connection.txn(guarded)
      expect(succeeded).toBe(true)
      const again = { compare: [unchanged('kept', written)], success: [put('kept', 'newer')] }
      expect(await connection.txn(again)).toMatchObject({ succeeded: true })
    } finally {
      connection.close()
      await cluster.stop()
    }
  })

  /** A cluster with the key `now`, and a prepared replacement with the key `then`. */
  async function prepared() {
    const dataDir = join(folder, 'data')
    const source = (await workerCluster()).connection()
    await write(source, 'then')
    const path = join(folder, 'one.db')
    await saveSnapshot(source, path)
    const cluster = await startRestartable(() => startLocalCluster({ dataDir, nodes: 1, binary, log }))
    const { endpoints } = cluster
    const connection = connect({ endpoints, namespace: source.namespace, seed: 'T01', log })
    await write(connection, 'now')
    await prepareReplacement(path, { dataDir, binary, revision: 0, at: new Date(), log })
    const named = (start: string) =>
      join(dataDir, readdirSync(dataDir).find(name => name.startsWith(start)) ?? '')
    return {
      dataDir,
      cluster,
      connection,
      named,
      async [Symbol.asyncDispose]() {
        connection.close()
        await cluster.stop()
      },
    }
  }
  const asBefore = ['cluster.json', 'etcd']

  it('rolls back to the previous cluster if the restored one does not start', async () => {
    await using data = await prepared()
    const { dataDir, cluster, connection, named } = data
    truncateSync(join(named('etcd-restored-'), 'node-1', 'data', 'member', 'snap', 'db'), 5_000)
    await cluster.restart()
    expect(englishOf(cluster.undone ?? '')).toContain('node-1: ended')
    expect(await contentOf(connection)).toEqual({ now: 'v' })
    expect(readdirSync(dataDir)).toEqual(asBefore)
    await cluster.restart()
    expect(cluster.undone).toBeUndefined()
  })

  it('rolls back to the previous cluster, at whatever point the restoring process was killed', async () => {
    await using data = await prepared()
    const { dataDir, cluster, connection, named } = data
    await cluster.stop()
    const planPath = join(dataDir, 'restore-plan.json')
    const plan = readFileSync(planPath, 'utf8')
    const { ready, aside, by } = JSON.parse(plan)
    const killed = plan.replace(`"pid":${by.pid}`, '"pid":1')
    const token = readFileSync(join(dataDir, 'cluster.json'), 'utf8')
    const steps = [
      () => {},
      () => renameSync(named('etcd'), join(dataDir, aside)),
      () => renameSync(join(dataDir, ready), join(dataDir, 'etcd')),
      () => writeFileSync(join(dataDir, 'cluster.json'), token.replace(/"token": ".*"/, '"token": "other"')),
    ]
    for (const [last] of steps.entries()) {
      writeFileSync(planPath, killed)
      mkdirSync(join(dataDir, ready), { recursive: true })
      for (const step of steps.slice(0, last + 1)) step()
      expect(await undoReplacement(dataDir, log)).toBe(true)
      expect(readdirSync(dataDir)).toEqual(asBefore)
      const { nodes, ...rest } = withoutNotes(JSON.parse(token))
      expect(JSON.parse(readFileSync(join(dataDir, 'cluster.json'), 'utf8'))).toMatchObject({
        ...rest,
        nodes,
      })
    }
    writeFileSync(planPath, killed)
    await cluster.restart()
    expect(englishOf(cluster.undone ?? '')).toContain('was closed before the operation finished')
    expect(await contentOf(connection)).toEqual({ now: 'v' })
  })

  it.skipIf(!canMount)(
    'reports insufficient space, and leaves nothing behind (only where a disk can be mounted)',
    async () => {
      const path = join(folder, 'one.db')
      await saveSnapshot((await workerCluster()).connection(), path)
      await onSmallDisk('8m', async dataDir => {
        const preparing = prepareReplacement(path, { dataDir, binary, revision: 0, at: new Date(), log })
        await expect(preparing).rejects.toMatchObject({ reason: 'full' })
        expect(readdirSync(dataDir)).toEqual(['cluster.json'])
      })
    },
  )
})
