import type { Order } from '#shared/orders/order'
import { remove } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import type { Actor } from '../../terminal/audit-log'
import type { Uses } from '../../terminal/uses'

const operationOf = ({ orderId }: Pick<Order, 'orderId'>) => `handed-out.${orderId}`

/** Whether the tickets of an unattended terminal's order have been sent to a printer at any till. */
export const wasHandedOut = ({ auditLog }: Uses<'auditLog'>, order: Order): Promise<boolean> =>
  auditLog.wasAdministered(operationOf(order))

/** Records that an order's tickets are being printed. @returns false if they were printed before */
export async function handOut({ auditLog }: Uses<'auditLog'>, by: Actor, order: Order): Promise<boolean> {
  const subject = keyspace.pickup.key(order.orderId)
  const { repeated } = await auditLog.administer({
    operationId: operationOf(order),
    compare: [],
    success: [],
    entry: { actor: by.username, subject, action: 'tickets-handed-out', detail: { order: order.number } },
  })
  return !repeated
}

/** Marks the order as needing no further action at the kiosk or the counter. */
export async function endPickup({ connection, replica }: Uses<'connection' | 'replica'>, orderId: string) {
  const { revision } = await connection.txn({ compare: [], success: [remove(keyspace.pickup.key(orderId))] })
  await replica.reached(revision)
}
