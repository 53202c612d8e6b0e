import { groupsOf } from '#shared/base/groups'
import type { ManagedEvent } from '#shared/events/make-events'
import { productionOf, usualName } from '#shared/events/production-of'

/** A row of the events list: an event, a production with totals for its `performances`, or one of those performances. */
export type EventRow = ManagedEvent & {
  production?: { productionId: string; performances: ManagedEvent[]; isOpen: boolean }
  isPerformance?: boolean
}

/**
 * Collapses each production into one row, placed at its next performance. A production listed in `open` is followed by
 * its performances.
 */
export function grouped(events: readonly ManagedEvent[], open: readonly string[]): EventRow[] {
  return [...groupsOf(events, productionOf)].flatMap(([productionId, performances]): EventRow[] => {
    const [next, second] = performances
    if (!next || !second) return performances
    const played = performances.filter(one => one.status !== 'cancelled')
    const sum = (of: 'sold' | 'capacity' | 'left' | 'access') =>
      played.reduce((total, one) => total + one[of], 0)
    const isOpen = open.includes(productionId)
    return [
      {
        ...next,
        name: usualName(performances),
        sold: sum('sold'),
        capacity: sum('capacity'),
        left: sum('left'),
        access: sum('access'),
        production: { productionId, performances, isOpen },
      },
      ...(isOpen ? performances.map(one => ({ ...one, isPerformance: true })) : []),
    ]
  })
}
