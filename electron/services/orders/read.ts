import { Refusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import type { Connection, KeyValue } from '../../cluster/etcd/model'
import { keyspace } from '../../data/keyspace'

/*
 * All services access stored orders through this file, except for the selling service, which creates and changes orders.
 * Abandoned attempts are not treated as orders here.
 */

/** An order with the key-value pair it was read from. */
export interface OrderRecord {
  kv: KeyValue
  order: Order
}

/** How many orders are fetched at a time. */
const readAtOnce = 100

/** Used to compare an order in a transaction, and to refer to it in the audit trail. */
export const orderKey = (orderId: string): string => keyspace.order.key(orderId)

/** The order id in a key or an audit record's subject, or an empty string if there is none. */
export const orderIdIn = (key: string): string => keyspace.order.parts(key)?.[0] ?? ''

/** Reads the order's current state from the cluster. @throws Refusal `NOT_FOUND` */
export async function readOrder(connection: Connection, orderId: string): Promise<Order> {
  const [found] = await readOrders(connection, [orderId])
  if (!found) throw new Refusal('NOT_FOUND', { what: 'order', id: orderId })
  return found.order
}

/** Reads these orders, now or at a given revision, skipping any that do not exist. @throws Refusal `UNREADABLE` */
export async function readOrders(
  connection: Connection,
  orderIds: Iterable<string>,
  at?: { revision: number },
): Promise<OrderRecord[]> {
  const keys = [...new Set(orderIds)].map(orderKey)
  const records: OrderRecord[] = []
  while (keys.length > 0)
    for (const kv of await Promise.all(keys.splice(0, readAtOnce).map(key => connection.get(key, at)))) {
      const order = kv && keyspace.order.read(kv)
      if (kv && order && order.status !== 'abandoned') records.push({ kv, order })
    }
  return records
}

/** The outcome of the sale with this id, or undefined if there is none yet. @throws Refusal `UNREADABLE` */
export async function outcomeOf(
  connection: Connection,
  orderId: string,
): Promise<Order | 'given-up' | undefined> {
  const kv = await connection.get(orderKey(orderId))
  const order = kv && keyspace.order.read(kv)
  return order?.status === 'abandoned' ? 'given-up' : order
}

/** Returns undefined if the order is missing or unreadable. The audit reports unreadable orders. */
export function orderIn(kv: Pick<KeyValue, 'value'> | undefined): Order | undefined {
  const decoded = kv && keyspace.order.decode(kv.value)
  return decoded?.ok && decoded.value.status !== 'abandoned' ? decoded.value : undefined
}

/**
 * All the venue's readable orders.
 * @param options.idStart only orders whose id has this prefix
 * @param options.where a filter applied before parsing, since parsing is most of the cost
 */
export async function* allOrders(
  connection: Connection,
  {
    where = () => true,
    idStart = '',
    ...at
  }: { idStart?: string; where?(kv: KeyValue): boolean; revision?: number; pageSize?: number } = {},
): AsyncGenerator<OrderRecord> {
  for await (const { kvs } of connection.pages(keyspace.order.prefix() + idStart, at))
    for (const kv of kvs.filter(where)) {
      const order = orderIn(kv)
      if (order) yield { kv, order }
    }
}

/** Whether a later release wrote the order, in which case this release must not change it. */
export function isOfLaterRelease({ kv }: OrderRecord): boolean {
  const decoded = keyspace.order.decode(kv.value)
  return decoded.ok && decoded.readOnly
}

/** @throws Refusal `UPDATE_NEEDED` if a later release wrote the order */
export function requireEditable({ kv }: Pick<OrderRecord, 'kv'>): void {
  keyspace.order.edit(kv)
}
