import type { Entry } from '#shared/imports/entries'
import type { OldTicket } from '#shared/orders/old-ticket'
import type { Place } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import { type Match, movesAway } from './matching'

/**
 * What a row moves within its order.
 * @param matches the venue's ticket for each of the row's
 * @param matched the tickets that a row has meant so far
 */
export function movesOf(
  { order: { isWhole }, tickets }: Entry<'tickets'>,
  eventId: string,
  matches: readonly (Match | undefined)[],
  matched: WeakSet<OldTicket>,
) {
  /** The ticket that gives its seat to the row's ticket `n`, and gets that one's until its own row or the end of its order. */
  function displacedBy(place: Place, n: number): OldTicket | undefined {
    const { order, old } = matches[n] ?? {}
    return isWhole && order?.isOpen && old?.eventId === eventId && !old.isCancelled
      ? order.elsewhere.tickets.find(own => !own.isCancelled && !matched.has(own) && isSamePlace(own, place))
      : undefined
  }
  return {
    displacedBy,
    /** Whether another ticket of the order leaves this seat to the row's ticket `n`. */
    isLeft: (place: Place, n: number): boolean =>
      displacedBy(place, n) !== undefined ||
      matches.some(
        (own, at) =>
          own && !own.old.isCancelled && isSamePlace(own.old, place) && movesAway(tickets[at], own.old),
      ),
    /** The valid tickets that would get another place. */
    moving: matches.flatMap((own, n): Match[] => {
      const { areaId = '', slot = -1 } = tickets[n] ?? {}
      if (!own || own.old.isCancelled || (own.old.eventId === eventId && !movesAway(tickets[n], own.old)))
        return []
      return [own.old, displacedBy({ eventId, areaId, slot }, n) ?? []].flat().map(old => ({ ...own, old }))
    }),
  }
}
