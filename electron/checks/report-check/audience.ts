import type { Event } from '#shared/events/event'
import type { User } from '../../data/keyspace'
import { visitAll } from '../../platform/visit-all'
import type { FigureTable } from './figure-table'
import type { CheckedOrder } from './orders'

/** The customers, and the events that they can attend. */
interface CustomerReportData {
  users: readonly User[]
  performances: readonly Event[]
}

/**
 * Adds how much each customer has spent in `currency`, and how many visits they have made.
 * @param orders orders in all currencies, because a visit counts regardless of how it was paid for
 */
export async function addAudience(
  figures: FigureTable,
  orders: readonly CheckedOrder[],
  { users, performances }: CustomerReportData,
  currency: string,
): Promise<void> {
  const owners = ownersAmong(users)
  const held = new Map<string, Map<string, number>>()
  await visitAll(orders, ({ order, entries }) => {
    const person = owners.get(order.buyer ?? '')
    if (!person) return
    const own = held.get(person) ?? new Map<string, number>()
    held.set(person, own)
    for (const { line, tickets, kept } of entries) {
      own.set(line.eventId, (own.get(line.eventId) ?? 0) + tickets)
      if (order.currency !== currency) continue
      figures.add('customers', person, { tickets, spent: kept })
      figures.add('audience', '', { spent: kept })
    }
  })
  const played = performances
    .filter(({ status, start }) => status !== 'cancelled' && Date.parse(start) <= Date.now())
    .sort((a, b) => Date.parse(a.start) - Date.parse(b.start) || (a.eventId < b.eventId ? -1 : 1))
  const ranks = new Map(played.map(({ eventId }, rank) => [eventId, rank]))
  const productions = played.map(({ productionId, eventId }) => productionId ?? eventId)
  await visitAll([...new Set(owners.values())], person => {
    const seen = [...(held.get(person) ?? [])]
      .flatMap(([eventId, tickets]) => (tickets === 0 ? [] : (ranks.get(eventId) ?? [])))
      .sort((one, other) => one - other)
      .flatMap(rank => productions[rank] ?? [])
    const returned = Number(seen.length > 1)
    figures.add('customers', person, { visits: seen.length })
    figures.add('audience', '', { customers: 1, once: Number(seen.length === 1), returned })
    for (const production of new Set(seen)) figures.add('first-visits', production, { customers: 1 })
    if (seen[0]) figures.add('first-visits', seen[0], { first: 1, returned })
  })
  for (const { username, consents } of users)
    if (owners.get(username) === username && consents?.newsletter?.isGiven)
      figures.add('audience', '', { saidYes: 1 })
}

/** Maps each username to its surviving customer record by following `doubles`. The reports follow `mergedInto` instead. */
function ownersAmong(users: readonly User[]): Map<string, string> {
  const doubles = new Map(users.map(user => [user.username, user.doubles]))
  const kept = users.filter(user => user.role === 'customer' && !user.mergedInto && !user.erasedAt)
  const owners = new Map(kept.map(({ username }) => [username, username]))
  for (const [username, owner] of owners)
    for (const double of doubles.get(username) ?? []) owners.set(double, owner)
  return owners
}
