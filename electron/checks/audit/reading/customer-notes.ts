import { noName } from '#shared/customers/profile'
import { keyspace, type User } from '../../../data/keyspace'
import type { Facts } from './facts'

/** Collects a customer's links, and notes whether an erasure left any data behind. */
export function noteCustomer(from: string, user: User, facts: Facts): void {
  const { household = [], doubles = [], mergedInto, erasedAt } = user
  const link = (kind: string, backKind: string, username: string) => {
    const to = keyspace.user.key(username)
    facts.links.set(`${kind} ${from} ${to}`, { from, to, back: `${backKind} ${to} ${from}` })
  }
  for (const member of household) link('household', 'household', member)
  for (const double of doubles) link('has', 'merged', double)
  if (mergedInto !== undefined) link('merged', 'has', mergedInto)
  if (erasedAt === undefined) return
  const { name, email, phone, address, accessNeeds, notes } = user
  if (name !== noName || (email ?? phone ?? address ?? accessNeeds ?? notes) !== undefined)
    facts.halfErased.push(from)
}
