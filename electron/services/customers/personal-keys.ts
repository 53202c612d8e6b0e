import { allUnder } from '../../cluster/etcd/all-under'
import type { Compare, Connection, KeyValue, Op } from '../../cluster/etcd/model'
import { remove } from '../../cluster/etcd/txn'
import { allKinds, keyspace, outboxKey, prefixEnd } from '../../data/keyspace'

/** The kinds of keys that belong to a customer, apart from their record and their orders. */
export const personalKinds = allKinds.filter(({ traits }) => traits.person === 'in-key')

const personalPrefixes = (usernames: readonly string[]) =>
  usernames.flatMap(username => personalKinds.map(kind => kind.prefix(username)))

export async function personalKeys(
  connection: Connection,
  usernames: readonly string[],
): Promise<KeyValue[]> {
  return (await Promise.all(personalPrefixes(usernames).map(prefix => allUnder(connection, prefix)))).flat()
}

/** Comparisons that fail if any of these keys exists. */
export const noPersonalKeys = (usernames: readonly string[]): Compare[] =>
  personalPrefixes(usernames).map(key => ({
    key,
    rangeEnd: prefixEnd(key),
    target: 'create',
    is: '=',
    revision: 0,
  }))

/** The messages about an order. They may contain a manually entered address. */
export const mailAbout = (connection: Connection, orderId: string): Promise<KeyValue[]> =>
  allUnder(connection, keyspace.mail.prefix(orderId))

/** Deletes a key and, if it is a message, its outbox entry. */
export function removal({ key, value }: KeyValue): Op[] {
  const message = keyspace.mail.parts(key) && keyspace.mail.decode(value)
  const entry = message?.ok ? outboxKey(message.value) : undefined
  return [remove(key), ...(entry ? [remove(entry)] : [])]
}

/** The part of a key before its first colon. */
export const kindName = ({ key }: KeyValue) => key.slice(0, key.indexOf(':'))
