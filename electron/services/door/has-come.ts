import { dayText } from '#shared/base/business-day'
import type { Order } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import type { Connection } from '../../cluster/model'
import { getPrefix, maxOps, rangeAt } from '../../cluster/txn'
import { keyspace } from '../../keyspace'
import type { DoorList } from './list'

const { entry } = keyspace

/** Whether an order's people need no tickets any more: a door has scanned one of them, or let all in by name. */
export async function hasCome(connection: Connection, list: DoorList, order: Order): Promise<boolean> {
  const lines = keptLines(order)
  const prefixes = [...new Set(lines.map(({ eventId }) => eventId))]
    .flatMap(eventId => list.performance(eventId) ?? [])
    .flatMap(({ eventId, firstDay, lastDay }) =>
      Array.from({ length: Math.min(lastDay, list.today() + 1) - firstDay + 1 }, (_, n) =>
        entry.prefix(eventId, dayText(firstDay + n), order.orderId),
      ),
    )
    .slice(-maxOps)
  if (prefixes.length === 0) return false
  const { results } = await connection.txn({
    compare: [],
    success: prefixes.map(prefix => getPrefix(prefix)),
  })
  const entries = prefixes
    .flatMap((_, at) => rangeAt(results, at).kvs)
    .map(({ value }) => entry.decode(value))
  return (
    entries.length >= lines.length ||
    entries.some(one => one.ok && one.value.passages.some(({ how }) => how === 'scan' || how === 'program'))
  )
}
