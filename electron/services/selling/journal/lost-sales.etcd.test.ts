import { join } from 'node:path'
import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { Connection } from '../../../cluster/etcd/model'
import { put } from '../../../cluster/etcd/txn'
import { claimKey, keyspace } from '../../../data/keyspace'
import { systemClock as clock } from '../../../platform/clock'
import { begun } from '../../../tools/testing/begun'
import { forgetfulFromNow } from '../../../tools/testing/forgetting'
import { keptInMemory } from '../../../tools/testing/kept'
import { quietLog as log } from '../../../tools/testing/log'
import { cash, newSale, seats, type TestTerminal } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'
import { venueForEachTest } from '../../../tools/testing/venue-for-each-test'
import { journalName } from './index'
import { keepLostSales } from './lost-sales'

const venue = venueForEachTest()

const terminalKey = (terminalId: string) => keyspace.terminal.key(terminalId)
/** Writes the records that these terminals would have after running in the cluster. */
async function enrol(...ids: string[]) {
  const tills = ids.map(terminalId =>
    keyspace.terminal.encode({
      terminalId,
      name: terminalId,
      enrolledAt: new Date().toISOString(),
      folder: '',
    }),
  )
  await venue.keys.txn({ compare: [], success: ids.map((id, n) => put(terminalKey(id), tills[n] ?? '')) })
}
const comparedWith = async (id: string) => {
  const kv = await venue.keys.get(terminalKey(id))
  return kv && keyspace.terminal.read(kv).comparedWith
}

function keep(till: TestTerminal, connection: Connection = till.connection) {
  const journalPath = join(till.dataDir, journalName)
  const seen = keptInMemory<string>()
  return begun(keepLostSales({ ...till, connection, terminalId: till.id, clock, journalPath, seen, log }))
}
/** Resolves when the terminal has compared its journal with the cluster. */
const compared = ({ id, replica }: TestTerminal) => expect.poll(() => comparedWith(id)).toBe(replica.epoch)

async function sell({ selling, seller }: TestTerminal, ...slots: number[]) {
  const price = slots.length * smallVenue.hall.adultMinor
  const sale = { orderId: newId(), wanted: seats(...slots), expectedMinor: price, payments: cash(price) }
  return (await selling.sellAtOnce(seller, sale)).order
}
const lostOf = ({ replica }: TestTerminal) => [...replica.state.lostSales.values()]
const claimOn = async (slot: number) => {
  const kv = await venue.keys.get(claimKey({ eventId: 'recital', areaId: 'hall', slot }))
  return kv && keyspace.claim.read(kv)
}

it('blocks the places of sales that the cluster has lost, at a terminal that keeps running', async () => {
  await enrol('T01', 'T02')
  const [till, other] = [await venue.start('T01'), await venue.start('T02')]
  await sell(till, 0)
  const keeping = keep(till)
  await compared(till)
  const resting = keep(other)
  await compared(other)
  await resting.close()

  const forget = await forgetfulFromNow(venue.keys)
  const order = await sell(till, 1, 2)
  await forget()
  await Promise.all([till.caughtUp(), other.caughtUp()])
  // Another till sells one of the lost seats first.
  await sell(other, 2)
  const next = await sell(till, 3)
  expect(next.number).toBe('T01-000003')

  await expect.poll(() => lostOf(other)).toMatchObject([{ lostId: order.orderId, number: 'T01-000002' }])
  await compared(till)
  expect(await claimOn(1)).toMatchObject({ state: 'block', reason: expect.stringContaining('T01-000002') })
  expect(await claimOn(2)).toMatchObject({ state: 'sale', terminalId: 'T02' })
  await expect(other.selling.hold(other.seller, { ...newSale(), wanted: seats(1) })).rejects.toMatchObject({
    code: 'SEAT_TAKEN',
    data: { taken: [{ reason: 'kept for T01-000002, a sale that is missing' }] },
  })
  // The till that is switched off may have lost sales too, so the others wait for it.
  expect(await comparedWith('T02')).toBe('')
  await keeping.close()
})

it('finds them after a crash between the first new sale and the comparison', async () => {
  await enrol('T01')
  const till = await venue.start()
  const forget = await forgetfulFromNow(venue.keys)
  const { orderId } = await sell(till, 1)
  await forget()
  await till.caughtUp()
  await sell(till, 2)
  const { dataDir } = till
  const again = await venue.start('T01', { dataDir })
  const keeping = keep(again)
  await expect.poll(() => lostOf(again)).toMatchObject([{ lostId: orderId }])
  await keeping.close()
})

it('blocks the new place of an exchange that the cluster has lost', async () => {
  await enrol('T01')
  const till = await venue.start()
  const { orderId } = await sell(till, 1)
  const forget = await forgetfulFromNow(venue.keys)
  await exchange(till, orderId, 1, 5)
  await exchange(till, orderId, 5, 6)
  await forget()
  await till.caughtUp()
  const keeping = keep(till)
  await expect.poll(() => lostOf(till).map(({ action }) => action)).toEqual(['exchange', 'exchange'])
  await compared(till)
  expect(await claimOn(1)).toMatchObject({ state: 'sale', orderId })
  expect(await claimOn(5)).toBeUndefined()
  expect(await claimOn(6)).toMatchObject({ state: 'block' })
  await keeping.close()
})

async function exchange({ selling, seller }: TestTerminal, orderId: string, from: number, to: number) {
  const basket = newSale()
  await selling.hold(seller, { ...basket, wanted: seats(to) })
  const places = [{ eventId: 'recital', areaId: 'hall', slot: from }]
  const step = { orderId, operationId: newId(), from: places, basketId: basket.basketId }
  await selling.exchange(seller, { ...step, payments: [], to: { method: 'cash' } })
}

it('blocks the places of lost sales listed by an older terminal, and frees them when it marks them as settled', async () => {
  await enrol('T01')
  const till = await venue.start()
  const forget = await forgetfulFromNow(venue.keys)
  const order = await sell(till, 1)
  await forget()
  await till.caughtUp()
  const keeping = keep(till)
  await compared(till)
  const [lost] = lostOf(till)
  if (!lost) throw new Error('one is listed')
  const { keepsPlaces: _later, ...older } = lost
  const write = (value: typeof lost) =>
    venue.keys.txn({
      compare: [],
      success: [put(keyspace.lost.key('T01', order.orderId), keyspace.lost.encode(value))],
    })
  // The older till writes back the record it read, with one extra field.
  const settled = { at: new Date().toISOString(), by: 'ada' }
  await write({ ...lost, settled })
  await expect.poll(() => claimOn(1)).toBeUndefined()
  await write(older)
  await expect.poll(() => claimOn(1)).toMatchObject({ state: 'block' })
  await keeping.close()
})

it('makes the same number of cluster requests at startup, however long the journal is', async () => {
  await enrol('T01')
  const till = await venue.start()
  for (let slot = 0; slot < 12; slot++) await sell(till, slot)
  const first = keep(till)
  await compared(till)
  await first.close()
  let reads = 0
  const counting: Connection = {
    ...till.connection,
    get(...asked) {
      reads++
      return till.connection.get(...asked)
    },
  }
  const again = await venue.start('T01', { dataDir: till.dataDir, connection: () => counting })
  await again.auditLog.latest()
  const atStart = reads
  const seen = keptInMemory<string>()
  const journalPath = join(till.dataDir, journalName)
  const keeping = begun(keepLostSales({ ...again, terminalId: 'T01', clock, journalPath, seen, log }))
  await expect.poll(() => reads).toBe(atStart + 2)
  // Allow enough time for the terminal to start checking the journal's orders.
  for (let n = 0; n < 3; n++) await again.caughtUp()
  expect(reads).toBe(atStart + 2)
  await keeping.close()
})

it('lists every sale if the cluster was manually restored to before the first one', async () => {
  const forget = await forgetfulFromNow(venue.keys)
  const till = await venue.start()
  const { orderId } = await sell(till, 1)
  await forget()
  // The same venue, containing only the event.
  await enrol('T01')
  const again = await venue.start('T01', { dataDir: till.dataDir })
  const keeping = keep(again)
  await expect.poll(() => lostOf(again)).toMatchObject([{ lostId: orderId }])
  await keeping.close()
})
