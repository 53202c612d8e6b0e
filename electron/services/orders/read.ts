import { Refusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import type { Connection, KeyValue, Op } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'

/*
 * Other services get at stored orders only through this file. Selling, which makes and changes them, is the exception.
 * A try that was given up is no order here.
 */

/** An order with its key as it was read. */
export interface OrderRecord {
  kv: KeyValue
  order: Order
}

/** How many orders are asked for at once. */
const readAtOnce = 100

/** For comparing an order in a transaction, and for naming it in the audit trail. */
export const orderKey = (orderId: string): string => keyspace.order.key(orderId)

/** The id of the order that a key or an audit record's subject names; empty if it names none. */
export const orderIdIn = (key: string): string => keyspace.order.parts(key)?.[0] ?? ''

/** The order as the cluster has it now. @throws Refusal `NOT_FOUND` */
export async function readOrder(connection: Connection, orderId: string): Promise<Order> {
  const [found] = await readOrders(connection, [orderId])
  if (!found) throw new Refusal('NOT_FOUND', { what: 'order', id: orderId })
  return found.order
}

/** Those of these orders that exist, now or at a revision. @throws Refusal `UNREADABLE` */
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

/** What became of a sale with this id; undefined if nothing has. @throws Refusal `UNREADABLE` */
export async function outcomeOf(
  connection: Connection,
  orderId: string,
): Promise<Order | 'given-up' | undefined> {
  const kv = await connection.get(orderKey(orderId))
  const order = kv && keyspace.order.read(kv)
  return order?.status === 'abandoned' ? 'given-up' : order
}

/** The order in a key that was read in another way. Undefined also where it is unreadable: the audit reports that. */
export function orderIn(kv: Pick<KeyValue, 'value'> | undefined): Order | undefined {
  const decoded = kv && keyspace.order.decode(kv.value)
  return decoded?.ok && decoded.value.status !== 'abandoned' ? decoded.value : undefined
}

/**
 * Every readable order of the venue.
 * @param options.idStart only those whose id begins with it
 * @param options.where chooses keys before they are parsed, which is most of the cost
 */
export async function* allOrders(
  connection: Connection,
  {
    where = () => true,
    idStart = '',
    ...at
  }: { idStart?: string; where?(kv: KeyValue): boolean; revision?: number } = {},
): AsyncGenerator<OrderRecord> {
  for await (const { kvs } of connection.pages(keyspace.order.prefix() + idStart, at))
    for (const kv of kvs.filter(where)) {
      const order = orderIn(kv)
      if (order) yield { kv, order }
    }
}

/** Whether a later release wrote the order, so that this one must not change it. */
export function isOfLaterRelease({ kv }: OrderRecord): boolean {
  const decoded = keyspace.order.decode(kv.value)
  return decoded.ok && decoded.readOnly
}

/** @param before the record that `order` replaces @throws Refusal `UPDATE_NEEDED` if a later release wrote that */
export function putOrder(order: Order, before?: KeyValue): Op {
  if (before) keyspace.order.edit(before)
  return put(orderKey(order.orderId), keyspace.order.encode(order))
}
