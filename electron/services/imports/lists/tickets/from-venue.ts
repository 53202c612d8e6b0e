import type { Entry } from '#shared/imports/entries'
import type { Place } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import type { Match } from './matching'
import type { Places } from './places'
import type { Verdict } from './seating'

/** The tickets of a row that newly take a seat which the venue holds, or one beyond their agency's quota. */
export function takenFromVenue(
  places: Places,
  entry: Entry<'tickets'>,
  matches: readonly (Match | undefined)[],
  seated: readonly Place[],
): Verdict | undefined {
  const { name } = entry.agency ?? {}
  const taken = seated.filter((place, n) => {
    const { old } = matches[n] ?? {}
    const isNew = !old || old.isCancelled || !isSamePlace(old, place)
    return isNew && (name ? !places.isInQuota(place, name) : places.holdOn(place) !== undefined)
  })
  if (taken.length === 0) return undefined
  const holds = new Set(taken.flatMap(place => places.holdOn(place) ?? []))
  const tickets = entry.tickets.filter((_, n) => seated[n] && taken.includes(seated[n]))
  return {
    fate: matches.some(Boolean) ? 'changed-beyond' : holds.size > 0 ? 'takes-hold' : 'beyond-quota',
    after: { ...entry, order: { ...entry.order, notes: [...holds].join(', ') || undefined }, tickets },
  }
}
