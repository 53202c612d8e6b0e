import { Refusal } from '#shared/contract/refusals'
import { mayCall } from '#shared/users/roles'
import type { Compare, Connection, KeyValue } from '../../cluster/etcd/model'
import { unchanged } from '../../cluster/etcd/txn'
import { keyspace, prefixEnd, type User } from '../../data/keyspace'
import type { Actor } from '../../terminal/audit-log'
import { type EditOptions, editRecord, found, type RecordChange } from '../../terminal/edit-record'

/**
 * Builds a compare that checks that `by` is still an active admin. Every change to another user's rights includes this
 * compare, and users cannot change their own rights. At least one admin therefore always remains, even if two tills send
 * requests concurrently.
 * @throws Refusal `ACCOUNT_DISABLED`, `FORBIDDEN`
 */
export async function whileAdmin(connection: Connection, by: Actor): Promise<Compare> {
  const key = keyspace.user.key(by.username)
  const kv = await connection.get(key)
  const user = kv && keyspace.user.read(kv)
  if (!kv || user?.state !== 'active') throw new Refusal('ACCOUNT_DISABLED', {})
  if (!mayCall('admin', user.role)) throw new Refusal('FORBIDDEN', { needs: 'admin' })
  return unchanged(key, kv.modRevision)
}

/** A compare that checks that there are no staff yet. Customers may have been imported before the first admin exists. */
export async function whileNoStaff(connection: Connection): Promise<Compare> {
  const key = keyspace.user.prefix()
  const isCustomer = ({ value }: KeyValue) => {
    const decoded = keyspace.user.decode(value)
    return decoded.ok && decoded.value.role === 'customer'
  }
  let revision = 0
  for await (const page of connection.pages(key)) {
    // An existing key has a revision above 0, so the compare fails.
    revision = page.kvs.every(isCustomer) ? page.revision : 0
    if (revision === 0) break
  }
  return { key, rangeEnd: prefixEnd(key), target: 'mod', is: '<', revision: revision + 1 }
}

export interface UserEdit {
  /** Idempotency key: a retry with the same id does not repeat the step. */
  operationId?: string | undefined
  username: string
  by: Actor
  /** The edit is applied only if `by` is still an admin. */
  asAdmin?: boolean
  change(user: User): RecordChange<User>
}

/** Edits a user's stored record. @throws Refusal `NOT_FOUND`, or any refusal from `whileAdmin` or `editRecord` */
export function editUser(
  options: EditOptions,
  { operationId, username, by, asAdmin, change }: UserEdit,
): Promise<User> {
  const edit = { kind: keyspace.user, key: keyspace.user.key(username), by, what: username, operationId }
  return editRecord(options, edit, async user => {
    const compare = asAdmin ? [await whileAdmin(options.connection, by)] : []
    return { ...change(found(user, 'user', username)), compare }
  })
}
