import type { Order } from '#shared/orders/order'
import { allUnder } from '../../cluster/etcd/all-under'
import type { Connection } from '../../cluster/etcd/model'
import { put, remove, unchanged } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import { type OrderRecord, readOrders } from '../orders'
import type { CustomerDependencies } from './options'
import { livingPerson, personOf, withDoubles } from './records'

/** One order's purchases for one event. `totalMinor` is the total of the whole order. */
type Purchase = ReturnType<typeof keyspace.purchase.read> & { eventId: string }

/** A customer's purchases and favourites, including those of their duplicates. No method needs the directory. */
export interface CustomerHistory {
  /** The usernames under which a customer's keys are stored: their own, then those of their duplicates. */
  usernamesOf(username: string): Promise<string[]>
  /** The customer's purchases, newest first. They come from the index, so no orders are loaded. */
  purchases(username: string): Promise<Purchase[]>
  /** Newest first. */
  orders(username: string): Promise<Order[]>
  /** The ids of the customer's favourite events. */
  favourites(username: string): Promise<string[]>
  /** @throws Refusal `NOT_FOUND` */
  setFavourite(username: string, eventId: string, isFavourite: boolean): Promise<void>
}

async function keysOf(
  connection: Connection,
  kind: { prefix(username: string): string },
  usernames: readonly string[],
) {
  return (await Promise.all(usernames.map(username => allUnder(connection, kind.prefix(username))))).flat()
}

/** The orders of these buyers, newest first. @throws Refusal `UNREADABLE` */
export async function ordersOf(connection: Connection, usernames: readonly string[]): Promise<OrderRecord[]> {
  const index = await keysOf(connection, keyspace.purchase, usernames)
  const records = await readOrders(
    connection,
    index.map(kv => keyspace.purchase.read(kv).orderId),
  )
  return records.sort((one, other) => other.order.startedAt.localeCompare(one.order.startedAt))
}

/** Returns the orders with current performance dates on their tickets. A stored ticket keeps the date it was sold with. */
export async function withDatesNow(connection: Connection, orders: readonly Order[]): Promise<Order[]> {
  const starts = new Map<string, string>()
  for (const eventId of new Set(orders.flatMap(({ lines }) => lines.map(line => line.eventId)))) {
    const kv = await connection.get(keyspace.event.key(eventId))
    if (kv) starts.set(eventId, keyspace.event.read(kv).start)
  }
  return orders.map(order => ({
    ...order,
    lines: order.lines.map(line => ({ ...line, eventStart: starts.get(line.eventId) ?? line.eventStart })),
  }))
}

export function createHistory({ connection, clock }: CustomerDependencies): CustomerHistory {
  const usernamesOf = async (username: string) => {
    const person = await personOf(connection, username)
    return person ? (await withDoubles(connection, person)).map(({ user }) => user.username) : [username]
  }
  return {
    usernamesOf,

    async purchases(username) {
      const of = (usernames: string[]) => keysOf(connection, keyspace.purchase, usernames)
      // Most customers have no duplicates, so read their own purchases in parallel with their record.
      const [own, usernames] = await Promise.all([of([username]), usernamesOf(username)])
      return [...own, ...(await of(usernames.filter(one => one !== username)))]
        .map(kv => ({ ...keyspace.purchase.read(kv), eventId: keyspace.purchase.parts(kv.key)?.[1] ?? '' }))
        .sort((one, other) => other.at.localeCompare(one.at))
    },

    orders: async username =>
      (await ordersOf(connection, await usernamesOf(username))).map(({ order }) => order),

    async favourites(username) {
      const kvs = await keysOf(connection, keyspace.favourite, await usernamesOf(username))
      return [...new Set(kvs.flatMap(({ key }) => keyspace.favourite.parts(key)?.[1] ?? []))]
    },

    async setFavourite(username, eventId, isFavourite) {
      const { favourite } = keyspace
      for (let isDone = false; !isDone; ) {
        const person = await livingPerson(connection, username)
        const success = isFavourite
          ? [put(favourite.key(person.user.username, eventId), favourite.encode({ at: instantOf(clock) }))]
          : (await usernamesOf(username)).map(one => remove(favourite.key(one, eventId)))
        // A concurrent erasure must not leave a favourite behind.
        const compare = [unchanged(person.kv.key, person.kv.modRevision)]
        isDone = (await connection.txn({ compare, success })).succeeded
      }
    },
  }
}
