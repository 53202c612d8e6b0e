import type { Order } from '#shared/orders/order'
import type { KeyValue } from '../../../cluster/etcd/model'
import { readKeys } from '../../../cluster/etcd/read-keys'
import { keyspace, type StoredLostSale } from '../../../data/keyspace'
import type { Uses } from '../../../terminal/uses'
import { erasedAmong, withoutErasedNames } from '../../customers'
import { orderIn, orderKey } from '../../orders'

export interface LostRecord {
  kv: KeyValue
  lost: StoredLostSale
}

/** Everything missing from one order. It is recovered or written off as a whole, because each step builds on the previous one. */
export interface LostOrderChanges {
  /** The unresolved records, oldest first. */
  records: LostRecord[]
  /** The record with the most steps. */
  last: LostRecord
  /** The order's key, which may be a tombstone. */
  kv: KeyValue | undefined
  /** The order as stored in the cluster. */
  before: Order | undefined
  /** The order as recorded in the journals. The first release did not record the order for lost steps. */
  after: Order | undefined
}

/** @returns undefined if the order has nothing left to resolve */
export async function readLoss(
  parts: Uses<'connection' | 'replica' | 'clock'>,
  orderId: string,
): Promise<LostOrderChanges | undefined> {
  const keys = [...parts.replica.state.lostSales].flatMap(([key, lost]) =>
    lost.orderId === orderId ? key : [],
  )
  const found = await readKeys(parts.connection, [orderKey(orderId), ...keys])
  const records = keys
    .flatMap(key => found.get(key) ?? [])
    .map(kv => ({ kv, lost: keyspace.lost.edit(kv) }))
    .filter(({ lost }) => !lost.settled)
    .sort((a, b) => a.lost.at.localeCompare(b.lost.at))
  const stepsIn = ({ lost }: LostRecord) => lost.order?.operations.length ?? -1
  const last = records.toSorted((a, b) => stepsIn(a) - stepsIn(b)).at(-1)
  if (!last) return undefined
  const { order } = last.lost
  const among = { usernames: new Set(order?.buyer ? [order.buyer] : []), orderIds: new Set([orderId]) }
  const after = order && withoutErasedNames(order, await erasedAmong(parts, among))
  const kv = found.get(orderKey(orderId))
  return { records, last, kv, before: orderIn(kv), after }
}

export type OrderStates = { before: Order | undefined; after: Order }

export const lostSteps = ({ before, after }: OrderStates) =>
  (after.steps ?? []).filter(({ operationId }) => !before?.operations.includes(operationId))
