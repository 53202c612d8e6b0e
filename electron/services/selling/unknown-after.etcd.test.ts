import { appendFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, beforeAll, beforeEach, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { ClusterFailure } from '../../cluster/etcd/model'
import { remove, writesIn } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { systemClock } from '../../platform/clock'
import type { TestCluster } from '../../tools/testing/cluster'
import { cash, newSale, seats, startTerminal, type TestTerminal } from '../../tools/testing/terminal'
import { openSmallVenue, smallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'

const { hall } = smallVenue

let cluster: TestCluster
let namespace: string
let till: TestTerminal
/**
 * What happens to the till's calls. A call can be applied but unanswered, left in flight, or rejected outright. It can
 * also fail with an out-of-space error, either before or after being applied.
 */
let line: 'whole' | 'answers-lost' | 'delayed' | 'down' | 'full' | 'filling'
let aheadMs: number
/** A key that is deleted just before the till's next write, as if a backup had been restored. */
let lostKey: string | undefined

beforeAll(async () => {
  cluster = await workerCluster()
})

beforeEach(async () => {
  namespace = cluster.freshNamespace()
  await openSmallVenue(cluster.connection(namespace))
  line = 'whole'
  aheadMs = 0
  lostKey = undefined
  const clock = {
    ...systemClock,
    now: () => systemClock.now() + aheadMs,
    monotonic: () => systemClock.monotonic() + aheadMs,
  }
  till = await startTerminal({ connection: behindTheLine }, { namespace, clock })
})

afterEach(() => till[Symbol.asyncDispose]())

const behindTheLine: TestCluster['connection'] = (...wanted) => {
  const connection = cluster.connection(...wanted)
  const notTaken = () => Promise.reject(new ClusterFailure('unavailable', 'nobody took it'))
  return {
    ...connection,
    get: (...call) => (line === 'down' ? notTaken() : connection.get(...call)),
    async txn(...call) {
      if (line === 'down') return notTaken()
      if (lostKey && writesIn(call[0].success).length > 0)
        await connection.txn({ compare: [], success: [remove(lostKey)] })
      if (line === 'whole' || writesIn(call[0].success).length === 0) return connection.txn(...call)
      if (line === 'answers-lost' || line === 'filling') await connection.txn(...call)
      if (line === 'full' || line === 'filling')
        throw new ClusterFailure('outcome-unknown', 'full', 'no-space')
      // Move the clock past the resend deadline.
      aheadMs += 60_000
      throw new ClusterFailure('outcome-unknown', 'the answer is lost')
    },
  }
}

async function held(...slots: number[]) {
  const sale = newSale()
  await till.selling.hold(till.seller, { ...sale, wanted: seats(...slots) })
  return { ...sale, payments: cash(slots.length * hall.adultMinor) }
}

it('does not report a sale as failed when a retry cannot connect and an earlier copy may still arrive', async () => {
  const sale = await held(0)
  line = 'answers-lost'
  await expect(till.selling.commit(till.seller, sale)).rejects.toMatchObject({ kind: 'outcome-unknown' })
  line = 'down'
  await expect(till.selling.commit(till.seller, sale)).rejects.toMatchObject({ kind: 'outcome-unknown' })
  line = 'whole'
  expect((await till.selling.settle(sale.orderId))?.order.status).toBe('sold')
})

it('does not report a step as failed when a retry cannot connect and an earlier copy may still arrive', async () => {
  const { orderId, ...sale } = await held(0)
  await till.selling.commit(till.seller, { ...sale, orderId })
  const step = { orderId, operationId: newId() }
  line = 'answers-lost'
  await expect(till.selling.void(till.seller, step)).rejects.toMatchObject({ kind: 'outcome-unknown' })
  line = 'down'
  await expect(till.selling.void(till.seller, step)).rejects.toMatchObject({ kind: 'outcome-unknown' })
  line = 'whole'
  expect((await till.selling.settleStep(step))?.status).toBe('void')
})

it.each(['answers-lost', 'delayed'] as const)(
  'gives a definite answer to a reservation that is retried after its deadline (%s)',
  async first => {
    const { basketId, orderId } = await held(0)
    const until = new Date(systemClock.now() + 30_000).toISOString()
    const reserve = () =>
      till.selling.reserve(till.seller, { basketId, orderId, until, customerName: 'Ines' })
    line = first
    await expect(reserve()).rejects.toMatchObject({ kind: 'outcome-unknown' })
    line = 'whole'
    if (first === 'delayed') await expect(reserve()).rejects.toMatchObject({ code: 'ORDER_ABANDONED' })
    else expect((await reserve()).order).toMatchObject({ status: 'reserved', reservedUntil: until })
  },
)

it('returns the existing order when an invoice is retried after its due date', async () => {
  const { basketId, orderId } = await held(0)
  const dueAt = new Date(systemClock.now() + 30_000).toISOString()
  const to = { name: 'A School', street: 'Lane 1', postalCode: '1010', city: 'Town', country: 'AT' }
  const invoice = () => till.selling.invoice(till.seller, { basketId, orderId, to, dueAt })
  line = 'answers-lost'
  await expect(invoice()).rejects.toMatchObject({ kind: 'outcome-unknown' })
  line = 'whole'
  expect((await invoice()).order).toMatchObject({ orderId, invoice: { dueAt } })
})

it('refuses a step whose order a restore removes after it was read', async () => {
  const sale = await held(0)
  await till.selling.commit(till.seller, sale)
  lostKey = keyspace.order.key(sale.orderId)
  const step = { orderId: sale.orderId, operationId: newId() }
  await expect(till.selling.void(till.seller, step)).rejects.toMatchObject({ code: 'NOT_FOUND' })
})

it('reports a request that was never sent as not done', async () => {
  const sale = await held(0)
  line = 'down'
  await expect(till.selling.commit(till.seller, sale)).rejects.toMatchObject({ kind: 'unavailable' })
  line = 'whole'
  await till.selling.commit(till.seller, sale)
  const step = { orderId: sale.orderId, operationId: newId() }
  line = 'down'
  await expect(till.selling.void(till.seller, step)).rejects.toMatchObject({ kind: 'unavailable' })
})

it('reports immediately whether a full store has applied a sale or a step', async () => {
  const sale = await held(0)
  const step = { orderId: sale.orderId, operationId: newId() }
  line = 'full'
  await expect(till.selling.commit(till.seller, sale)).rejects.toMatchObject({ code: 'STORAGE_FULL' })
  line = 'filling'
  expect((await till.selling.commit(till.seller, sale)).order.number).toBe('T01-000001')
  line = 'full'
  await expect(till.selling.void(till.seller, step)).rejects.toMatchObject({ code: 'STORAGE_FULL' })
  line = 'filling'
  await till.selling.void(till.seller, step)
  line = 'whole'
  expect((await till.selling.settleStep(step))?.status).toBe('void')
  expect((await till.selling.commit(till.seller, await held(0))).order.number).toBe('T01-000002')
})

it('does not trust a read of a full store while an earlier copy may arrive', async () => {
  const sale = await held(0)
  line = 'delayed'
  await expect(till.selling.commit(till.seller, sale)).rejects.toMatchObject({ kind: 'outcome-unknown' })
  line = 'full'
  await expect(till.selling.commit(till.seller, sale)).rejects.toMatchObject({ kind: 'outcome-unknown' })
  line = 'whole'
})

it('restarts with a journalled step whose order is missing, as after a restore', async () => {
  const { dataDir } = till
  await till.selling.close()
  till.crash()
  const lost = { t: 'step', operationId: newId(), orderId: newId(), at: new Date().toISOString() }
  await appendFile(join(dataDir, 'journal.ndjson'), `${JSON.stringify(lost)}\n`)
  await using again = await startTerminal(cluster, { namespace, dataDir })
  expect(await again.selling.settleStep(lost)).toBeUndefined()
  await again.selling.hold(again.seller, { ...newSale(), wanted: seats(0) })
})
