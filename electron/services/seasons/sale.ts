import { isDeepStrictEqual } from 'node:util'
import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import type { SeasonRequest } from '#shared/seasons/contract'
import type { Approved } from '../selling'
import { nightsOf, typeNamed } from './nights'
import { packageOf, type SeasonDependencies } from './parts'
import { mapOf, ownSeats } from './seating'
import { asHold, proposalOf, type SeasonAttendee, ticketsFor } from './tickets'

/** Sells a package at the counter. Once the package is in a basket, the sale proceeds like any other. */
export function createSale({
  replica,
  clock,
  selling,
}: SeasonDependencies): Service<'seasons', 'map' | 'propose' | 'hold', Approved> {
  function onSale({ packageId, eventIds }: Pick<SeasonRequest, 'packageId' | 'eventIds'>) {
    const pack = packageOf(replica.state, packageId)
    if (!pack.isOnSale) throw new Refusal('SEASON_REFUSED', { reason: 'closed' })
    return {
      pack,
      nights: nightsOf(replica.state, pack, eventIds, clock.now()),
    }
  }

  function ticketsOf(request: SeasonRequest) {
    const { pack, nights } = onSale(request)
    const [first] = nights
    const { zone = first.parts.length === 0 ? pack.prices[0]?.zone : undefined, at, priceTypes } = request
    const isStanding = !at && zone !== undefined && typeNamed(first, zone)?.sells.by === 'area'
    const seats = isStanding ? [] : ownSeats(pack, nights, request)
    const people = priceTypes.map(
      (priceType, n): SeasonAttendee =>
        seats[n] ? { priceType, own: seats[n] } : { priceType, zone: zone ?? '' },
    )
    return { pack, tickets: ticketsFor(pack, nights, people) }
  }

  return {
    async map(request) {
      const { pack, nights } = onSale(request)
      return { eventId: nights[0].event.eventId, areas: mapOf(pack, nights) }
    },
    propose: async request => proposalOf(ticketsOf(request).tickets),
    async hold(by, { basketId, orderId, isOnCard, seen, ...request }) {
      const { pack, tickets } = ticketsOf(request)
      // The customer has agreed to exactly these seats.
      if (seen && !isDeepStrictEqual(seen, proposalOf(tickets)))
        throw new Refusal('SEAT_TAKEN', { taken: [] })
      return selling.view(
        await selling.hold(by, { basketId, orderId, ...asHold(pack, tickets, isOnCard ? { card: 1 } : {}) }),
      )
    },
  }
}
