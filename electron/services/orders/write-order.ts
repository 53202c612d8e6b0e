import { isDeepStrictEqual } from 'node:util'
import type { OrderEntry } from '#shared/orders/entries/entry'
import { withEntries, withStepBooked } from '#shared/orders/entries/index'
import type { Order } from '#shared/orders/order'
import type { Op } from '../../cluster/etcd/model'
import { put, remove } from '../../cluster/etcd/txn'
import { claimsOf, formatVersions, keyspace, oldCodeKeys, purchasesOf } from '../../data/keyspace'
import { type ReplicaState, venueFormatVersion } from '../../data/replica'
import { orderKey } from './read'

/** Whether this venue's orders store their entries and ticket ids. */
export const storesEntries = (state: ReplicaState): boolean =>
  venueFormatVersion(state) >= formatVersions.entries

/** Prepares a stored order for its next step. From format version 6, an older order gets its entries at this point. */
export const readyForStep = (state: ReplicaState, order: Order): Order =>
  storesEntries(state) ? withEntries(order) : order

/**
 * The writes that take an order, its claims and its indexes from one state to another. An undefined state means that
 * the order does not exist. Only the replay after a restore writes orders in any other way.
 * @param options.isImport the caller writes the claims, because they may come from an agency's allocation. An import may
 * also drop the entries of the sale that it brought, but none that a step has made
 * @throws Error if entries were changed, or are missing for the latest step. Both indicate a bug
 */
export function writeOrder(
  before: Order | undefined,
  after: Order | undefined,
  { isImport = false } = {},
): Op[] {
  if (after && withStepBooked(after) !== after) throw new Error(`order ${after.number} lacks entries`)
  const isKept = (entry: OrderEntry, n: number) =>
    (isImport && !entry.step) || isDeepStrictEqual(entry, after?.entries?.[n])
  if (before?.entries?.every(isKept) === false)
    throw new Error(`the entries of order ${before.number} were changed`)
  const key = orderKey((after ?? before)?.orderId ?? '')
  const own = after ? put(key, keyspace.order.encode(after)) : remove(key)
  return [own, ...derivedWrites(before, after, isImport ? [indexesOf] : undefined)]
}

const indexesOf = (order: Order) =>
  new Map([
    ...purchasesOf(order),
    ...[...oldCodeKeys(order)].map(key => [key, keyspace.oldCode.encode({})] as const),
  ])

/** The writes for the claims and indexes that differ between two states of an order. */
export function derivedWrites(
  before: Order | undefined,
  after: Order | undefined,
  kinds = [claimsOf, indexesOf],
): Op[] {
  const ops: Op[] = []
  for (const textsOf of kinds) {
    const [had, has] = [before && textsOf(before), after && textsOf(after)]
    for (const [key, text] of has ?? []) if (had?.get(key) !== text) ops.push(put(key, text))
    for (const key of had?.keys() ?? []) if (!has?.has(key)) ops.push(remove(key))
  }
  return ops
}

/** Marks an order id as abandoned, so that no order can be created with it. */
export const writeTombstone = (orderId: string, terminalId: string, at: string): Op =>
  put(orderKey(orderId), keyspace.order.encode({ orderId, status: 'abandoned', terminalId, at }))
