import { Refusal } from '#shared/contract/refusals'
import { mayCall } from '#shared/users/roles'
import type { Compare, Connection, KeyValue } from '../../cluster/etcd/model'
import { unchanged } from '../../cluster/etcd/txn'
import { keyspace, prefixEnd, type User } from '../../data/keyspace'
import type { Actor } from '../../terminal/audit-log'
import { type RecordChange, type EditOptions, editRecord, found } from '../../terminal/edit-record'

/**
 * The compare that `by` is still an active admin. Every change of another user's rights includes it, and nobody can
 * change their own rights. So one admin always remains, whatever two tills request at once.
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

/** The compare that nobody works here yet. An import may have brought customers before the first admin. */
export async function whileNoStaff(connection: Connection): Promise<Compare> {
  const key = keyspace.user.prefix()
  const isCustomer = ({ value }: KeyValue) => {
    const decoded = keyspace.user.decode(value)
    return decoded.ok && decoded.value.role === 'customer'
  }
  let revision = 0
  for await (const page of connection.pages(key)) {
    // A key that exists has a higher revision than 0, so the compare fails.
    revision = page.kvs.every(isCustomer) ? page.revision : 0
    if (revision === 0) break
  }
  return { key, rangeEnd: prefixEnd(key), target: 'mod', is: '<', revision: revision + 1 }
}

export interface UserEdit {
  /** A retry with the same id is the same step. */
  operationId?: string | undefined
  username: string
  by: Actor
  /** The edit is carried out only while `by` is an admin. */
  asAdmin?: boolean
  change(user: User): RecordChange<User>
}

/** Edits what is stored of a person. @throws Refusal `NOT_FOUND`, and as `whileAdmin` and `editRecord` do */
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
