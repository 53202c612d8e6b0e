import { Refusal } from '#shared/contract/refusals'
import type { Connection, Op } from '../../cluster/etcd/model'
import { remove } from '../../cluster/etcd/txn'
import { keyspace, type User } from '../../data/keyspace'
import type { CustomerDependencies } from './options'
import { buyerOf, personOf, recordOf } from './records'

export const addressKey = (email: string) => keyspace.email.key(email.toLowerCase())

/** The username of the record that has this email address. */
export async function ownerOf(
  { connection, directory }: CustomerDependencies,
  email: string,
): Promise<string | undefined> {
  const kv = await connection.get(addressKey(email))
  // Generated customers have no `email:` key.
  return kv ? keyspace.email.read(kv).username : (await directory()).withEmail(email)
}

/** @throws Refusal `EMAIL_TAKEN` if the address belongs to anyone other than `username` */
export async function requireFree(
  parts: CustomerDependencies,
  email: string | undefined,
  username: string,
): Promise<void> {
  const owner = email ? await ownerOf(parts, email) : undefined
  if (!email || owner === undefined || owner === username) return
  const person = await personOf(parts.connection, owner)
  throw new Refusal('EMAIL_TAKEN', { email, ...(person && { usedBy: buyerOf(person.user) }) })
}

export const unconfirmedKey = (email: string) => keyspace.unconfirmed.key(email.toLowerCase())

/** The account that has registered this address, and has not confirmed it. */
export async function registrantOf(connection: Connection, email: string) {
  const kv = await connection.get(unconfirmedKey(email))
  return kv && recordOf(connection, keyspace.unconfirmed.read(kv).username)
}

/** Must be included in every transaction that removes `unconfirmed` from a record. */
export const registrationEnded = ({ unconfirmed }: User): Op[] =>
  unconfirmed ? [remove(unconfirmedKey(unconfirmed.email))] : []
