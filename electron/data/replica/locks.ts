import { lockOn } from '#shared/backups/locks'
import type { Lock } from '#shared/backups/recovery'
import type { Order } from '#shared/orders/order'
import { keyspace } from '../keyspace'
import { keptOf, type ReplicaState } from './state'

const { order, gift, voucher, conflict } = keyspace

/** The locks that apply until an admin resolves a change lost in a restore, keyed by etcd key or by a kind's prefix. */
export function locksIn(state: ReplicaState): Map<string, Lock> {
  const keys = [
    ...[...keptOf(state, conflict).values()].flatMap(({ settled, locks }) => (settled ? [] : locks)),
    ...[...state.lostSales.values()].flatMap(lost =>
      lost.settled || !isShown(lost)
        ? []
        : [order.key(lost.orderId), ...(lost.order ? codeKeysOf(lost.order) : [])],
    ),
  ]
  return new Map(keys.map(key => [key, lockOn(key)]))
}

/** A lost order that was fully returned and refunded needs no decision. */
export const isShown = ({
  action,
  tickets,
  totalMinor,
}: {
  action?: string | undefined
  tickets: number
  totalMinor: number
}) => action !== undefined || tickets > 0 || totalMinor > 0

/** The keys of the gift cards and vouchers that an order refers to. */
export function codeKeysOf({ discounts, goods = [], payments, refunds }: Order): string[] {
  const cards = [
    ...goods.map(({ code }) => code),
    ...[...payments, ...refunds].map(({ method, reference }) => (method === 'gift' ? reference : undefined)),
  ]
  return [
    ...cards.flatMap(code => (code ? gift.key(code) : [])),
    ...discounts.flatMap(({ code }) => (code ? voucher.key(code) : [])),
  ]
}
