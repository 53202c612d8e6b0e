import type { Price } from '#shared/events/event'
import { partyOf } from '#shared/events/price-terms'
import type { TicketLine } from '#shared/orders/order'
import { isNumbered } from '../../../sale/rules/bill'
import { sameKind } from '../../../sale/rules/picks'

/** How many tickets `count` presses of a price key add. If a party is incomplete, the first press fills it. */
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
 * The basket's seats that change price together with `seat`. A party changes as a whole. When a seat gets a party price,
 * the party is filled with the seats after it, then those before it.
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
