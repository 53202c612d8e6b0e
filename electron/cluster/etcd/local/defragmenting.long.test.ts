import { once } from 'node:events'
import { existsSync, mkdtempSync, readdirSync, rmSync, watch } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import type { Readable } from 'node:stream'
import { Etcd3 } from 'etcd3'
import { expect, it, onTestFinished } from 'vitest'
import { startCluster } from '../../../tools/testing/cluster'
import { quietLog as log } from '../../../tools/testing/log'
import { defaultCacheDir } from '../../data-folder'
import { connect } from '../connection'
import { put } from '../txn'
import { mirror } from '../watch'
import { obtainEtcd, startLocalCluster } from '.'
import { databasePath } from './database-size'
import { nodeDataPath } from './node-arguments'

it('keeps every key after a power cut during defragmentation, and removes the partial file', {
  timeout: 120_000,
}, async () => {
  const dataDir = mkdtempSync(join(tmpdir(), 'box-office-defragmenting-'))
  onTestFinished(() => rmSync(dataDir, { recursive: true, force: true }))
  const binary = await obtainEtcd({ cacheDir: defaultCacheDir(), log })
  async function start() {
    const cluster = await startLocalCluster({ dataDir, nodes: 1, binary, log })
    const connection = connect({ endpoints: cluster.endpoints, namespace: '', seed: 'T01', log })
    const end = () => {
      connection.close()
      return cluster.stop()
    }
    return { cluster, connection, [Symbol.asyncDispose]: end }
  }
  const folder = dirname(databasePath(nodeDataPath(join(dataDir, 'etcd', 'node-1'))))
  const halfMade = () => readdirSync(folder).filter(name => name.startsWith('db.tmp'))
  const [keys, value] = [60, 'x'.repeat(1_000_000)]

  {
    await using first = await start()
    const { cluster, connection } = first
    for (let n = 0; n < keys; n++) await connection.txn({ compare: [], success: [put(`kept:${n}`, value)] })
    const watcher = watch(folder, (_, name) => {
      if (!name?.startsWith('db.tmp') || !existsSync(join(folder, name))) return
      watcher.close()
      cluster.nodes[0]?.signal('SIGSTOP')
      cluster.stopNode('node-1')
    })
    await expect(connection.care.defragment(cluster.endpoints[0] ?? '')).rejects.toThrow()
  }
  expect(halfMade()).toHaveLength(1)

  await using second = await start()
  let whole = 0
  for await (const { kvs } of second.connection.pages('kept:', { pageSize: 10 }))
    whole += kvs.filter(kv => kv.value === value).length
  expect(whole).toBe(keys)
  expect(halfMade()).toEqual([])
})

it('waits for a defragmentation while other calls to that node time out, and sends it no writes until then', async () => {
  await using cluster = await startCluster()
  const connection = cluster.connection()
  const write = () => connection.txn({ compare: [], success: [put('sale', '')] })
  await write()
  for (const node of cluster.nodes) node.signal('SIGSTOP')
  const defragmented = connection.care.defragment(cluster.endpoints[0] ?? '')
  defragmented.catch(() => {})
  try {
    const [members, refused] = await Promise.all([
      connection.members({ deadlineMs: 300 }),
      write().catch((error: unknown) => error),
    ])
    expect(members).toMatchObject([{ answers: false }])
    expect(refused).toMatchObject({ kind: 'unavailable' })
  } finally {
    for (const node of cluster.nodes) node.signal('SIGCONT')
  }
  await defragmented
  expect(await write()).toMatchObject({ succeeded: true })
})

it('moves its watch to another node when another client defragments the watched node', {
  timeout: 120_000,
}, async () => {
  await using cluster = await startCluster({ nodes: 3 })
  const connection = cluster.connection()
  const write = (key: string, value = '') =>
    connection.txn({ compare: [], success: [put(key, value)] }, { deadlineMs: 20_000 })
  for (let n = 0; n < 30; n++) await write(`kept:${n}`, 'x'.repeat(1_000_000))
  const seen: string[] = []
  const watching = mirror({
    connection,
    prefix: 'sale:',
    log,
    onSnapshot: () => ({ take() {}, done() {} }),
    onChanges: (_, changes) => seen.push(...changes.map(({ key }) => key)),
    onState() {},
  })
  onTestFinished(watching.close)
  await expect.poll(() => watching.state.phase).toBe('live')
  const busy = watching.state.endpoint ?? ''
  const others = (await connection.members()).filter(({ endpoint }) => endpoint !== busy)
  connection.moveTo({ endpoints: [...others.map(({ endpoint }) => endpoint), busy], isInOrder: true })

  // A backup stream that nobody reads blocks defragmentation. The node stays connected but applies no changes.
  const client = new Etcd3({ hosts: busy })
  onTestFinished(() => client.close())
  const backup = await client.maintenance.snapshot()
  await once(
    (backup as unknown as Readable).on('error', () => {}),
    'readable',
  )
  client.maintenance.defragment().catch(() => {})
  const isBusy = async () => (await connection.members()).some(({ answers }) => !answers)
  await expect.poll(isBusy, { timeout: 30_000 }).toBe(true)

  await write('sale:1')
  await expect.poll(() => seen, { timeout: 20_000 }).toEqual(['sale:1'])
  expect([watching.state.endpoint === busy, await isBusy()]).toEqual([false, true])
})
