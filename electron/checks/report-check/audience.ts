import type { Event } from '#shared/events/event'
import type { Order } from '#shared/orders/order'
import type { User } from '../../data/keyspace'
import { ticketEntries, wasPaid } from './entries'
import { withoutGoods } from './goods'
import { addTo, type ReportedFigures } from './reported'

/** The customers, and the events that they can attend. */
interface CustomerReportData {
  users: readonly User[]
  performances: readonly Event[]
}

/**
 * How much each customer has spent in `currency`, and how many visits they have made.
 * @param orders orders in all currencies, because a visit counts regardless of how it was paid for
 */
export function audienceFigures(
  orders: readonly Order[],
  { users, performances }: CustomerReportData,
  currency: string,
): ReportedFigures {
  const figures: ReportedFigures = new Map()
  const owners = ownersAmong(users)
  const held = new Map<string, Map<string, number>>()
  for (const order of orders.filter(wasPaid)) {
    const person = owners.get(order.buyer ?? '')
    if (!person) continue
    const own = held.get(person) ?? new Map<string, number>()
    held.set(person, own)
    for (const { line, tickets, kept } of ticketEntries(withoutGoods(order))) {
      own.set(line.eventId, (own.get(line.eventId) ?? 0) + tickets)
      if (order.currency !== currency) continue
      addTo(figures, 'customers', person, { tickets, spent: kept })
      addTo(figures, 'audience', '', { spent: kept })
    }
  }
  const played = performances
    .filter(({ status, start }) => status !== 'cancelled' && Date.parse(start) <= Date.now())
    .sort((a, b) => Date.parse(a.start) - Date.parse(b.start) || (a.eventId < b.eventId ? -1 : 1))
  for (const person of new Set(owners.values())) {
    const own = held.get(person)
    const seen = played.filter(({ eventId }) => own?.get(eventId)).map(one => one.productionId ?? one.eventId)
    const returned = Number(seen.length > 1)
    addTo(figures, 'customers', person, { visits: seen.length })
    addTo(figures, 'audience', '', { customers: 1, once: Number(seen.length === 1), returned })
    for (const production of new Set(seen)) addTo(figures, 'first-visits', production, { customers: 1 })
    if (seen[0]) addTo(figures, 'first-visits', seen[0], { first: 1, returned })
  }
  for (const { username, consents } of users)
    if (owners.get(username) === username && consents?.newsletter?.isGiven)
      addTo(figures, 'audience', '', { saidYes: 1 })
  return figures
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
