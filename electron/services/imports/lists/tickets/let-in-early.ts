import { newId } from '#shared/base/ids'
import { noOrder, passagesThatCount, withPassages } from '#shared/door/entry'
import { placeId } from '#shared/door/listed-order'
import { oldCodesIn, tillElsewhere } from '#shared/orders/elsewhere'
import type { Order } from '#shared/orders/order'
import { allUnder } from '../../../../cluster/all-under'
import type { Compare, KeyValue, Op } from '../../../../cluster/model'
import { absent, put, unchanged } from '../../../../cluster/txn'
import { keyspace } from '../../../../keyspace'
import { strayCodeId } from '../../../orders'
import { once } from '../once'
import type { Parts } from '../shelf'
import { dayOf } from './entered'

const { entry } = keyspace
const dayMs = 86_400_000

/** A door may have let a barcode in anyway before its list came. The returned function moves that entry to the order's ticket. */
export function earlyEntries({ connection, replica, clock }: Parts) {
  /** By day and code. A door for all performances records them under any one. */
  const strays = once(async () => {
    const found = new Map<string, KeyValue>()
    for (const { eventId, start } of [...replica.state.houses.values()].flatMap(
      own => own.event?.value ?? [],
    )) {
      if (Math.abs(Date.parse(start) - clock.now()) > 2 * dayMs) continue
      const day = dayOf(replica.state, start)
      for (const kv of await allUnder(connection, entry.prefix(eventId, day, noOrder)))
        found.set(`${day} ${entry.parts(kv.key)?.[3]}`, kv)
    }
    return found
  })

  /** @param written the keys of entries that the same transaction writes */
  return async function moveTo(order: Order, written: readonly string[]) {
    const [ops, guards]: [Op[], Compare[]] = [[], []]
    const all = await strays()
    for (const old of order.status === 'sold' && all.size > 0 ? (order.elsewhere?.tickets ?? []) : []) {
      const start = replica.state.houses.get(old.eventId)?.event?.value.start
      if (!old.code || old.isCancelled || !start) continue
      const day = dayOf(replica.state, start)
      const name = oldCodesIn(old.code)
        .map(code => `${day} ${strayCodeId(code)}`)
        .find(own => all.has(own))
      const kv = all.get(name ?? '')
      const key = entry.key(old.eventId, day, order.orderId, placeId(old))
      if (!name || !kv || written.includes(key) || (await connection.get(key))) continue
      all.delete(name)
      const stray = entry.edit(kv)
      const passages = passagesThatCount(stray.passages)
      if (passages.length === 0) continue
      const takenBack = passages.map(({ scanId, way, at }) => ({
        scanId: newId(),
        way,
        at,
        terminalId: tillElsewhere,
        how: 'import',
        takesBack: scanId,
      }))
      ops.push(
        put(kv.key, entry.encode({ ...stray, passages: withPassages(stray.passages, takenBack) })),
        put(
          key,
          entry.encode({ passages: passages.map(({ despite: _, ...own }) => ({ ...own, scanId: newId() })) }),
        ),
      )
      guards.push(unchanged(kv.key, kv.modRevision), absent(key))
    }
    return { ops, guards }
  }
}
