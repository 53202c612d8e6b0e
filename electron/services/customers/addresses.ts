import { Refusal } from '#shared/contract/refusals'
import { keyspace } from '../../keyspace'
import type { Parts } from './options'
import { buyerOf, personOf } from './records'

export const addressKey = (email: string) => keyspace.email.key(email.toLowerCase())

/** The username of the record that has this e-mail address. */
export async function ownerOf({ connection, directory }: Parts, email: string): Promise<string | undefined> {
  const kv = await connection.get(addressKey(email))
  // Generated customers have no `email:` key.
  return kv ? keyspace.email.read(kv).username : (await directory()).withEmail(email)
}

/** @throws Refusal `EMAIL_TAKEN` if a record other than that of `username` has the address */
export async function requireFree(parts: Parts, email: string | undefined, username: string): Promise<void> {
  const owner = email ? await ownerOf(parts, email) : undefined
  if (!email || owner === undefined || owner === username) return
  const person = await personOf(parts.connection, owner)
  throw new Refusal('EMAIL_TAKEN', { email, ...(person && { usedBy: buyerOf(person.user) }) })
}
