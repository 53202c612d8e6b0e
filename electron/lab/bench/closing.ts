import { loadavg } from 'node:os'
import { newId } from '#shared/base/ids'
import type { ShiftMark } from '#shared/drawers/shift-mark'
import type { Invocation } from '../../cli/command'
import type { Connection } from '../../cluster/model'
import { put, remove } from '../../cluster/txn'
import { closingKey, drawerKey, keyspace, prefixEnd, seriesKey } from '../../keyspace'
import { startCluster } from '../../testing/cluster'
import { manager, openShift } from '../../testing/shifts'
import { cash, startTerminal, type TestTerminal } from '../../testing/terminal'
import { openArena, orderMinor, ticketsPerOrder, wanted } from './arena'
import { countOf, nodesOf, pairsOf } from './flags'
import { compare, interleavedPairs } from './measure'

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
      const close = () => till.drawers.close(manager, { operationId: newId(), shift })
      const { result, ...spent } = await timed(close)
      if (result.report.sections[0]?.expectedMinor !== orders * orderMinor)
        throw new Error('The Z report lacks orders')
      await reopen()
      return spent
    },
    async raw() {
      const { result: _records, ...spent } = await timed(() => connection.range(trail, prefixEnd(trail)))
      return spent
    },
  })
  const { ours, raw, ratio } = compare(pairs, ({ ms }) => ms)
  const cpu = compare(pairs, ({ cpuMs }) => cpuMs)
  const load = loadavg()[0]
  io.out(
    flags.json
      ? JSON.stringify({ name: 'closing', orders, ours, raw, ratio, cpu, load })
      : `A Z report over ${orders} orders: ${ours.median} ms (${ours.low} to ${ours.high}), reading its records ` +
          `${raw.median} ms; the till's processor time ${cpu.ours.median} and ${cpu.raw.median} ms (load ${load}).`,
  )
  return 0
}

/** Processor time depends much less on the machine's load than the time that passes. */
async function timed<T>(work: () => Promise<T>): Promise<{ result: T; ms: number; cpuMs: number }> {
  const [startedAt, before] = [performance.now(), process.cpuUsage()]
  const result = await work()
  const { user, system } = process.cpuUsage(before)
  return { result, ms: performance.now() - startedAt, cpuMs: (user + system) / 1_000 }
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
