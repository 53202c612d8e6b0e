import { join } from 'node:path'
import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { systemClock as clock } from '../../platform/clock'
import { begun } from '../../tools/testing/begun'
import { forgetfulFromNow } from '../../tools/testing/forgetting'
import { keptInMemory } from '../../tools/testing/kept'
import { quietLog as log } from '../../tools/testing/log'
import { cash, inHundreds, newSale } from '../../tools/testing/terminal'
import { openSmallVenue, smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import { journalName } from '../selling/journal'
import { keepLostSales } from '../selling/journal/lost-sales'
import { createLostSales } from './lost-sales'
import { recoverLost } from './recover-lost'

const venue = venueForEachTest()
const { eventId, floor } = smallVenue

it('holds the 2,000 places of a lost group sale, and recovers the sale with them', async () => {
  await openSmallVenue(venue.keys, 2_100)
  const own = { terminalId: 'T01', name: 'T01', enrolledAt: new Date().toISOString(), folder: '' }
  await venue.keys.txn({
    compare: [],
    success: [put(keyspace.terminal.key('T01'), keyspace.terminal.encode(own))],
  })
  const till = await venue.start()
  const forget = await forgetfulFromNow(venue.keys)
  const sale = newSale()
  for (const wanted of inHundreds(2_000)) await till.selling.hold(till.seller, { ...sale, wanted })
  await till.selling.commit(till.seller, { ...sale, payments: cash(2_000 * floor.adultMinor) })
  await forget()
  await till.caughtUp()

  const journalPath = join(till.dataDir, journalName)
  const seen = keptInMemory<string>()
  const keeping = begun(keepLostSales({ ...till, terminalId: till.id, clock, journalPath, seen, log }))
  const taken = () => till.replica.state.inventories.get(eventId)?.areas.get('floor')?.claims.counts
  await expect.poll(taken, { timeout: 20_000 }).toMatchObject({ blocked: 2_000, sold: 0 })
  const lostSales = createLostSales({ ...till, terminalId: till.id, clock })
  const step = { operationId: newId(), terminalId: till.id, lostId: sale.orderId }
  await lostSales.bringBack({ username: 'chief' }, step)
  // A retry after a lost response counts as the same step.
  await lostSales.bringBack({ username: 'chief' }, step)
  await expect.poll(taken).toMatchObject({ blocked: 0, sold: 2_000 })
  await keeping.close()
}, 60_000)

it.each([true, false])(
  'recovers lost sales automatically only if the restore requested it: %s',
  async recovers => {
    await openSmallVenue(venue.keys, 10)
    const own = { terminalId: 'T01', name: 'T01', enrolledAt: new Date().toISOString(), folder: '' }
    const { restored } = keyspace.config
    const at = new Date().toISOString()
    await venue.keys.txn({
      compare: [],
      success: [
        put(keyspace.terminal.key('T01'), keyspace.terminal.encode(own)),
        put(restored.key(), restored.encode({ at, by: 'T01', terminalId: 'T01', takenAt: at, recovers })),
      ],
    })
    const till = await venue.start()
    const forget = await forgetfulFromNow(venue.keys)
    const wanted = [
      { pick: 'any' as const, eventId, count: 1, ticketType: floor.ticketType, priceType: 'adult' },
    ]
    const sale = {
      orderId: newId(),
      wanted,
      expectedMinor: floor.adultMinor,
      payments: cash(floor.adultMinor),
    }
    const { order } = await till.selling.sellAtOnce(till.seller, sale)
    await forget()
    await till.caughtUp()

    const journalPath = join(till.dataDir, journalName)
    const seen = keptInMemory<string>()
    const { bringBack } = createLostSales({ ...till, terminalId: till.id, clock })
    const { given } = till.drawers.forSteps
    const recovering = begun(recoverLost({ ...till, terminalId: till.id, clock, given, bringBack, log }))
    const keeping = begun(keepLostSales({ ...till, terminalId: till.id, clock, journalPath, seen, log }))
    const counts = () => till.replica.state.inventories.get(eventId)?.areas.get('floor')?.claims.counts
    await expect.poll(counts).toMatchObject(recovers ? { blocked: 0, sold: 1 } : { blocked: 1, sold: 0 })
    const kv = await venue.keys.get(keyspace.order.key(order.orderId))
    expect(kv && keyspace.order.read(kv)).toEqual(
      recovers ? expect.objectContaining({ number: order.number, status: 'sold' }) : undefined,
    )
    await recovering.close()
    await keeping.close()
  },
)
