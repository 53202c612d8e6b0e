import { isForGuests } from '#shared/notifications/news'
import type { Compare, Connection, Op } from '../../cluster/etcd/model'
import { readEach, readKeys } from '../../cluster/etcd/read-keys'
import { absent, put, unchanged } from '../../cluster/etcd/txn'
import { keyspace, noEvent, textAtMost, type User } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'
import { venueClockMs } from '../../terminal/venue-clock'
import { addressFromShop } from '../mail'
import { orderKey } from '../orders'
import type { NotificationCause } from './cause'
import { type NotifiedCustomer, ordersAt } from './guests'
import { addresseeAmong, linkedRecords } from './linked'
import { queueNews } from './news-mail'
import { languageOf, wordingIn } from './wording'

/** What one person is to be told, in one transaction and one email. */
export interface Delivery {
  username: string
  /** At most `causesAtOnce`. */
  causes: readonly NotificationCause[]
  /** What must still hold. */
  compare?: readonly Compare[]
  /** What else the transaction writes. */
  also?: readonly Op[]
  isOnScreenOnly?: boolean
}

/** @returns whether nothing is left to do: the person has every notification, or can get none. */
export type Deliver = (delivery: Delivery) => Promise<boolean>

export const causesAtOnce = 40
const peopleAtOnce = 4

/**
 * One transaction writes a person's new notifications and queues their email, if none of them exists yet. So any till may
 * try, at any time, and only one succeeds.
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

    const at = new Date(venueClockMs(replica.state.presences, clock.now())).toISOString()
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
  // The second attempt sees what another till has written meanwhile.
  return async delivery => (await attempt(delivery)) || attempt(delivery)
}

/** The shop that has signed an unconfirmed customer up, if one of these causes is about an order that it made. */
async function vouchingShop(connection: Connection, user: User, causes: readonly NotificationCause[]) {
  if (!user.unconfirmed) return undefined
  const orderIds = causes.flatMap(({ news }) => {
    if (typeof news.orderId === 'string') return news.orderId
    return isForGuests(news) ? (news.orderIds ?? []) : []
  })
  const orders = await ordersAt(connection, orderIds.map(orderKey))
  return orders.find(({ seller }) => addressFromShop(user, seller))?.seller
}

/** Tells a guest, once. @returns whether nothing is left to do */
export type Tell = (guest: NotifiedCustomer, cause: NotificationCause, compare?: readonly Compare[]) => Promise<boolean>

/** A guest without a record has no notifications. Their email stands under their first order, and shows that they were told. */
export const createTell =
  ({ connection, replica, clock }: Uses<'connection' | 'replica' | 'clock'>, deliver: Deliver): Tell =>
  async (guest, cause, compare = []) => {
    if (guest.username !== undefined) return deliver({ username: guest.username, causes: [cause], compare })
    const { address, orders } = guest
    const [first] = orders.toSorted((a, b) => (a.orderId < b.orderId ? -1 : 1))
    const earlier = await readKeys(
      connection,
      orders.map(({ orderId }) => keyspace.mail.key(orderId, cause.id)),
    )
    if (!first || earlier.size > 0) return true
    const at = new Date(venueClockMs(replica.state.presences, clock.now())).toISOString()
    const mail = queueNews([cause], { to: { address }, orderId: first.orderId, language: first.language, at })
    return (await connection.txn({ compare, success: [mail] })).succeeded
  }

/** Calls `tell` for a few people at a time, so that sales do not wait behind them. @returns whether all calls did */
export async function forAll<T>(people: Iterable<T>, tell: (one: T) => Promise<boolean>): Promise<boolean> {
  const left = [...people]
  let isDone = true
  while (left.length > 0)
    if ((await Promise.all(left.splice(0, peopleAtOnce).map(tell))).includes(false)) isDone = false
  return isDone
}
