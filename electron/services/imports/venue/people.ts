import { absent, put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { hashPassword, hashQuickly } from '../../users'
import type { ImportedShop, ShopUser } from '../file/shop'
import type { Unit } from './batches'

/** This many passwords can be fully hashed within a second. */
export const fullHashesAtMost = 100

/** Every user is imported as a customer. Passwords are hashed on all cores. */
export function peopleUnits(
  users: readonly ShopUser[],
  hashesFully: boolean,
  createdAt: string,
): Promise<Unit[]> {
  const hash = hashesFully ? hashPassword : hashQuickly
  return Promise.all(
    users.map(async user =>
      personUnit(user, user.password ? await hash(user.password) : undefined, createdAt),
    ),
  )
}

function personUnit(
  { username, oldName, name, email, role }: ShopUser,
  passwordHash: string | undefined,
  createdAt: string,
): Unit {
  const key = keyspace.user.key(username)
  const imported = { username: oldName, role }
  const user = put(
    key,
    keyspace.user.encode({
      username,
      name,
      email,
      role: 'customer',
      state: 'active',
      passwordHash,
      createdAt,
      imported,
    }),
  )
  if (!email) return { guards: [absent(key)], ops: [user] }
  const address = keyspace.email.key(email.toLowerCase())
  return { guards: [absent(address)], ops: [user, put(address, keyspace.email.encode({ username }))] }
}

/**
 * Timestamps preserve the order of favourites. In TickETCD, a notification is `active` once it has been sent. Here, it is
 * `active` while it is pending. Imported notifications are not armed, so a limit that was reached before the import
 * triggers no email.
 */
export function* requestUnits(
  { favourites, notifications }: Pick<ImportedShop, 'favourites' | 'notifications'>,
  nowMs: number,
): Generator<Unit> {
  for (const [n, { user, event }] of favourites.entries()) {
    const value = keyspace.favourite.encode({ at: new Date(nowMs - favourites.length + n).toISOString() })
    yield { guards: [], ops: [put(keyspace.favourite.key(user.username, event.eventId), value)] }
  }
  for (const { user, event, limit, active: wasGiven } of notifications) {
    const value = keyspace.notification.encode({ limit, active: !wasGiven })
    yield { guards: [], ops: [put(keyspace.notification.key(user.username, event.eventId), value)] }
  }
}
