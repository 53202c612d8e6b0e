import type { TicketLine } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import type { PlaceSelection } from '#shared/selling/contract'

const fulfils = (line: TicketLine, want: PlaceSelection) =>
  line.eventId === want.eventId &&
  line.ticketType === want.ticketType &&
  line.priceType === want.priceType &&
  (want.pick === 'any' || (want.pick === 'slot' && isSamePlace(line, want)))

/** The tickets that a basket has beyond what is wanted. Undefined if something is wanted that it does not have. */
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
