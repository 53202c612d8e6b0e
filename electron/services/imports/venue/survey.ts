import { allUnder } from '../../../cluster/etcd/all-under'
import type { Connection } from '../../../cluster/etcd/model'
import { keyspace } from '../../../data/keyspace'
import { withoutAddress } from '../file/read-shop'
import { askingInto, type ImportedShop, type ShopEvent, type ShopUser } from '../file/shop'
import type { VenueImportRun } from './run'

/** The part of a file that the venue does not have yet. `sales` includes all the import's sales, even those already written. */
export type Missing = Omit<ImportedShop, 'lists' | 'unreadFields'>

/** Compares a file with the venue's data. Records created by another import or by a till are never changed. */
export async function missingOf(shop: ImportedShop, run: VenueImportRun): Promise<Missing> {
  const { connection } = run
  const questions: Missing['questions'] = []
  const ask = askingInto(questions)
  const { people, addresses } = await peopleOf(connection)
  const created = new Map<string, number>()
  for (const kind of [keyspace.event, keyspace.purchase, keyspace.favourite, keyspace.notification])
    for (const kv of await allUnder(connection, kind.prefix(), { keysOnly: true }))
      created.set(kv.key, kv.createRevision)
  const isOurs = (revision: number | undefined) => revision === undefined || run.wroteAt(revision)
  const createdAt = ({ eventId }: ShopEvent) => created.get(keyspace.event.key(eventId))

  const users = shop.users.flatMap(user => {
    if (people.has(user.username)) return []
    if (!addresses.has(user.email?.toLowerCase() ?? '')) return [user]
    ask(user.where, 'address', `Somebody in the venue has this address. ${withoutAddress}`)
    return [{ ...user, email: undefined }]
  })

  const bought = countsOf([...created.keys()].map(key => keyspace.purchase.parts(key)?.slice(0, 2).join()))
  const sales = shop.sales.filter(({ event, purchase }) => {
    if (isOurs(createdAt(event))) return true
    const pair = `${purchase?.buyer.username},${event.eventId}`
    const left = (bought.get(pair) ?? 0) - 1
    bought.set(pair, left)
    if (purchase && left === -1)
      ask(purchase.where, 'known-event', 'The venue has this event already. Its new purchases are left out.')
    return false
  })

  /** Do not recreate a request that has been withdrawn since an earlier import. */
  const isNewIn =
    (kind: { key(username: string, eventId: string): string }) =>
    ({ user: { username }, event }: { user: ShopUser; event: ShopEvent }) => {
      const person = people.get(username)
      const isFirst = isOurs(person?.createRevision) || isOurs(createdAt(event))
      return isFirst && person?.isGone !== true && !created.has(kind.key(username, event.eventId))
    }

  return {
    users,
    events: shop.events.filter(event => createdAt(event) === undefined),
    sales,
    favourites: shop.favourites.filter(isNewIn(keyspace.favourite)),
    notifications: shop.notifications.filter(isNewIn(keyspace.notification)),
    questions,
  }
}

/** Staff and generated customers have an address but no `email:` key, so read the user records instead. */
async function peopleOf(connection: Connection) {
  const people = new Map<string, { createRevision: number; isGone: boolean }>()
  const addresses = new Set<string>()
  for (const { key, value, createRevision } of await allUnder(connection, keyspace.user.prefix())) {
    const decoded = keyspace.user.decode(value)
    const user = decoded.ok ? decoded.value : undefined
    people.set(keyspace.user.parts(key)?.[0] ?? key, {
      createRevision,
      isGone: !user || user.erasedAt !== undefined,
    })
    if (user?.email) addresses.add(user.email.toLowerCase())
  }
  return { people, addresses }
}

function countsOf<T>(things: readonly T[]): Map<T, number> {
  const counts = new Map<T, number>()
  for (const thing of things) counts.set(thing, (counts.get(thing) ?? 0) + 1)
  return counts
}
