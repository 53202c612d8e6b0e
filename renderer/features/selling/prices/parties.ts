import type { Price } from '#shared/events/event'
import { partyOf } from '#shared/events/price-terms'
import type { TicketLine } from '#shared/orders/order'
import { isNumbered } from '../../../sale/rules/bill'
import { sameKind } from '../../../sale/rules/picks'

/** The number of tickets added by pressing a price key `count` times. If a party is incomplete, the first press completes it. */
export function ticketsToAdd(
  { eventId, ticketType }: Pick<TicketLine, 'eventId' | 'ticketType'>,
  { priceType, party = 1 }: Price,
  count: number,
  held: readonly TicketLine[],
): number {
  const members = held.filter(line => sameKind(line, { eventId, ticketType, priceType })).length
  return count * party - (members % party)
}

/**
 * The seats in the basket whose price changes together with that of `seat`. A party always changes as a whole. When a
 * seat is given a party price, the party is made up from the following seats first, and then from the preceding seats.
 */
export function retypedWith(
  held: readonly TicketLine[],
  seat: TicketLine,
  price: Price | undefined,
): TicketLine[] {
  if (seat.party || !price?.party) return partyOf(held, seat)
  const single = held.filter(
    line => isNumbered(line) && !line.party && sameKind({ ...line, priceType: seat.priceType }, seat),
  )
  const at = single.indexOf(seat)
  return [...single.slice(at), ...single.slice(0, at).reverse()].slice(0, ticketsToAdd(seat, price, 1, held))
}
