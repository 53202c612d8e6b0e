import type { ImportEntry } from '#shared/imports/entries'
import type { Place } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import type { TicketMatch } from './matching'
import type { ImportPlaces } from './places'
import type { SeatingVerdict } from './seating'

/** The tickets in a row that take a new house seat, or a new seat outside their agency's quota. */
export function takenFromVenue(
  places: ImportPlaces,
  entry: ImportEntry<'tickets'>,
  matches: readonly (TicketMatch | undefined)[],
  seated: readonly Place[],
): SeatingVerdict | undefined {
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
