import { setTimeout as pause } from 'node:timers/promises'
import { expect, it, vi } from 'vitest'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { workerCluster } from '../../tools/testing/worker-cluster'
import { auditKeyspace } from './audit-keyspace'
import { givingWay, usualWay } from './giving-way'
import { keyspaceRules } from './rules'

/** Runs work in steps, and writes `meanwhile` before each step. @returns whether the work paused after each step */
async function rests(meanwhile: string, way: Partial<typeof usualWay>): Promise<boolean[]> {
  const venue = (await workerCluster()).connection()
  const range = vi.fn(venue.range)
  const giveWay = givingWay({ range }, { ...usualWay, afterMs: 0, ...way })
  const rested: boolean[] = []
  for (let step = 0; step < 4; step++) {
    await venue.txn({ compare: [], success: [put(meanwhile, String(step))] })
    await pause(5)
    const given = giveWay()
    const atOnce = new Promise(resolve => process.nextTick(resolve))
    rested.push(await Promise.race([given.then(() => false), atOnce.then(() => true)]))
    await Promise.all([given, range.mock.results.at(-1)?.value])
  }
  return rested
}

const sale = keyspace.ledger.key('T01')

it('pauses between steps once it has seen a till make a sale', async () => {
  expect(await rests(sale, {})).toEqual([false, false, true, true])
})

it('does not pause when the tills only send heartbeats', async () => {
  expect(await rests(keyspace.presence.key('T01'), {})).toEqual([false, false, false, false])
})

it('delays neither short work nor work that has already paused for long enough', async () => {
  expect(await rests(sale, { afterMs: 600_000 })).toEqual([false, false, false, false])
  expect(await rests(sale, { restsAtMostMs: 1 })).toEqual([false, false, true, false])
})

it('is called by an audit after each page and each rule', async () => {
  const giveWay = vi.fn(async () => {})
  await auditKeyspace((await workerCluster()).connection(), { giveWay })
  expect(giveWay).toHaveBeenCalledTimes(1 + keyspaceRules.length)
})
