import { execFileSync } from 'node:child_process'
import { mkdtemp, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { newId } from '#shared/base/ids'
import type { Connection } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { statesOf } from '../../terminal/states'
import { startCluster, type TestCluster } from '../../tools/testing/cluster'
import { quietLog } from '../../tools/testing/log'
import { eventually } from '../../tools/testing/patience'
import { cash, standing, startTerminal, type TestTerminal } from '../../tools/testing/terminal'
import { openSmallVenue, smallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'
import { keyspace } from '../keyspace'
import { createWarehouse, type Warehouse } from '.'
import { openStore } from './store'

/*
 * Tests the reporting copy the way a terminal runs it: in a separate process that can exit at any moment. The timeout is
 * long because that process takes seconds to start from source and runs at low priority.
 */
vi.setConfig({ testTimeout: 150_000 })

const { adultMinor } = smallVenue.floor
const today = new Date().toISOString().slice(0, 10)

let cluster: TestCluster
let keys: Connection
let till: TestTerminal
let folder: string
let warehouse: Warehouse

beforeAll(async () => {
  cluster = await workerCluster()
})

beforeEach(async () => {
  const namespace = cluster.freshNamespace()
  keys = cluster.connection(namespace)
  await openSmallVenue(keys)
  till = await startTerminal(cluster, { namespace })
  folder = await mkdtemp(join(tmpdir(), 'box-office-warehouse-'))
  warehouse = openWarehouse()
})

afterEach(async () => {
  await warehouse.close()
  await till[Symbol.asyncDispose]()
  await rm(folder, { recursive: true, force: true })
})

const file = () => join(folder, 'warehouse.duckdb')
const openWarehouse = () => createWarehouse({ connection: keys, file: file(), log: quietLog })

const sell = (count: number) =>
  till.selling.sellAtOnce(till.seller, {
    orderId: newId(),
    wanted: standing(count),
    expectedMinor: count * adultMinor,
    payments: cash(count * adultMinor),
  })

/** Today's takings, once the reporting copy is able to answer. */
const taken = async () => {
  const filter = { from: '2020-01-01', until: today }
  const [page] = await warehouse.read([{ names: ['overview'], filter }])
  return page?.reports[0]?.rows[0]?.[4]
}
const untilTaken = (minor: number) =>
  vi.waitFor(async () => expect(await taken()).toBe(minor), { timeout: 50_000, interval: 100 })

it('reports a sale promptly, and recovers after its process is killed at any point', async () => {
  await sell(1)
  await untilTaken(adultMinor)
  for (let sold = 2; sold <= 3; sold++) {
    await sell(1)
    process.kill(warehouse.pid() ?? 0, 'SIGKILL')
    await untilTaken(sold * adultMinor)
  }
})

it('follows the venue’s business-day rule as soon as it changes', async () => {
  const tellDaysIn = (timeZone: string) => {
    const venue = { venueId: 'house', name: 'The House', city: 'Lisbon', capacity: 220, timeZone }
    return keys.txn({
      compare: [],
      success: [put(keyspace.venue.key('house'), keyspace.venue.encode(venue))],
    })
  }
  const hours = async () => (await warehouse.query('SELECT DISTINCT hour FROM orders')).rows[0]?.[0]
  await tellDaysIn('Etc/GMT-2')
  await sell(1)
  await untilTaken(adultMinor)
  const before = Number(await hours())
  await tellDaysIn('Etc/GMT-5')
  await vi.waitFor(async () => expect(await hours()).toBe((before + 3) % 24), {
    timeout: 50_000,
    interval: 100,
  })
})

it('stops when the disk is full without affecting sales, and is rebuilt once there is space', async () => {
  await sell(1)
  await untilTaken(adultMinor)
  const limitFiles = (bytes: string) =>
    execFileSync('prlimit', ['--pid', String(warehouse.pid()), `--fsize=${bytes}:`])
  limitFiles('4096')
  await sell(1)
  await vi.waitFor(() => expect(warehouse.state()).toMatchObject({ phase: 'failed' }), { timeout: 50_000 })
  await sell(1)
  await expect(taken()).rejects.toMatchObject({ code: 'REPORTS_NOT_READY' })
  limitFiles('unlimited')
  await warehouse.rebuild()
  await untilTaken(3 * adultMinor)
})

/** Ways to make the copy's file unreadable. */
const unreadable: Record<string, () => Promise<() => void>> = {
  async 'a broken file'() {
    await writeFile(file(), 'this was a database once')
    return () => {}
  },
  async 'a file that another program has open'() {
    const other = await openStore(file(), 'UTC')
    return () => other.close()
  },
}
it.each(Object.entries(unreadable))('cannot read %s, and rebuilds the copy on request', async (_, make) => {
  await warehouse.close()
  const letGo = await make()
  await sell(2)
  warehouse = openWarehouse()
  await expect(taken()).rejects.toMatchObject({ code: 'REPORTS_NOT_READY' })
  await eventually(() => expect(warehouse.state()).toMatchObject({ phase: 'failed' }))
  letGo()
  await warehouse.rebuild()
  await untilTaken(2 * adultMinor)
})

describe('an idle process', () => {
  const patiently = { timeout: 50_000, interval: 20 }
  const untilEnded = () => vi.waitFor(() => expect(warehouse.pid()).toBeUndefined(), patiently)
  const untilStarted = () => vi.waitFor(() => expect(warehouse.pid()).toBeDefined(), patiently)
  const idleMs = 500

  /** Sells a ticket, reads the report, and waits for the process to end. */
  async function rest(connection = keys) {
    warehouse = createWarehouse({ connection, file: file(), log: quietLog, idleMs })
    await sell(1)
    await untilTaken(adultMinor)
    await untilEnded()
  }

  it('answers the next request without a rebuild, although the history was compacted', async () => {
    let watched = 0
    await rest({
      ...keys,
      openWatch: options =>
        keys.openWatch({
          ...options,
          onResponse(response) {
            options.onResponse(response)
            if (response.changes.length > 0) watched = response.revision
          },
        }),
    })
    /** Makes a change that does not affect the reports, and waits until the application has seen it. */
    const touch = async () => {
      const { revision } = await keys.txn({ compare: [], success: [put('unrelated', '')] })
      await eventually(() => expect(watched).toBeGreaterThanOrEqual(revision))
      return revision
    }
    await touch()
    await keys.compact(await touch())
    expect(warehouse.pid()).toBeUndefined()
    const phases = new Set<string>()
    warehouse.state()
    const { revision } = await keys.txn({ compare: [], success: [put('unrelated', '')] })
    for await (const state of statesOf(warehouse, undefined)) {
      phases.add(state.phase)
      if (state.phase === 'live' && state.revision >= revision) break
    }
    expect(phases).not.toContain('rebuilding')
    expect(await taken()).toBe(adultMinor)
  })

  it('starts again for a sale, without being asked', async () => {
    await rest()
    await sell(1)
    await untilStarted()
    await untilEnded()
    expect(await taken()).toBe(2 * adultMinor)
  })

  it('starts again to replace its file after an erasure', async () => {
    await rest()
    const { erased } = keyspace.config
    const before = await stat(file())
    await keys.txn({
      compare: [],
      success: [put(erased.key(), erased.encode({ at: new Date().toISOString() }))],
    })
    await vi.waitFor(async () => expect((await stat(file())).ino).not.toBe(before.ino), patiently)
  })

  it('answers while the cluster is unreachable', async () => {
    await using stopped = await startCluster({ nodes: 1 })
    for (const node of stopped.nodes) node.signal('SIGKILL')
    const own = cluster.connection(keys.namespace)
    await rest(own)
    own.moveTo({ endpoints: stopped.endpoints, isInOrder: true })
    expect(await taken()).toBe(adultMinor)
  })

  it('keeps running while a page follows it', async () => {
    warehouse = createWarehouse({ connection: keys, file: file(), log: quietLog, idleMs })
    const leaving = new AbortController()
    const pids = new Set<number | undefined>()
    const following = (async () => {
      for await (const _ of statesOf(warehouse, leaving.signal)) pids.add(warehouse.pid())
    })()
    await untilTaken(0)
    await pause(4 * idleMs)
    leaving.abort()
    await following
    expect(pids.size).toBe(1)
    await untilEnded()
  })
})
