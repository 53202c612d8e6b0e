import { randomUUID } from 'node:crypto'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, vi } from 'vitest'
import { startCluster } from '../../../tools/testing/cluster'
import { quietLog } from '../../../tools/testing/log'
import { eventually } from '../../../tools/testing/patience'
import { freshPicture, recordMirror } from '../../../tools/testing/recorded-mirror'
import { defaultCacheDir } from '../../data-folder'
import { connect } from '../connection'
import { type LocalCluster, obtainEtcd, startLocalCluster } from '../local'
import { withoutNotes } from '../local/cluster-file'
import { put } from '../txn'

/** A single-node cluster that can be wiped and restarted on the same ports. */
async function startForgetfulCluster() {
  const dataDir = await mkdtemp(join(tmpdir(), 'box-office-test-'))
  const binary = await obtainEtcd({ cacheDir: defaultCacheDir(), log: quietLog })
  const start = () => startLocalCluster({ dataDir, nodes: 1, binary, log: quietLog })
  let cluster: LocalCluster = await start()
  return {
    endpoints: cluster.endpoints,
    async wipe({ token }: { token: 'kept' | 'new' }) {
      await cluster.stop()
      await rm(join(dataDir, 'etcd'), { recursive: true })
      const file = join(dataDir, 'cluster.json')
      // Drop the recorded positions, because a new cluster is never created on nodes that are known to have had data.
      const drawn = withoutNotes(JSON.parse(await readFile(file, 'utf8')))
      await writeFile(file, JSON.stringify({ ...drawn, ...(token === 'new' && { token: randomUUID() }) }))
      cluster = await start()
    },
    async [Symbol.asyncDispose]() {
      await cluster.stop()
      await rm(dataDir, { recursive: true, force: true })
    },
  }
}

describe('a mirror whose cluster was recreated on the same ports', () => {
  it.each([
    { token: 'new', seen: 'by the cluster id' },
    { token: 'kept', seen: 'by the revision, which went back' },
  ] as const)('starts over: token $token, seen $seen', async ({ token }) => {
    await using cluster = await startForgetfulCluster()
    const connection = connect({ ...cluster, namespace: 'house/', seed: 'T01', log: quietLog })
    const changed = vi.fn()
    connection.onClusterChanged(changed)
    try {
      for (let n = 0; n < 20; n++) await connection.txn({ compare: [], success: [put(`before${n}`, '')] })
      using mirror = recordMirror(connection)
      await eventually(() => expect(mirror.picture.size).toBe(20))

      await cluster.wipe({ token })
      await eventually(() => connection.txn({ compare: [], success: [put('after', '')] }))
      await eventually(() => expect(mirror.picture).toEqual(new Map([['after', '']])))
      await eventually(() => expect(mirror.state.phase).toBe('live'))
      const { revision } = await connection.txn({ compare: [], success: [put('later', '')] })
      await mirror.reached(revision)
      expect(mirror.picture).toEqual(await freshPicture(connection))
      expect(changed).toHaveBeenCalledTimes(token === 'new' ? 1 : 0)
    } finally {
      connection.close()
    }
  })
})

describe('a mirror on a member that lost its quorum', () => {
  it('reports the loss instead of going silent, and has missed nothing when the others return', async () => {
    await using cluster = await startCluster({ nodes: 3 })
    const connection = cluster.connection()
    using mirror = recordMirror(connection)
    await eventually(() => expect(mirror.state.phase).toBe('live'))
    const others = cluster.nodes.filter(node => node.endpoint !== mirror.state.endpoint)
    for (const node of others) node.signal('SIGSTOP')
    try {
      // After three election timeouts without a leader, the member ends the streams that require one.
      await eventually(() => expect(mirror.state.phase).toBe('reconnecting'))
    } finally {
      for (const node of others) node.signal('SIGCONT')
    }
    const { revision } = await eventually(() => connection.txn({ compare: [], success: [put('a', '1')] }))
    await mirror.reached(revision)
    expect(mirror.snapshots).toHaveLength(1)
    expect(mirror.picture).toEqual(await freshPicture(connection))
  })
})
