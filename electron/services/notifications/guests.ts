import { cancellingStep } from '#shared/cancelling/called-off'
import type { Event } from '#shared/events/event'
import type { Order } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import type { Connection } from '../../cluster/model'
import { readEach } from '../../cluster/read-keys'
import { keyspace } from '../../keyspace'
import { orderIdsOf, orderIn, orderKey } from '../orders'

/** The orders with a buyer that have a place of the event, or had one when it was cancelled. */
export async function* ordersFor(
  connection: Connection,
  event: Event,
): AsyncGenerator<Order & { buyer: string }> {
  const { eventId, cancellation } = event
  const orderIds = await (cancellation ? purchased : orderIdsOf)(connection, eventId)
  const keys = [...orderIds].map(orderKey)
  for await (const [, kv] of readEach(connection, keys)) {
    const order = orderIn(kv)
    if (order?.buyer === undefined) continue
    const wasRefunded = cancellation && order.operations.includes(cancellingStep(cancellation, order.orderId))
    if (wasRefunded || keptLines(order).some(line => line.eventId === eventId))
      yield { ...order, buyer: order.buyer }
  }
}

/** A cancellation frees the claims, so its orders are found among the keys of all purchases. */
async function purchased(connection: Connection, eventId: string): Promise<Set<string>> {
  const orderIds = new Set<string>()
  for await (const { kvs } of connection.pages(keyspace.purchase.prefix(), { keysOnly: true }))
    for (const { key } of kvs) {
      const [, of, orderId] = keyspace.purchase.parts(key) ?? []
      if (of === eventId && orderId) orderIds.add(orderId)
    }
  return orderIds
}

/** The order's last step that gave it other seats, or other names for them, at this event. */
export function lastReseating({ moves, steps }: Order, eventId: string) {
  const { operationId } = moves?.findLast(move => move.eventId === eventId) ?? {}
  return steps?.find(step => step.operationId === operationId)
}
