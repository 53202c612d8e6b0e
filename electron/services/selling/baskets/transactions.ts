import type { TicketType } from '#shared/events/event'
import type { Place } from '#shared/orders/order'
import type { Compare, Txn } from '../../../cluster/etcd/model'
import { get, packed, put, remove, unchanged } from '../../../cluster/etcd/txn'
import { claimKey, keyspace, type StoredBasket } from '../../../data/keyspace'
import type { Versioned } from '../../../data/replica'

/*
 * Builds a basket's transactions as plain values. Each transaction compares the owner of every claim it touches, and also
 * writes or deletes that owner. As a result, two changes to one basket or order can never both succeed from the same
 * state.
 */

export const ticketTypeKey = (type: TicketType) => keyspace.ticketType.key(type.eventId, type.type)
export const onSale = (types: readonly Versioned<TicketType>[]): Compare[] =>
  types.map(type => unchanged(ticketTypeKey(type.value), type.modRevision))

/** Removes `dropped` from a basket, and deletes the basket if it is then empty. On failure, reads the basket. */
export function dropTxn(step: {
  basket: StoredBasket
  basketRevision: number
  dropped: readonly Place[]
  leaseId: string | undefined
}): Txn {
  const { basket, basketRevision, dropped, leaseId } = step
  const key = keyspace.basket.key(basket.terminalId, basket.basketId)
  const owner = basket.lines.length > 0 ? put(key, keyspace.basket.encode(basket), { leaseId }) : remove(key)
  return packed({
    compare: [unchanged(key, basketRevision)],
    success: [...dropped.map(place => remove(claimKey(place))), owner],
    failure: [get(key)],
  })
}

/** Writes a basket back with the same value, so that no earlier request about the basket can still succeed. */
export function fenceTxn(basket: StoredBasket, basketRevision: number, leaseId: string): Txn {
  return dropTxn({ basket, basketRevision, dropped: [], leaseId })
}
