import { loadavg } from 'node:os'
import { newId } from '#shared/domain/ids'
import type { ShiftMark } from '#shared/domain/shift-mark'
import type { Invocation } from '../../cli/command'
import type { Connection } from '../../cluster/model'
import { put, remove } from '../../cluster/txn'
import { closingKey, drawerKey, keyspace, prefixEnd, seriesKey } from '../../keyspace'
import { startCluster } from '../../testing/cluster'
import { manager, openShift } from '../../testing/shifts'
import { cash, startTerminal, type TestTerminal } from '../../testing/terminal'
import { openArena, orderMinor, ticketsPerOrder, wanted } from './arena'
import { countOf, nodesOf, pairsOf } from './flags'
import { interleavedPairs, report } from './measure'

const eventId = 'arena'

/** `cli bench closing`: milliseconds for the Z report of one shift, beside one range read of its audit records. */
export async function benchClosing({ flags, values, io }: Invocation): Promise<number> {
  const [orders, count] = [countOf(values, 'sold', 10_000), pairsOf(values)]
  await using cluster = await startCluster({ nodes: nodesOf(values) })
  const connection = cluster.connection()
  await openArena(connection, eventId, 2 * ticketsPerOrder * orders)
  await using till = await startTerminal(cluster, { namespace: connection.namespace, version: 'bench' })
  const shift = await countedShift(till, orders)
  const reopen = await undoingFromNow(connection, shift)
  const trail = keyspace.audit.prefix(till.id)

  const pairs = await interleavedPairs(count, {
    async ours() {
      const startedAt = performance.now()
      const { report } = await till.drawers.close(manager, { operationId: newId(), shift })
      const ms = performance.now() - startedAt
      if (report.sections[0]?.expectedMinor !== orders * orderMinor)
        throw new Error('The Z report lacks orders')
      await reopen()
      return ms
    },
    async raw() {
      const startedAt = performance.now()
      await connection.range(trail, prefixEnd(trail))
      return performance.now() - startedAt
    },
  })
  const told = { ...report('closing', pairs), orders, load: loadavg()[0] }
  const { ours, raw } = told
  io.out(
    flags.json
      ? JSON.stringify(told)
      : `A Z report over ${orders} orders: ${ours.median} ms (${ours.low} to ${ours.high}), reading its records ` +
          `${raw.median} ms (load ${told.load}).`,
  )
  return 0
}

async function countedShift(till: TestTerminal, orders: number): Promise<ShiftMark> {
  const shift = await openShift(till, 1, 0)
  for (let n = 0; n < orders; n++) {
    const sale = { orderId: newId(), wanted: wanted(eventId), expectedMinor: orderMinor }
    await till.selling.sellAtOnce(till.seller, { ...sale, payments: cash(orderMinor) })
  }
  await till.drawers.count(manager, { operationId: newId(), shift, counted: { cash: { EUR: 0 } } })
  return shift
}

/** A shift closes once. @returns a function that puts its keys back as they are now, so that it can be closed again */
async function undoingFromNow(connection: Connection, shift: ShiftMark): Promise<() => Promise<unknown>> {
  const kvs = await Promise.all([drawerKey(shift.drawer), seriesKey].map(key => connection.get(key)))
  const success = [...kvs.flatMap(kv => (kv ? put(kv.key, kv.value) : [])), remove(closingKey(shift))]
  return () => connection.txn({ compare: [], success })
}
