import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { quietLog as log } from '../../../tools/testing/log'
import { eventually } from '../../../tools/testing/patience'
import { defaultCacheDir } from '../../data-folder'
import { snapshotNode } from '../backup/node-copy'
import { withRestored } from '../backup/try-out'
import { connect } from '../connection'
import type { Connection } from '../model'
import { put } from '../txn'
import { untilAnswered } from '../until-answered'
import {
  type EtcdBinary,
  type LocalCluster,
  type LocalClusterOptions,
  nodeCopies,
  obtainEtcd,
  replaceLeftOut,
  startLocalCluster,
} from './index'
import { readLogEnd } from './log-end'
import { entriesPerSnapshot } from './node-arguments'

let binary: EtcdBinary
let dataDir: string
let running: LocalCluster | undefined

beforeAll(async () => {
  binary = await obtainEtcd({ cacheDir: defaultCacheDir(), log })
})
beforeEach(() => {
  dataDir = mkdtempSync(join(tmpdir(), 'lost-data-'))
})
afterEach(async () => {
  await running?.stop()
  running = undefined
  rmSync(dataDir, { recursive: true, force: true })
})

async function start(options: Partial<LocalClusterOptions> = {}): Promise<LocalCluster> {
  running = await startLocalCluster({ dataDir, nodes: 3, binary, log, ...options })
  return running
}

const dataOf = (name: string) => join(dataDir, 'etcd', name, 'data')
const nodeOf = (cluster: LocalCluster, name: string) => {
  const node = cluster.nodes.find(each => each.name === name)
  if (!node) throw new Error(`There is no ${name}.`)
  return node
}

async function using<T>(cluster: LocalCluster, use: (connection: Connection) => Promise<T>): Promise<T> {
  const connection = connect({ endpoints: cluster.endpoints, namespace: 'house/', seed: 'T01', log })
  try {
    return await use(connection)
  } finally {
    connection.close()
  }
}

const nameOf = (sale: number) => `sale-${String(sale).padStart(3, '0')}`
const patience = () => ({ signal: AbortSignal.timeout(20_000), againMs: 50 })

/** A sale is retried if it went to a hanging node. */
const sell = (cluster: LocalCluster, from: number, to: number) =>
  using(cluster, async connection => {
    for (let n = from; n < to; n++)
      await untilAnswered(
        () => connection.txn({ compare: [], success: [put(nameOf(n), 'sold')] }),
        patience(),
      )
  })
const sales = async (connection: Connection) =>
  (await untilAnswered(() => connection.range('sale-', 'sale.', { countOnly: true }), patience())).count

/** Simulates a power cut: no node shuts down cleanly. */
async function cutPower(cluster: LocalCluster): Promise<void> {
  for (const node of cluster.nodes) if (node.pid !== undefined) node.signal('SIGKILL')
  await cluster.stop()
}

/** Runs three nodes, freezes node-3 for the last ten of thirty sales, then cuts the power. */
async function leaveOneBehind(): Promise<void> {
  const cluster = await start()
  await sell(cluster, 0, 20)
  // A node that was behind starts after the others.
  await expect.poll(() => nodeOf(cluster, 'node-3').pid).toBeDefined()
  nodeOf(cluster, 'node-3').signal('SIGSTOP')
  await sell(cluster, 20, 30)
  await cutPower(cluster)
}

/** The only up-to-date node starts a second late, by which time the others could have elected a leader without it. */
const late = (name: string): Partial<LocalClusterOptions> => ({
  onNode(event) {
    if (event.type !== 'started' || event.name !== name) return
    process.kill(event.pid, 'SIGSTOP')
    setTimeout(() => process.kill(event.pid, 'SIGCONT'), 1_000)
  },
})

describe('a cluster whose nodes lost data', { timeout: 60_000 }, () => {
  it('keeps every sale when a disk is lost and another node was behind', async () => {
    await leaveOneBehind()
    rmSync(dataOf('node-2'), { recursive: true })
    const cluster = await start(late('node-1'))
    expect(await using(cluster, sales)).toBe(30)
    expect(cluster.leftOut).toEqual(['node-2'])

    // Another node replaces the node that was left out, and becomes a voter.
    await using(cluster, ({ care }) => replaceLeftOut(cluster, care))
    expect(cluster.leftOut).toEqual([])
    nodeOf(cluster, 'node-1').signal('SIGSTOP')
    expect(await using(cluster, sales)).toBe(30)
  })

  it('catches up a node that was down for longer than the log reaches back, and treats its data as intact', async () => {
    const first = await start()
    await sell(first, 0, 20)
    await expect.poll(() => nodeOf(first, 'node-3').pid).toBeDefined()
    nodeOf(first, 'node-3').signal('SIGSTOP')
    const [tills, each] = [20, entriesPerSnapshot / 8]
    await Promise.all(
      Array.from({ length: tills }, (_, n) => sell(first, 20 + n * each, 20 + (n + 1) * each)),
    )
    await cutPower(first)
    const isSnapshot = (name: string) => name.endsWith('.snap')
    const snapshotsOf = (name: string) => readdirSync(join(dataOf(name), 'member', 'snap')).filter(isSnapshot)
    expect([snapshotsOf('node-1').length > 0, snapshotsOf('node-3')]).toEqual([true, []])

    // After a restart, the other nodes have only the log entries written since their last snapshots.
    const second = await start()
    expect(second.leftOut).toEqual([])
    await eventually(() => expect(readLogEnd(dataOf('node-3'))?.last.index).toBeGreaterThan(tills * each))
    await cutPower(second)

    rmSync(dataOf('node-1'), { recursive: true })
    const third = await start()
    expect(third.leftOut).toEqual(['node-1'])
    expect(await using(third, sales)).toBe(20 + tills * each)
  })

  it('keeps every sale when a node’s data is replaced with an older copy', async () => {
    const cluster = await start()
    await sell(cluster, 0, 20)
    await cluster.stop()
    cpSync(dataOf('node-2'), join(dataDir, 'yesterday'), { recursive: true })
    await sell(await start(), 20, 25)
    await running?.stop()
    await leaveOneBehind()
    rmSync(dataOf('node-2'), { recursive: true })
    cpSync(join(dataDir, 'yesterday'), dataOf('node-2'), { recursive: true })

    const after = await start(late('node-1'))
    expect(await using(after, sales)).toBe(30)
    expect(after.leftOut).toEqual(['node-2'])
  })

  it('starts no node if only one of three has all the data, and can recover everything from that node', async () => {
    await leaveOneBehind()
    rmSync(dataOf('node-2'), { recursive: true })
    const made = Array.from({ length: 30 }, (_, n) => nameOf(n))
    const copies = await nodeCopies(dataDir, made)
    expect(copies.map(({ name, data, lacks }) => [name, data, lacks])).toEqual([
      ['node-1', 'whole', 0],
      ['node-3', 'whole', expect.toSatisfy(lacks => lacks >= 9 && lacks <= 10)],
      ['node-2', 'none', undefined],
    ])
    rmSync(dataOf('node-3'), { recursive: true })
    const before = readLogEnd(dataOf('node-1'))
    await expect(start()).rejects.toMatchObject({ reason: 'data-lost' })
    expect(readLogEnd(dataOf('node-1'))).toEqual(before)
    expect(existsSync(dataOf('node-2'))).toBe(false)

    const path = join(dataDir, 'all.db')
    const options = { binary, namespace: 'house/', log }
    await snapshotNode(dataOf('node-1'), path, options)
    expect(await withRestored(path, options, sales)).toBe(30)
  })

  it('does not restart a node that lost its data while the others were serving', async () => {
    const cluster = await start()
    await sell(cluster, 0, 5)
    rmSync(dataOf('node-2'), { recursive: true })
    nodeOf(cluster, 'node-2').signal('SIGKILL')
    await eventually(() => expect(cluster.leftOut).toEqual(['node-2']))
    expect(nodeOf(cluster, 'node-2').pid).toBeUndefined()
    await using(cluster, ({ care }) => replaceLeftOut(cluster, care))
    expect(nodeOf(cluster, 'node-2').pid).toBeDefined()
    expect(await using(cluster, sales)).toBe(5)
  })

  it('recovers its node list without cluster.json', async () => {
    const cluster = await start()
    await sell(cluster, 0, 5)
    await cluster.stop()
    const { nodes } = JSON.parse(readFileSync(join(dataDir, 'cluster.json'), 'utf8'))
    rmSync(join(dataDir, 'cluster.json'))
    rmSync(dataOf('node-2'), { recursive: true })
    const after = await start()
    expect(after.endpoints).toEqual(cluster.endpoints)
    expect(after.leftOut).toEqual(['node-2'])
    expect(await using(after, sales)).toBe(5)
    const now = JSON.parse(readFileSync(join(dataDir, 'cluster.json'), 'utf8')).nodes
    expect(now.map((node: object) => ({ ...node, reached: 0 }))).toEqual(
      nodes.map((node: object) => ({ ...node, reached: 0 })),
    )
  })
})
