import { keyNameOf } from '#shared/api/api-keys'
import { depositedMinor } from '#shared/orders/deposits'
import type { Order } from '#shared/orders/order'
import { readEach } from '../../cluster/etcd/read-keys'
import type { Uses } from '../../terminal/uses'
import { orderIn } from '../orders'

/** Once the counter has taken a deposit or issued an invoice, the reservation belongs to the venue. */
const isUnpaid = (order: Order) =>
  order.status === 'reserved' && !order.invoice && depositedMinor(order) === 0

/**
 * Re-reads a reservation only when the replica reports a change.
 * @returns a function that returns the unpaid reservations made through the API, by key name
 */
export function followReservations({ connection, replica }: Uses<'connection' | 'replica'>) {
  type Read = Map<string, { modRevision: number | undefined; order: Order | undefined }>
  let last = { state: replica.state, read: new Map() as Read }

  return async (): Promise<Map<string, Order[]>> => {
    const { state } = replica
    const open = new Map(state.reservations)
    const read: Read = new Map(last.state === state ? last.read : [])
    for (const [key, { modRevision }] of read)
      if (!open.has(key) || open.get(key)?.modRevision !== modRevision) read.delete(key)
    const unread = [...open.keys()].filter(key => !read.has(key))
    for await (const [key, kv] of readEach(connection, unread))
      read.set(key, { modRevision: open.get(key)?.modRevision, order: orderIn(kv) })
    last = { state, read }

    const byKey = new Map<string, Order[]>()
    for (const { order } of read.values()) {
      const name = order && isUnpaid(order) && keyNameOf(order.seller)
      if (!name) continue
      if (!byKey.has(name)) byKey.set(name, [])
      byKey.get(name)?.push(order)
    }
    return byKey
  }
}
