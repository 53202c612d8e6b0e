import type { Profile } from '#shared/customers/profile'
import type { BulkEntry } from '../../../cluster/etcd/bulk'
import { keyspace } from '../../../data/keyspace'

/** The sold-out performance. */
const eventId = 'declan-roche'
const parties = [2, 4, 1]

export const waitingList = (customers: readonly Profile[], at: string): BulkEntry[] =>
  customers
    .filter(({ phone }) => phone)
    .slice(-parties.length)
    .map(({ username }, n) => ({
      key: keyspace.wish.key(username, eventId),
      value: keyspace.wish.encode({ username, eventId, turn: n + 1, count: parties[n] ?? 1, at }),
    }))
