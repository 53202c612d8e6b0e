import { offerForZone, type TicketOffer } from '../../../sale/rules/offers'

/** A ticket type and the zones that it sells. These zones share one price and one colour. */
export interface SeatOffer {
  offer: TicketOffer
  zones: readonly string[]
}

/** Groups a plan's zones by offer, in the order of the offers. Zones without an offer are left out. */
export function seatOffersOf(zones: readonly string[], offers: readonly TicketOffer[]): SeatOffer[] {
  const soldAs = zones.map(zone => offerForZone(offers, zone))
  return offers.flatMap(offer => {
    const own = zones.filter((_, n) => soldAs[n] === offer)
    return own.length > 0 ? [{ offer, zones: own }] : []
  })
}
