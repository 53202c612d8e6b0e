import type { Price } from '#shared/events/event'
import { partyOf } from '#shared/events/price-terms'
import type { TicketLine } from '#shared/orders/order'
import { isNumbered } from '../../../sale/rules/bill'
import { sameKind } from '../../../sale/rules/picks'

/** How many tickets `count` presses of a price's key add. For a party that lacks members, the first press adds those. */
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
 * The seats of a basket that change with `seat` when it gets another price. A party changes as a whole. A seat that
 * joins a party brings the seats after it along, then those before it, until the party is complete.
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
