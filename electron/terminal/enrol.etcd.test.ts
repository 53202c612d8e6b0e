import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { ClusterFailure, type Connection } from '../cluster/etcd/model'
import { put, remove } from '../cluster/etcd/txn'
import { keyspace } from '../data/keyspace'
import { systemClock as clock } from '../platform/clock'
import { keptInMemory } from '../tools/testing/kept'
import { quietLog as log } from '../tools/testing/log'
import { venueForEachTest } from '../tools/testing/venue-for-each-test'
import { EnrolmentFailure, enrol, recordFolderId, stayEnrolled } from './enrol'
import { keepPresence } from './presence'

const venue = venueForEachTest()

/** This clock makes the twenty-second wait take one second. */
const hasty = { ...clock, monotonic: () => 20 * clock.monotonic() }

it('gives different numbers to two tills that enrol concurrently, even on computers with the same name', async () => {
  const enrolled = (folderId: string) => {
    return enrol(venue.keys, { folder: 'till:/box-office', folderId, id: keptInMemory() }, clock)
  }
  expect(new Set(await Promise.all([enrolled('foyer'), enrolled('bar')])).size).toBe(2)
})

it('records the folder id of a founding till that rejoins by invitation, but not for another folder or twice', async () => {
  const terminalId = await enrol(venue.keys, { folder: 'office:/till', id: keptInMemory() }, clock)
  const recorded = async (folder: string, folderId: string) => {
    await recordFolderId({ connection: venue.keys, terminalId, log }, { folder, folderId })
    const kv = await venue.keys.get(keyspace.terminal.key(terminalId))
    return kv && keyspace.terminal.read(kv).folderId
  }
  expect(await recorded('foyer:/till', 'foyer')).toBeUndefined()
  expect(await recorded('office:/till', 'office')).toBe('office')
  expect(await recorded('office:/till', 'clone')).toBe('office')
})

it('never gives a new till a number that may belong to a till enrolled after the restored backup', async () => {
  const enrolledAt = '2026-11-20T12:00:00Z'
  const awaited = { terminalId: 'T02', name: 'T02', folder: '', enrolledAt, comparedWith: 'the-lost-cluster' }
  const { terminal } = keyspace
  await venue.keys.txn({ compare: [], success: [put(terminal.key('T02'), terminal.encode(awaited))] })
  const enrolled = (folder: string) => enrol(venue.keys, { folder, id: keptInMemory() }, clock)
  expect([await enrolled('office'), await enrolled('foyer')]).toEqual(['T12', 'T13'])
})

it('restarts after a kill, but does not start from a copy of its folder while it is running', {
  timeout: 40_000,
}, async () => {
  const start = (last?: string) => {
    const lastLife = keptInMemory(last)
    const own = { connection: venue.keys, terminalId: 'T01', folder: 'till:/box-office', clock: hasty, log }
    return keepPresence({ ...own, lastLife, onBeat() {} }).then(({ close }) => ({ lastLife, close }))
  }
  const killed = await start()
  const copied = await killed.lastLife.read()
  const running = await start(copied)
  await killed.close()
  await expect(start(copied)).rejects.toThrow(EnrolmentFailure)
  await running.close()
})

it('recognises its own presence key when the response at startup was lost', async () => {
  const lost = async () => {
    throw new ClusterFailure('outcome-unknown', 'The answer was lost')
  }
  const losing: Connection = {
    ...venue.keys,
    leases: { ...venue.keys.leases, revoke: lost },
    txn: async ops => {
      await venue.keys.txn(ops)
      return lost()
    },
  }
  const own = {
    terminalId: 'T01',
    folder: 'till:/box-office',
    life: newId(),
    lastLife: keptInMemory<string>(),
  }
  const start = (connection: Connection) =>
    keepPresence({ ...own, connection, clock: hasty, log, onBeat() {} })
  await expect(start(losing)).rejects.toThrow('The answer was lost')
  const running = await start(venue.keys)
  await running.close()
})

it('is re-enrolled unchanged in a cluster that has lost its record', async () => {
  const line = await venue.proxy()
  const { replica, connection } = await venue.start('T01', { endpoints: [line.address] })
  const stop = stayEnrolled({
    connection,
    replica,
    terminalId: 'T01',
    folder: { folder: 'here' },
    clock,
    log,
  })
  const key = keyspace.terminal.key('T01')
  const foyer = { terminalId: 'T01', name: 'Foyer', folder: 'here', enrolledAt: '2026-11-20T12:00:00Z' }
  const written = await venue.keys.txn({
    compare: [],
    success: [put(key, keyspace.terminal.encode(foyer))],
  })
  await replica.reached(written.revision)

  line.refuse()
  line.cut()
  const { revision } = await venue.keys.txn({ compare: [], success: [remove(key)] })
  await venue.keys.txn({ compare: [], success: [put('config:selling', '{"v":1,"holdTtlMs":60000}')] })
  await venue.keys.compact(revision + 1)
  await line.resume()
  const name = async () => {
    const kv = await venue.keys.get(key)
    return kv && keyspace.terminal.read(kv).name
  }
  await expect.poll(name, { timeout: 20_000 }).toBe('Foyer')
  stop()
})
