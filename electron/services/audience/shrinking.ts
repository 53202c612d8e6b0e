import type { TicketLine } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import type { PlaceSelection } from '#shared/selling/contract'

const fulfils = (line: TicketLine, want: PlaceSelection) =>
  line.eventId === want.eventId &&
  line.ticketType === want.ticketType &&
  line.priceType === want.priceType &&
  (want.pick === 'any' || (want.pick === 'slot' && isSamePlace(line, want)))

/** The tickets in a basket beyond those wanted. Undefined if the basket is missing a wanted ticket. */
export function surplusOf(lines: readonly TicketLine[], wanted: readonly PlaceSelection[]): TicketLine[] | undefined {
  let rest = [...lines]
  for (const want of wanted) {
    const count = want.pick === 'slot' ? 1 : want.count
    const kept = rest.filter(line => fulfils(line, want)).slice(0, count)
    if (kept.length < count) return undefined
    rest = rest.filter(line => !kept.includes(line))
  }
  return rest
}
