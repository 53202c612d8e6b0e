import type { Service } from '#shared/contract/service'
import type { BuyerName } from '#shared/orders/find-orders'
import { keyspace } from '../../data/keyspace'
import { type CustomerAccounts, createAccounts } from './accounts'
import { consenting } from './consenting'
import { type Directory, openDirectory } from './directory'
import { createRights, type Rights } from './erasure'
import { type CustomerHistory, createHistory } from './history'
import { type CustomerLinks, createLinks } from './links'
import type { CustomerDependencies, CustomersOptions } from './options'
import { createProfiles, type Profiles } from './profiles'
import { createProvenAddresses, type ProvenAddresses } from './proven-address'
import { buyerOf, personOf, reachable } from './records'
import { createRetention, type Retaining } from './retention'

/** Responses never include a hash. If a username belongs to a merged duplicate, methods act on the record that was kept. */
export interface Customers
  extends CustomerAccounts,
    Profiles,
    ProvenAddresses,
    CustomerHistory,
    CustomerLinks,
    Rights,
    Retaining,
    Service<'customerRecords', 'list' | 'consenting'>,
    Service<'customers', 'likelyDoubles'> {
  /** Matches word prefixes in the name, email, phone number or username. */
  find(text: string, limit: number): Promise<BuyerName[]>
  /** Looks up people by username. Erased and unknown people are omitted. */
  named(usernames: Iterable<string>): Promise<Map<string, BuyerName>>
  close(): void
}

export function createCustomers(options: CustomersOptions): Customers {
  const { connection } = options
  let opened: Directory | undefined
  /** Built on first use, so that a till that never searches keeps no customers in memory. */
  const directory = async () => {
    opened ??= openDirectory(options)
    await opened.ready
    return opened
  }
  const parts: CustomerDependencies = { ...options, directory }

  /** A staff member can also be a buyer. */
  const read = async (username: string): Promise<BuyerName | undefined> => {
    const kv = await connection.get(keyspace.user.key(username))
    const decoded = kv && keyspace.user.decode(kv.value)
    if (!kv || !decoded?.ok || decoded.value.erasedAt) return undefined
    const { mergedInto, role } = decoded.value
    if (role !== 'customer') return { ...buyerOf(decoded.value), isStaff: true }
    const person = mergedInto === undefined ? undefined : await personOf(connection, mergedInto)
    return buyerOf(await reachable(connection, person ?? { kv, user: decoded.value }))
  }

  return {
    ...createAccounts(parts),
    ...createProfiles(parts),
    ...createProvenAddresses(parts),
    ...createHistory(parts),
    ...createLinks(parts),
    ...createRights(parts),
    ...createRetention(parts),
    find: async (text, limit) => (await directory()).find(text, limit),
    list: async ({ text, limit }) => (await directory()).list(text, limit),
    consenting: (by, { purpose }) => consenting(parts, by, purpose),
    likelyDoubles: async typed => ({ customers: (await directory()).alike(typed) }),

    async named(usernames) {
      const people = await Promise.all(
        [...new Set(usernames)].map(async one => [one, await read(one)] as const),
      )
      return new Map(people.flatMap(([username, person]) => (person ? [[username, person]] : [])))
    },

    close: () => opened?.close(),
  }
}
