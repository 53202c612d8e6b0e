import { readlinkSync } from 'node:fs'
import { type FileHandle, open } from 'node:fs/promises'
import { expect, it, onTestFinished, vi } from 'vitest'
import { keyspace } from '../../../data/keyspace'
import { cash, newSale, standing } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'
import { venueForEachTest } from '../../../tools/testing/venue-for-each-test'
import { openRecovery } from '../recovery'
import { readRestoreEpoch } from '../recovery/restore-epoch'
import { ordersOf } from './change'

const venue = venueForEachTest()

function oneStanding() {
  const expectedMinor = smallVenue.floor.adultMinor
  return { orderId: newSale().orderId, wanted: standing(1), expectedMinor, payments: cash(expectedMinor) }
}

it('journals a sale without any extra request', async () => {
  const plain = await venue.start('T02')
  const raw = venue.cluster.connection(venue.namespace)
  const recovery = await openRecovery({ ...plain, connection: raw })
  onTestFinished(() => recovery.close())
  await recovery.untilOver()
  const { selling, seller } = await venue.start('T01', { connection: () => recovery.connection })
  const spies = (['get', 'range', 'txn'] as const).map(call => vi.spyOn(raw, call))
  const sold: string[] = []
  async function requestsOfSale() {
    for (const spy of spies) spy.mockClear()
    const sale = oneStanding()
    await selling.sellAtOnce(seller, sale)
    sold.push(sale.orderId)
    return spies.map(spy => spy.mock.calls.length)
  }
  // The first sales overlap with the till's start-up reads.
  await expect.poll(requestsOfSale, { interval: 1_000 }).toEqual([0, 0, 1])
  await recovery.close()
  const noted: string[] = []
  for await (const line of recovery.journal.lines())
    noted.push(...ordersOf(line).map(({ orderId }) => orderId))
  expect(noted).toEqual(sold)
})

it.runIf(process.platform === 'linux')(
  'keeps selling while a flush of the change journal hangs (needs /proc)',
  async () => {
    const recovery = await openRecovery(await venue.start('T02'))
    onTestFinished(() => recovery.close())
    await recovery.untilOver()
    const { selling, seller } = await venue.start('T01', { connection: () => recovery.connection })
    await using file = await open(import.meta.filename)
    const files: FileHandle = Object.getPrototypeOf(file)
    const { datasync } = files
    const hanging: (() => void)[] = []
    const flush = vi.spyOn(files, 'datasync').mockImplementation(function (this: FileHandle) {
      const isOfChanges = readlinkSync(`/proc/self/fd/${this.fd}`).endsWith('.till.ndjson')
      return isOfChanges ? new Promise(flushed => hanging.push(flushed)) : datasync.call(this)
    })
    onTestFinished(() => {
      flush.mockRestore()
      for (const flushed of hanging) flushed()
    })

    await selling.sellAtOnce(seller, oneStanding())
    await expect.poll(() => hanging).not.toEqual([])
    await selling.sellAtOnce(seller, oneStanding())
    expect(await venue.all('order:')).toHaveLength(2)
  },
)

it('detects nodes that have come back with data from an earlier restore epoch', async () => {
  const recovery = await openRecovery(await venue.start())
  await recovery.untilOver()
  await recovery.close()
  const [{ eraId = '' } = {}] = (await venue.all('era:')).map(keyspace.era.read)
  const wentBack = async (past: Record<string, number>) =>
    (await readRestoreEpoch(venue.keys, { eraId: 'another', past, revision: 1 })).wentBack
  expect([await wentBack({ [eraId]: 1 }), await wentBack({})]).toEqual([true, false])
})
