import { isForGuests } from '#shared/notifications/news'
import type { Compare, Connection, Op } from '../../cluster/etcd/model'
import { readEach, readKeys } from '../../cluster/etcd/read-keys'
import { absent, put, unchanged } from '../../cluster/etcd/txn'
import { keyspace, noEvent, textAtMost, type User } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import type { Uses } from '../../terminal/uses'
import { addressFromShop } from '../mail'
import { orderKey } from '../orders'
import type { NotificationCause } from './cause'
import { type NotifiedCustomer, ordersAt } from './guests'
import { addresseeAmong, linkedRecords } from './linked'
import { queueNews } from './news-mail'
import { languageOf, wordingIn } from './wording'

/** The notifications for one person, delivered in one transaction and one email. */
export interface Delivery {
  username: string
  /** At most `causesAtOnce`. */
  causes: readonly NotificationCause[]
  /** Preconditions for the transaction. */
  compare?: readonly Compare[]
  /** Additional writes for the transaction. */
  also?: readonly Op[]
  isOnScreenOnly?: boolean
}

/** @returns whether delivery is complete: the person has all the notifications, or cannot receive any. */
export type Deliver = (delivery: Delivery) => Promise<boolean>

export const causesAtOnce = 40
const peopleAtOnce = 4

/**
 * Writes a person's new notifications and queues their email in one transaction, provided that none of them exists yet.
 * Any till can therefore try at any time, and only one succeeds.
 */
export function createDeliver({
  connection,
  replica,
  clock,
}: Uses<'connection' | 'replica' | 'clock'>): Deliver {
  const attempt: Deliver = async ({ username: named, causes, compare = [], also = [], isOnScreenOnly }) => {
    const records = await linkedRecords(connection, named)
    const [reader] = records
    if (reader?.user.state !== 'active') return true
    const { username, language } = reader.user
    const keyOf = (id: string) => keyspace.inbox.key(username, id)
    const untold = new Map(causes.map(cause => [keyOf(cause.id), cause]))
    const keys = records.flatMap(({ user }) => causes.map(({ id }) => keyspace.inbox.key(user.username, id)))
    for await (const [key, kv] of readEach(connection, keys))
      if (kv) untold.delete(keyOf(keyspace.inbox.parts(key)?.[1] ?? ''))
    const [first, ...more] = untold.values()
    if (!first) return true

    const at = instantOf(clock)
    const { sentence } = wordingIn(replica.state, languageOf(replica.state, language))
    const entries = [...untold].map(([key, { news }]) => {
      const eventId = typeof news.eventId === 'string' ? news.eventId : noEvent
      return put(key, keyspace.inbox.encode({ eventId, at, text: sentence(news).slice(0, textAtMost), news }))
    })
    const addressee = addresseeAmong(records)
    const shop = addressee ? undefined : await vouchingShop(connection, reader.user, [first, ...more])
    const mail = queueNews([first, ...more], { to: { username: addressee?.username ?? username }, shop, at })
    const { succeeded } = await connection.txn({
      compare: [
        unchanged(reader.kv.key, reader.kv.modRevision),
        ...[...untold.keys()].map(absent),
        ...compare,
      ],
      success: [...entries, ...((addressee || shop) && !isOnScreenOnly ? [mail] : []), ...also],
    })
    return succeeded
  }
  // The retry sees any concurrent writes by another till.
  return async delivery => (await attempt(delivery)) || attempt(delivery)
}

/** The shop that registered an unconfirmed customer, if one of these causes concerns an order from that shop. */
async function vouchingShop(connection: Connection, user: User, causes: readonly NotificationCause[]) {
  if (!user.unconfirmed) return undefined
  const orderIds = causes.flatMap(({ news }) => {
    if (typeof news.orderId === 'string') return news.orderId
    return isForGuests(news) ? (news.orderIds ?? []) : []
  })
  const orders = await ordersAt(connection, orderIds.map(orderKey))
  return orders.find(({ seller }) => addressFromShop(user, seller))?.seller
}

/** Notifies a customer once. @returns whether delivery is complete */
export type Tell = (
  guest: NotifiedCustomer,
  cause: NotificationCause,
  compare?: readonly Compare[],
) => Promise<boolean>

/** A customer without a record has no inbox. The email sent to them is stored under their first order as proof of notification. */
export const createTell =
  ({ connection, clock }: Uses<'connection' | 'clock'>, deliver: Deliver): Tell =>
  async (guest, cause, compare = []) => {
    if (guest.username !== undefined) return deliver({ username: guest.username, causes: [cause], compare })
    const { address, orders } = guest
    const [first] = orders.toSorted((a, b) => (a.orderId < b.orderId ? -1 : 1))
    const earlier = await readKeys(
      connection,
      orders.map(({ orderId }) => keyspace.mail.key(orderId, cause.id)),
    )
    if (!first || earlier.size > 0) return true
    const at = instantOf(clock)
    const mail = queueNews([cause], { to: { address }, orderId: first.orderId, language: first.language, at })
    return (await connection.txn({ compare, success: [mail] })).succeeded
  }

/** Calls `tell` for a few people at a time, so as not to delay sales. @returns whether every call returned true */
export async function forAll<T>(people: Iterable<T>, tell: (one: T) => Promise<boolean>): Promise<boolean> {
  const left = [...people]
  let isDone = true
  while (left.length > 0)
    if ((await Promise.all(left.splice(0, peopleAtOnce).map(tell))).includes(false)) isDone = false
  return isDone
}
