import { businessDays, dayNumber } from '#shared/base/business-day'
import type { OrderFilter } from '#shared/orders/order-filter'
import { type ReplicaState, venueOf } from '../../data/replica'
import type { OrderIndex, OrderIndexEntry } from './order-index'

/** All the venue's orders that pass the filter, newest first. */
export async function ordersPassing(
  index: OrderIndex,
  state: ReplicaState,
  { status, eventId, from, until, method }: OrderFilter,
): Promise<OrderIndexEntry[]> {
  // The list dates an order by its calendar day, so the days begin at midnight.
  const momentOf = businessDays(venueOf(state)?.timeZone ?? 'UTC', '00:00')
  const [first, last] = [from ? dayNumber(from) : -Infinity, until ? dayNumber(until) : Infinity]
  const isInDays = ({ day }: { day: number }) => day >= first && day <= last
  return (await index.read()).entries
    .filter(
      entry =>
        (!status || entry.statuses.includes(status)) &&
        (!eventId || entry.eventIds.includes(eventId)) &&
        (!method || entry.methods.includes(method)) &&
        isInDays(momentOf(entry.madeAtMs)),
    )
    .sort((one, other) => other.madeAtMs - one.madeAtMs || (one.number < other.number ? 1 : -1))
}

/** Every performance that can have orders, earliest first. */
export const performancesIn = ({ inventories }: ReplicaState) =>
  [...inventories.values()]
    .flatMap(({ event }) => (event && event.value.status !== 'draft' ? event.value : []))
    .map(({ eventId, name, start }) => ({ eventId, name, start }))
    .sort((one, other) => Date.parse(one.start) - Date.parse(other.start))
