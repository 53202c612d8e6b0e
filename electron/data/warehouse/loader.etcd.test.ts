import { mkdtemp, readdir, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { newId } from '#shared/base/ids'
import type { Order } from '#shared/orders/order'
import type { Connection } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import type { TestCluster } from '../../tools/testing/cluster'
import { eventually } from '../../tools/testing/patience'
import { keepReportingCopy } from '../../tools/testing/reporting-copy'
import {
  cash,
  newSale,
  seats,
  standing,
  startTerminal,
  type TestTerminal,
} from '../../tools/testing/terminal'
import { openSmallVenue, smallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'
import { openStoreFile } from './store-file'

const { eventId, hall } = smallVenue

let cluster: TestCluster
let keys: Connection
let till: TestTerminal
let folder: string

beforeAll(async () => {
  cluster = await workerCluster()
})

beforeEach(async () => {
  const namespace = cluster.freshNamespace()
  keys = cluster.connection(namespace)
  await openSmallVenue(keys)
  till = await startTerminal(cluster, { namespace })
  folder = await mkdtemp(join(tmpdir(), 'box-office-warehouse-'))
})

afterEach(async () => {
  await till[Symbol.asyncDispose]()
  await rm(folder, { recursive: true, force: true })
})

const start = (file?: string) => keepReportingCopy(keys, file)

async function sell(...slots: number[]): Promise<Order> {
  const sale = newSale()
  await till.selling.hold(till.seller, { ...sale, wanted: seats(...slots) })
  const payments = cash(slots.length * hall.adultMinor)
  return (await till.selling.commit(till.seller, { ...sale, payments })).order
}

const giveBack = ({ orderId }: Order, slot: number) =>
  till.selling.refund(till.seller, {
    orderId,
    operationId: newId(),
    amountMinor: hall.adultMinor,
    to: { method: 'cash' },
    places: [{ eventId, areaId: hall.areaId, slot }],
  })

const block = (slot: number) =>
  till.selling.blocks.block(till.seller, {
    operationId: newId(),
    eventId,
    ranges: [{ areaId: hall.areaId, first: slot, last: slot }],
    kind: 'press',
    reason: 'The Evening Post',
  })

it('row 28: the warehouse matches a fresh read of the cluster after every change', async () => {
  const before = await sell(0, 1)
  await block(9)
  await using live = await start()
  await live.content()
  await giveBack(before, 0)
  const voided = await sell(2)
  await till.selling.void(till.seller, { orderId: voided.orderId, operationId: newId() })
  await till.selling.sellAtOnce(till.seller, {
    orderId: newId(),
    wanted: standing(3),
    expectedMinor: 45_00,
    payments: cash(45_00),
  })
  await block(10)
  await using anew = await start()
  const content = await live.content()
  expect(content).toEqual(await anew.content())
  expect(content).toMatchObject({ orders: { length: 3 }, tickets: { length: 8 }, blocks: { length: 2 } })
})

it('resumes from its last revision after a restart, without rebuilding', async () => {
  const file = join(folder, 'warehouse.duckdb')
  const order = await sell(0)
  {
    await using first = await start(file)
    await first.content()
  }
  await giveBack(order, 0)
  await sell(1, 2)
  await using second = await start(file)
  await using anew = await start()
  expect(await second.content()).toEqual(await anew.content())
  expect(second.states.map(({ phase }) => phase)).not.toContain('rebuilding')
})

it('can be read immediately after the process starts, even if nothing was sold in between', async () => {
  const file = join(folder, 'warehouse.duckdb')
  {
    await using first = await start(file)
    await first.content()
  }
  await keys.txn({ compare: [], success: [put('nothing-for-reports', '')] })
  const young = vi.spyOn(performance, 'now').mockReturnValue(1_000)
  onTestFinished(() => young.mockRestore())
  await using second = await start(file)
  await eventually(() => expect(second.states).toMatchObject([{ phase: 'live' }]))
  young.mockRestore()
})

it('rebuilds if the cluster no longer has the changes since its last revision', async () => {
  const file = join(folder, 'warehouse.duckdb')
  {
    await using first = await start(file)
    await first.content()
  }
  await sell(0)
  await sell(1)
  const { revision } = await keys.range('', '\0', { limit: 1 })
  await keys.compact(revision)
  await using second = await start(file)
  await using anew = await start()
  expect(await second.content()).toEqual(await anew.content())
  expect(second.states.map(({ phase }) => phase)).toContain('rebuilding')
})

it('leaves no draft behind when a purge fails, and waits an hour before retrying', async () => {
  const file = await openStoreFile(join(folder, 'warehouse.duckdb'))
  onTestFinished(file.close)
  await file.askForPurge()
  // Without the marker table, copying fails after the draft has been written.
  await file.writer.run('DROP TABLE to_purge')
  await expect(file.purge(0)).rejects.toThrow('to_purge')
  expect(await readdir(folder)).toEqual(['warehouse.duckdb'])
  await expect(file.purge(3_599_999)).resolves.toBeUndefined()
  await expect(file.purge(3_600_000)).rejects.toThrow('to_purge')
})
