import { afterEach, beforeEach, expect, it } from 'vitest'
import { businessDays } from '#shared/base/business-day'
import { newId } from '#shared/base/ids'
import type { Connection } from '../../cluster/etcd/model'
import { caughtUp } from '../../tools/testing/caught-up'
import { quietLog } from '../../tools/testing/log'
import { cash, newSale, seats, startTerminal, type TestTerminal } from '../../tools/testing/terminal'
import { openSmallVenue, smallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'
import { keyspace } from '../keyspace'
import { startLoader } from './loader'
import { readReport } from './reports/read'
import { openStore, type Store } from './store'

/* Tests the record of how baskets ended. Only a running loader can record this, because etcd does not keep ended baskets. */

const { hall } = smallVenue

let keys: Connection
let till: TestTerminal
let hasty: TestTerminal
let store: Store

beforeEach(async () => {
  const cluster = await workerCluster()
  const namespace = cluster.freshNamespace()
  keys = cluster.connection(namespace)
  await openSmallVenue(keys)
  till = await startTerminal(cluster, { namespace })
  hasty = await startTerminal(cluster, { namespace, id: 'T02', holdTtlMs: 1_000 })
  store = await openStore(':memory:', 'UTC')
})

afterEach(async () => {
  store.close()
  await till[Symbol.asyncDispose]()
  await hasty[Symbol.asyncDispose]()
})

async function start() {
  const loader = await startLoader({
    connection: keys,
    store,
    momentOf: businessDays('UTC', '00:00'),
    log: quietLog,
    onState: () => {},
  })
  await caughtUp(keys, loader)
  return loader
}

async function hold({ selling, seller }: TestTerminal, ...slots: number[]) {
  const sale = newSale()
  await selling.hold(seller, { ...sale, wanted: seats(...slots) })
  return sale
}

/** How baskets ended and how many tickets they held, once `loader` has caught up. */
async function abandoned(loader: Awaited<ReturnType<typeof start>>) {
  await caughtUp(keys, loader)
  const filter = { from: '2020-01-01', until: '2999-12-31' }
  const rows = await readReport(store, 'abandoned', filter)
  return rows.map(([, step, baskets, tickets]) => [step, baskets, tickets])
}

it('records how abandoned baskets ended, and keeps this across a rebuild', async () => {
  const loader = await start()
  const { selling, seller } = till
  const sold = await hold(till, 0)
  await selling.release((await hold(till, 1, 2)).basketId)
  await selling.commit(seller, { ...sold, payments: cash(hall.adultMinor) })
  const reserved = await hold(till, 3)
  await selling.reserve(seller, { ...reserved, until: new Date(Date.now() + 3_600_000).toISOString() })
  const open = await hold(till, 4)
  await hold(hasty, 5, 6, 7)
  await expect
    .poll(() => abandoned(loader), { timeout: 30_000 })
    .toEqual([
      ['ran-out', 1, 3],
      ['put-back', 1, 2],
    ])
  await loader.close()

  await store.clear()
  const anew = await start()
  expect(await abandoned(anew)).toHaveLength(2)
  await selling.release(open.basketId)
  expect(await abandoned(anew)).toEqual([
    ['put-back', 2, 3],
    ['ran-out', 1, 3],
  ])
  await anew.close()
})

it('counts a parked and recalled basket only by its final outcome', async () => {
  const loader = await start()
  const { selling, seller } = till
  async function recalled(...slots: number[]) {
    const [{ basketId }, aside, sale] = [await hold(till, ...slots), newId(), newSale()]
    await selling.baskets.putAside(seller, { basketId, newBasketId: aside, customerName: 'Byrne' })
    const from = { terminalId: till.id, basketId: aside }
    await selling.baskets.recall(seller, { ...from, newBasketId: sale.basketId, orderId: sale.orderId })
    return sale
  }
  await selling.commit(seller, { ...(await recalled(0)), payments: cash(hall.adultMinor) })
  await selling.release((await recalled(1, 2)).basketId)
  await recalled(3)
  expect(await abandoned(loader)).toEqual([['put-back', 1, 2]])
  await loader.close()
})

it('does not count a basket as abandoned if a restore brought it back or removed it', async () => {
  const { selling, seller } = till
  const ofBackup = await hold(till, 0, 1)
  const loader = await start()
  const [{ basketId }, newBasketId] = [await hold(till, 2), newId()]
  await selling.baskets.putAside(seller, { basketId, newBasketId, customerName: 'Byrne' })
  await caughtUp(keys, loader)
  await loader.close()
  await keys.leases.revoke((await keys.get(keyspace.basket.key(till.id, newBasketId)))?.leaseId ?? '')

  await store.clear()
  const anew = await start()
  await selling.release(ofBackup.basketId)
  expect(await abandoned(anew)).toEqual([])
  await anew.close()
})

it('keeps the ended baskets in a copy made by 0.10.0', async () => {
  const loader = await start()
  await till.selling.release((await hold(till, 0)).basketId)
  await caughtUp(keys, loader)
  await loader.close()
  await store.read(connection => connection.run('COMMIT; ALTER TABLE holds DROP COLUMN moved_from'))
  await store.clear()
  const anew = await start()
  expect(await abandoned(anew)).toEqual([['put-back', 1, 1]])
  await anew.close()
})
