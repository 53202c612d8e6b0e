import { expect, it } from 'vitest'
import { put, remove } from '../cluster/etcd/txn'
import { keyspace } from '../data/keyspace'
import { systemClock } from '../platform/clock'
import { venueForEachTest } from '../tools/testing/venue-for-each-test'

const venue = venueForEachTest()
const dayMs = 86_400_000

/** Writes one heartbeat for each terminal, with its clock this far ahead. */
async function beat(clocks: Record<string, number>) {
  const leaseId = await venue.keys.leases.grant(60)
  await venue.keys.txn({
    compare: [],
    success: Object.entries(clocks).map(([terminalId, aheadMs]) => {
      const clock = new Date(Date.now() + aheadMs).toISOString()
      const presence = { terminalId, folder: `${terminalId}:/till`, clock, beat: 1 }
      return put(keyspace.presence.key(terminalId), keyspace.presence.encode(presence), { leaseId })
    }),
  })
}

it('reports a terminal whose clock is off for as long as it is present', async () => {
  const { clock, caughtUp } = await venue.start('T01')
  await beat({ T01: 0, T02: dayMs })
  await caughtUp()
  expect(clock.deviations()).toMatchObject([{ terminalId: 'T02', isSure: false }])
  await venue.keys.txn({ compare: [], success: [remove(keyspace.presence.key('T02'))] })
  await caughtUp()
  expect(clock.deviations()).toEqual([])
})

it('is not outvoted by the heartbeats of tills that stopped yesterday, or by ones that arrive late', async () => {
  await beat({ T02: -dayMs, T03: -dayMs })
  const { clock, caughtUp } = await venue.start('T01')
  await beat({ T01: 0 })
  await caughtUp()
  expect(clock.offsetMs()).toBe(0)
  await beat({ T01: -dayMs, T02: -dayMs, T03: -dayMs })
  await caughtUp()
  expect(clock.offsetMs()).toBe(0)
})

it('drops its correction at the moment when the computer’s clock is put right', async () => {
  let aheadMs = dayMs
  const computer = { ...systemClock, now: () => Date.now() + aheadMs }
  const { clock, caughtUp } = await venue.start('T01', { clock: computer })
  await beat({ T01: dayMs, T02: 0, T03: 0 })
  await caughtUp()
  expect(Math.abs(clock.now() - Date.now())).toBeLessThan(60_000)
  aheadMs = 0
  expect(Math.abs(clock.now() - Date.now())).toBeLessThan(60_000)
})
