import { existsSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { createApp } from '../../application/startup'
import { defaultCacheDir, keptIn } from '../../cluster/data-folder'
import { connect } from '../../cluster/etcd/connection'
import {
  obtainEtcd,
  type RestartableCluster,
  startLocalCluster,
  startRestartable,
} from '../../cluster/etcd/local'
import type { Connection } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { systemClock } from '../../platform/clock'
import { quietLog as log } from '../../tools/testing/log'
import { cash, newSale, seats, startTerminal } from '../../tools/testing/terminal'
import { openSmallVenue } from '../../tools/testing/venue'
import { doubtRestored } from '../mail/after-restore'
import { mailWrites } from '../mail/outbox'
import { createActs } from './acts'
import { listBackups } from './folder'

const namespace = 'house/'
const binary = () => obtainEtcd({ cacheDir: defaultCacheDir(), log })

let dataDir: string
let cluster: RestartableCluster
let keys: Connection

beforeEach(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'box-office-restored-'))
  const etcd = await binary()
  cluster = await startRestartable(() => startLocalCluster({ dataDir, nodes: 1, binary: etcd, log }))
  keys = connect({ endpoints: cluster.endpoints, namespace, seed: 'test', log })
})
afterEach(async () => {
  keys.close()
  await cluster.stop()
  await rm(dataDir, { recursive: true, force: true })
})

async function valuesUnder(prefix: string): Promise<unknown[]> {
  const values: unknown[] = []
  for await (const { kvs } of keys.pages(prefix)) values.push(...kvs.map(({ value }) => JSON.parse(value)))
  return values
}

it('records a restore at the next start if the application was killed before it could do so', async () => {
  await keptIn(dataDir).terminalId.write('T01')
  const till = await startTerminal({ connection: () => keys }, { namespace, dataDir })
  const home = { runBy: 'this-till' as const, nodes: { restart: () => cluster.restart() } }
  const acts = createActs({
    ...till,
    dataDir,
    waitingRecords: keptIn(dataDir).waitingRecords,
    home,
    terminalId: till.id,
    clock: systemClock,
    log,
    binary,
  })
  const folder = join(dataDir, 'backups')
  const way = { by: 'chief', folder, signal: new AbortController().signal, onStep: () => {} }
  const at = new Date().toISOString()
  const message = { about: newId(), kind: 'order', data: {}, queuedAt: at, changedAt: at, dueAt: at }
  const tried = mailWrites(undefined, { ...message, mailId: newId(), state: 'waiting', tries: 1 })
  await keys.txn({ compare: [], success: tried })
  await doubtRestored({ connection: keys, clock: systemClock })
  // Back up before anything is on sale, so that nothing else in the backup identifies the venue.
  await acts.backUp(way, () => 0)
  const [backup] = await listBackups(folder)
  if (!backup) throw new Error('there is a backup')

  await openSmallVenue(keys)
  const ticketKeys = [{ publicKey: 'stolen', since: at, revokedAt: at, revokedBy: 'chief' }]
  const stolen = { terminalId: 'T02', name: 'Foyer', enrolledAt: at, folder: 'foyer:/data', ticketKeys }
  await keys.txn({
    compare: [],
    success: [put(keyspace.terminal.key('T02'), keyspace.terminal.encode(stolen))],
  })
  await till.caughtUp()
  const { orderId } = newSale()
  const sale = { orderId, wanted: seats(1), expectedMinor: 40_00, payments: cash(40_00) }
  await till.selling.sellAtOnce(till.seller, sale)

  const checked = await acts.tryOut(join(folder, backup.name), way.signal)
  await new Promise<void>((killed, reject) => {
    home.nodes.restart = async () => {
      await cluster.restart()
      killed()
      await new Promise(() => {})
    }
    acts.restore(way, { ...way, backup, checked }).catch(reject)
  })
  expect(await valuesUnder('config:restored')).toEqual([])
  till.crash()
  await cluster.stop()

  for (const _start of ['the next one', 'one more']) {
    const app = createApp({ dataDir, namespace, log, version: '0.0.0-test', nodes: 1 })
    await app.ready
    keys = connect({ endpoints: [...(await app.endpoints)], namespace, seed: 'test', log })
    await expect.poll(() => valuesUnder('lost:')).toMatchObject([{ lostId: orderId }])
    await expect.poll(() => existsSync(join(dataDir, 'restore-untold.json'))).toBe(false)
    await expect.poll(() => valuesUnder('mail:')).toMatchObject([{ state: 'uncertain' }])
    expect(await valuesUnder('terminal:T02')).toMatchObject([{ ticketKeys }])
    const trail = await valuesUnder('audit:')
    expect(trail.filter(record => (record as { action: string }).action === 'cluster-restored')).toHaveLength(
      1,
    )
    keys.close()
    await app.close()
  }
}, 120_000)
