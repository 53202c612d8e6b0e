import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { quietLog } from '../../../tools/testing/log'
import { eventually, promisedMs } from '../../../tools/testing/patience'
import { defaultCacheDir } from '../../data-folder'
import { connect } from '../connection'
import { admitMember } from '../members'
import type { Connection } from '../model'
import { put } from '../txn'
import {
  dismissNode,
  joinNode,
  type LocalCluster,
  type NodeEvent,
  obtainEtcd,
  startLocalCluster,
} from './index'

let dataDir: string
const ends: (() => Promise<void> | void)[] = []

beforeEach(() => {
  dataDir = mkdtempSync(join(tmpdir(), 'membership-'))
})
afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end()
  rmSync(dataDir, { recursive: true, force: true })
})

async function start(
  nodes: 1 | 3 | 5,
  onNode: (event: NodeEvent) => void = () => {},
): Promise<{ cluster: LocalCluster; connection: Connection }> {
  const binary = await obtainEtcd({ cacheDir: defaultCacheDir(), log: quietLog })
  const cluster = await startLocalCluster({ dataDir, nodes, binary, log: quietLog, onNode })
  ends.push(() => cluster.stop())
  const connection = connect({ ...cluster, namespace: 'house/', seed: 'T01', log: quietLog })
  ends.push(() => connection.close())
  return { cluster, connection }
}

/**
 * Writes one key after another until stopped.
 * @returns the confirmed keys, and the longest gap between confirmations.
 */
function keepWriting(connection: Connection) {
  const confirmed: string[] = []
  let longestMs = 0
  let stopping = false
  const done = (async () => {
    for (let n = 0, last = performance.now(); !stopping; n++) {
      const key = `sale-${n}`
      const written = await connection
        .txn({ compare: [], success: [put(key, 'sold')] })
        .catch(() => undefined)
      if (!written) continue
      confirmed.push(key)
      longestMs = Math.max(longestMs, performance.now() - last)
      last = performance.now()
    }
  })()
  return {
    async stop() {
      stopping = true
      await done
      return { confirmed, longestMs }
    },
  }
}

const voters = async (connection: Connection) =>
  (await connection.care.members()).filter(({ learner }) => !learner).map(({ name }) => name)

const quiet = () => {}

describe('the embedded cluster during sales', () => {
  it('grows from one node to three and shrinks back to one without losing data', {
    timeout: 120_000,
  }, async () => {
    const { cluster, connection } = await start(1)
    const sales = keepWriting(connection)
    const steps: string[] = []
    for (const _ of [2, 3])
      await joinNode(cluster, connection.care, ({ is, node }) => steps.push(`${node} ${is}`))
    expect(steps).toEqual(['node-2 joining', 'node-2 catching-up', 'node-3 joining', 'node-3 catching-up'])
    expect((await voters(connection)).sort()).toEqual(['node-1', 'node-2', 'node-3'])

    // The first node can be stopped now, because the others have all the data.
    cluster.stopNode('node-1')
    await eventually(() => expect(connection.endpoints).toHaveLength(3))
    await eventually(() => connection.get('sale-0'))
    await cluster.startNode('node-1')

    for (const name of ['node-3', 'node-2']) await dismissNode(cluster, connection.care, name, quiet)
    expect(await voters(connection)).toEqual(['node-1'])
    const { confirmed, longestMs } = await sales.stop()
    expect(longestMs).toBeLessThan(promisedMs(5_000))
    const { count } = await connection.range('sale-', 'sale.', { countOnly: true })
    expect(count).toBeGreaterThanOrEqual(confirmed.length)
    for (const key of [confirmed[0], confirmed.at(-1)]) expect(await connection.get(key ?? '')).toBeDefined()

    await cluster.stop()
    const again = await start(3)
    expect(again.cluster.nodes.map(({ name }) => name)).toEqual(['node-1'])
    expect((await again.connection.range('sale-', 'sale.', { countOnly: true })).count).toBe(count)
  })

  it('keeps an existing voter if a new member is added with its address', async () => {
    const { cluster, connection } = await start(3)
    const peerUrl = cluster.nodes[2]?.peerUrl ?? ''
    await expect(admitMember(connection.care, peerUrl, { start: quiet, withinMs: 1_000 })).rejects.toThrow(
      'exist',
    )
    expect(await voters(connection)).toHaveLength(3)
  })

  it('replaces a node whose data is corrupt', { timeout: 120_000 }, async () => {
    const deaths: string[] = []
    const { cluster, connection } = await start(3, event => {
      if (event.type === 'exited' && event.restartInMs !== undefined) deaths.push(event.name)
    })
    await connection.txn({ compare: [], success: [put('seat', 'sold')] })
    cluster.stopNode('node-2')
    await eventually(() => expect(cluster.nodes[1]?.pid).toBeUndefined())
    writeFileSync(join(dataDir, 'etcd', 'node-2', 'data', 'member', 'snap', 'db'), 'not a database')
    await cluster.startNode('node-2')
    await eventually(() => expect(deaths).toEqual(['node-2', 'node-2']))

    await dismissNode(cluster, connection.care, 'node-2', quiet)
    expect(await joinNode(cluster, connection.care, quiet)).toBe('node-2')
    const alone = connect({
      endpoints: [cluster.nodes.at(-1)?.endpoint ?? ''],
      namespace: 'house/',
      seed: '',
      log: quietLog,
    })
    ends.push(() => alone.close())
    expect((await alone.get('seat'))?.value).toBe('sold')
  })
})
