import { expect, it, onTestFinished } from 'vitest'
import { newId } from '#shared/base/ids'
import type { SecondCashierState } from '#shared/demo/contract'
import { put } from '../../cluster/etcd/txn'
import { drawerKey, keyspace } from '../../data/keyspace'
import { eventRow } from '../../data/replica'
import { systemClock } from '../../platform/clock'
import { quietLog } from '../../tools/testing/log'
import { seats } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import { createSecondCashier } from './second-cashier'
import type { DemoPace } from './work'

/** The venue has 50 places, including its 20 seats. The simulated cashier must leave 20 places unsold. */
const venue = venueForEachTest({ floor: 30 })
const nora = { username: 'nora' }
const quick = { decidingMs: 0, betweenMs: 0, customers: 200 }

async function markAsDemo() {
  const { demo } = keyspace.config
  const value = demo.encode({ seed: 1, asOf: new Date().toISOString(), users: [] })
  await venue.keys.txn({ compare: [], success: [put(demo.key(), value)] })
}

/** @returns the simulated cashier's terminal, and a function that simulates an application start-up for her */
async function atSecondTill() {
  const till = await venue.start('T02', { version: '0.11.0' })
  const desk = { ...till, terminalId: till.id, clock: systemClock, log: quietLog }
  const start = (pace: DemoPace) => {
    const cashier = createSecondCashier({ ...desk, desk: async () => desk, pace })
    onTestFinished(cashier.close)
    return { ...cashier, state: (): SecondCashierState => cashier.watch(undefined, undefined).state() }
  }
  return { till, start, row: () => eventRow(till.replica.state.inventories.get(smallVenue.eventId)) }
}

const closings = async () => (await venue.all(keyspace.closing.prefix())).map(keyspace.closing.read)
const eventually = <T>(look: () => T) => expect.poll(look, { timeout: 60_000 })

it('is refused in a real venue, and writes nothing', async () => {
  const cashier = (await atSecondTill()).start(quick)
  const before = await venue.all('')
  await expect(cashier.turn(nora, { isOn: true })).rejects.toMatchObject({ code: 'DEMONSTRATION_ONLY' })
  expect(cashier.state).toThrow(expect.objectContaining({ code: 'DEMONSTRATION_ONLY' }))
  expect(await venue.all('')).toEqual(before)
})

it('sells alongside an open basket and tray, leaves the last places, and closes her shift with no discrepancy', async () => {
  await markAsDemo()
  const counter = await venue.start('T01')
  await counter.drawers.open(
    { ...nora, role: 'cashier' },
    { operationId: newId(), drawer: 9, floatMinor: 50_00 },
  )
  const basketId = newId()
  await counter.selling.hold(counter.seller, { basketId, orderId: newId(), wanted: seats(4, 5) })
  const tray = () => venue.keys.get(drawerKey(9))
  const before = await tray()
  const { start, row } = await atSecondTill()
  const cashier = start(quick)

  await cashier.turn(nora, { isOn: true })
  await eventually(cashier.state).toMatchObject({ isOn: false, stopped: 'few-left' })
  await eventually(closings).toHaveLength(1)
  await eventually(row).toMatchObject({ sold: cashier.state().tickets, held: 2 })
  expect(row()?.left).toBe(20)
  const seatsTaken = await venue.all(keyspace.claim.prefix(smallVenue.eventId, smallVenue.hall.areaId))
  expect(seatsTaken.length).toBeLessThanOrEqual(10)
  const [closing] = await closings()
  expect(closing?.shift).toMatchObject({ drawer: 10, cashier: 'second.cashier' })
  const orders = (await venue.all(keyspace.order.prefix())).map(keyspace.order.read)
  const takenMinor = orders.reduce((sum, order) => sum + (order.status === 'sold' ? order.totalMinor : 0), 0)
  expect(closing?.shift.counts.map(({ cash }) => cash)).toEqual([{ EUR: takenMinor }])
  expect(counter.selling.basket(basketId)?.lines).toHaveLength(2)
  expect(await tray()).toEqual(before)
})

it('releases her holds when switched off, and is off after a restart, which closes her shift', async () => {
  await markAsDemo()
  const { start, row } = await atSecondTill()
  const slow = start({ ...quick, decidingMs: 600_000 })
  await slow.turn(nora, { isOn: true })
  await eventually(() => row()?.held).toBeGreaterThan(0)
  await slow.turn(nora, { isOn: false })
  await eventually(closings).toHaveLength(1)
  await eventually(row).toMatchObject({ sold: 0, held: 0 })
  await slow.close()

  const ended = start({ ...quick, betweenMs: 600_000 })
  await ended.turn(nora, { isOn: true })
  await eventually(() => ended.state().tickets).toBeGreaterThan(0)
  await ended.close()
  expect(await closings()).toHaveLength(1)
  const next = start({ ...quick, customers: 1 })
  expect(next.state().isOn).toBe(false)
  await eventually(closings).toHaveLength(2)

  await next.turn(nora, { isOn: true })
  await eventually(next.state).toMatchObject({ isOn: false, stopped: 'enough' })
  await eventually(closings).toHaveLength(3)
})
