import type { Connection, KeyValue } from '../../cluster/etcd/model'
import { keyspace, type User } from '../../data/keyspace'

interface Linked {
  kv: KeyValue
  user: User
}

/** The record that a username resolves to after any merges, followed by its duplicates. Empty for an unknown username. */
export async function linkedRecords(connection: Connection, username: string): Promise<Linked[]> {
  const all: Linked[] = []
  const usernames = new Set([username])
  for (const name of usernames) {
    const kv = await connection.get(keyspace.user.key(name))
    const decoded = kv && keyspace.user.decode(kv.value)
    if (!kv || !decoded?.ok) continue
    const { mergedInto = name, doubles = [] } = decoded.value
    all.push({ kv, user: decoded.value })
    for (const other of [mergedInto, ...doubles]) usernames.add(other)
  }
  const kept = all.find(({ user }) => user.mergedInto === undefined)
  return kept ? [kept, ...all.filter(one => one !== kept)] : []
}

/** The usernames under which a person's subscriptions and notifications are stored. Merging does not move keys. */
export async function linkedUsernames(connection: Connection, username: string): Promise<string[]> {
  const records = await linkedRecords(connection, username)
  return records.length > 0 ? records.map(({ user }) => user.username) : [username]
}

/** The record that has the person's address, which may be a merged duplicate. */
export const addresseeAmong = (records: readonly Linked[]): User | undefined =>
  records.find(({ user }) => user.email && user.state === 'active')?.user
