import { expect, it } from 'vitest'
import { slotState } from '#shared/selling/occupancy'
import { setSlot } from '../../data/replica/packed-claims'
import { systemClock } from '../../platform/clock'
import { answerIntegrityChecks } from '../../services/cluster/integrity-check/answering'
import { keepPresence } from '../../terminal/presence'
import { startFaultProxy } from '../../tools/testing/fault-proxy'
import { keptInMemory } from '../../tools/testing/kept'
import { quietLog as log } from '../../tools/testing/log'
import { cash, newSale, seats, startTerminal, type TestTerminal } from '../../tools/testing/terminal'
import { openSmallVenue, smallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'
import { askTerminals, compared } from './ask-terminals'
import { auditKeyspace } from './audit-keyspace'

/** Publishes a terminal's presence and makes it respond to integrity checks. @returns a function that stops it */
async function present({ connection, replica, id: terminalId }: TestTerminal) {
  const { close } = await keepPresence({
    connection,
    terminalId,
    folder: terminalId,
    lastLife: keptInMemory(),
    clock: systemClock,
    log,
    onBeat: () => {},
  })
  const stop = answerIntegrityChecks({ connection, replica, terminalId, log })
  return async () => {
    stop()
    await close()
  }
}

it('reports a terminal that disagrees with the cluster, and one that does not respond', async () => {
  const cluster = await workerCluster()
  const namespace = cluster.freshNamespace()
  const connection = cluster.connection(namespace)
  await openSmallVenue(connection)
  await using line = await startFaultProxy(cluster.endpoints[0] ?? '')
  await using north = await startTerminal(cluster, { namespace, id: 'T01' })
  await using south = await startTerminal(cluster, { namespace, id: 'T02' })
  await using frozen = await startTerminal(cluster, { namespace, id: 'T03', endpoints: [line.address] })
  const stops = [await present(north), await present(south), await present(frozen)]
  const { orderId } = newSale()
  const sale = { orderId, wanted: seats(3, 4), expectedMinor: 80_00, payments: cash(80_00) }
  await north.selling.sellAtOnce(north.seller, sale)

  const look = async () => {
    const everywhere = (await askTerminals(connection, log)) ?? expect.unreachable()
    const { violations, revision } = await auditKeyspace(connection, everywhere)
    expect(revision).toBe(everywhere.revision)
    return { violations, terminals: compared(everywhere, violations) }
  }
  expect(await look()).toEqual({
    violations: [],
    terminals: { same: ['T01', 'T02', 'T03'], differ: [], silent: [] },
  })

  line.stall('requests', 'answers')
  const hall = south.replica.state.inventories.get(smallVenue.eventId)?.areas.get(smallVenue.hall.areaId)
  if (!hall) throw new Error('there is no hall')
  setSlot(hall.claims, 4, slotState.free)
  expect(await look()).toEqual({
    violations: [
      {
        rule: 'terminal-counts',
        keys: ['area:recital:hall', 'terminal:T02'],
        detail: 'T02: 1 sold shown, 2 stored',
        message: expect.objectContaining({ code: 'finding.countsDiffer' }),
      },
    ],
    terminals: { same: ['T01'], differ: ['T02'], silent: ['T03'] },
  })
  await line.resume()
  const left = await Promise.all(['proof:', 'shown:'].map(prefix => connection.range(prefix, `${prefix}~`)))
  expect(left.map(({ count }) => count)).toEqual([0, 0])
  for (const stop of stops) await stop()
})
