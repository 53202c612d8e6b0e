import { setTimeout as pause } from 'node:timers/promises'
import { newId } from '#shared/base/ids'
import { backgroundJob } from '../../../cluster/background-job'
import { allUnder } from '../../../cluster/etcd/all-under'
import { writeAll } from '../../../cluster/etcd/bulk'
import type { Connection } from '../../../cluster/etcd/model'
import { get } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { createReplica } from '../../../data/replica'
import { systemClock as clock } from '../../../platform/clock'
import { exceptionsAt } from '../../../services/door/views'
import { openBooks, saleEntries } from '../../../services/orders'
import { createOrders } from '../../../services/orders/service'
import type { Running } from '../../../terminal/running'
import { openArena } from '../../bench/arena'
import type { TestCluster } from '../../testing/cluster'
import { bringToTonight, enrolSigner, startDoor, type TestDoor } from '../../testing/door'
import { type FaultProxy, startFaultProxy } from '../../testing/fault-proxy'
import { quietLog as log } from '../../testing/log'

const eventId = 'arena'
const settledWithinMs = 120_000

export type CabledDoor = TestDoor & { cables: FaultProxy[] }

/** A sold-out performance in a namespace of its own, with the codes of its tickets. */
export async function openEvening(cluster: TestCluster, tickets: number, running: Running) {
  const keys = cluster.connection()
  await openArena(keys, eventId, tickets)
  await bringToTonight(keys, eventId)
  const signer = await enrolSigner(keys, 'F01')
  const books = openBooks('F01')
  const at = new Date().toISOString()
  const codes: string[] = []
  function* sales() {
    const line = {
      eventId,
      areaId: 'floor',
      areaName: 'Floor',
      placeLabel: 'Floor',
      eventName: 'Arena',
      eventStart: at,
    }
    const price = {
      ticketType: 'standing',
      ticketName: 'Standing',
      priceType: 'adult',
      priceName: 'Adult',
      priceMinor: 15_00,
    }
    for (let first = 0; first < tickets; first += 2) {
      const orderId = newId()
      const lines = [first, first + 1]
        .filter(slot => slot < tickets)
        .map(slot => ({ ...line, ...price, slot }))
      codes.push(...lines.map(one => signer.sign({ ...one, orderId, issue: 1 })))
      yield* saleEntries(books, {
        orderId,
        startedAt: at,
        settledAt: at,
        seller: 'bench',
        sellerName: 'Bench',
        currency: 'EUR',
        lines,
        paid: { method: 'other' },
      })
    }
  }
  await writeAll({ connection: keys, entries: sales() })

  // The doors can share one replica, because none of its data changes during the evening.
  const replica = running.add(createReplica({ connection: keys, log, now: clock.now }))
  await replica.ready

  /** A door with its own list and heartbeat, and a link to each node. */
  async function openDoor(terminalId: string, wrap = (connection: Connection) => connection) {
    const cables = (await Promise.all(cluster.endpoints.map(startFaultProxy))).map(cable =>
      running.add(cable),
    )
    const endpoints = cables.map(({ address }) => address)
    const connection = wrap(running.add(cluster.connection(keys.namespace, { seed: terminalId, endpoints })))
    const terminal = { connection, replica, terminalId, clock, log }
    const door = running.add(await startDoor({ ...terminal, orders: createOrders(terminal) }, { eventId }))
    const work = async () =>
      void (await connection.txn({ compare: [], success: [get(keyspace.event.key(eventId))] }))
    const heartbeat = running.add(
      backgroundJob(terminal, { name: 'beat', does: 'beat', everyMs: 2_000, againMs: 500, work }),
    )
    for (const one of [heartbeat, door.following, door.link.handingIn]) one.begin()
    return { ...door, cables }
  }

  /**
   * Compares the cluster and a manager's list with the ushers' screens.
   * @param greens the ids of each ticket's accepted scans
   */
  async function check(doors: readonly CabledDoor[], greens: readonly string[][]) {
    const giveUpAt = performance.now() + settledWithinMs
    const until = async (holds: () => boolean) => {
      while (!holds() && performance.now() < giveUpAt) await pause(100)
    }
    await until(() => doors.every(({ own }) => own.that('waiting').length === 0))
    const entries = (await allUnder(keys, keyspace.entry.prefix())).map(
      kv => keyspace.entry.read(kv).passages,
    )
    const { list } = await openDoor('T99')
    await until(() => list.entries.size >= entries.length)
    const idOf = ({ scanId }: { scanId: string }) => scanId.split('.')[0]
    const listed = new Set(exceptionsAt(list, eventId).map(idOf))
    const stored = new Set(entries.map(passages => passages.map(idOf).sort().join()))
    return {
      entries: entries.length,
      decidedAlone: entries.flat().filter(({ isAlone }) => isAlone).length,
      inTwice: greens.filter(ids => ids.length > 1).length,
      listed: listed.size,
      wrong: {
        refused: greens.filter(ids => ids.length === 0).length,
        misrecorded:
          greens.filter(ids => !stored.has(ids.toSorted().join())).length +
          Math.max(0, entries.length - tickets),
        mislisted: greens.filter(ids => ids.filter(id => listed.has(id)).length !== ids.length - 1).length,
        twiceWithCluster: entries.filter(passages => passages.filter(({ isAlone }) => !isAlone).length > 1)
          .length,
      },
    }
  }

  return { codes, openDoor, check }
}
