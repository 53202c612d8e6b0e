import type { MovedSeat, NamedPlace, Order, Place, TicketLine } from '../orders/order'
import { isSamePlace, keptLines } from '../orders/order-rules'
import { hasValidTickets } from '../orders/order-states'
import { ticketIdOf, withTicketId } from '../orders/ticket-id'

/*
 * Moving a performance to another plan changes a ticket's seat but not its issue number. The customer's printed ticket
 * therefore stays valid until it is reprinted, which increments the issue number.
 */

/** The ticket for `from` takes the place and labels of `to`. */
export interface Reseating {
  from: Place
  to: Pick<TicketLine, 'areaId' | 'slot' | 'areaName' | 'placeLabel' | 'seatKind' | 'door' | 'viewNote'>
}

const wordsOnTicket = ['areaName', 'placeLabel', 'seatKind', 'door', 'viewNote'] as const
type PrintedTicketFields = Pick<TicketLine, (typeof wordsOnTicket)[number]>

/** Whether two tickets describe their place in the same way. */
export const saySame = (a: PrintedTicketFields, b: PrintedTicketFields): boolean =>
  wordsOnTicket.every(word => a[word] === b[word])

/** The order with some tickets moved to other seats. The price paid for each ticket is unchanged. */
export function withSeatsMoved(order: Order, operationId: string, changes: readonly Reseating[]): Order {
  const lines = [...order.lines]
  const exchanges = order.exchanges?.map(exchange => ({ ...exchange, to: [...exchange.to] }))
  const seats = changes.map(({ from, to }): MovedSeat => {
    const at = lines.findLastIndex(line => isSamePlace(line, from))
    const line = lines[at]
    if (!line) throw new Error(`order ${order.number} has no ticket for ${from.areaId} ${from.slot}`)
    const moved = order.entries ? withTicketId({ ...line, ...to }, ticketIdOf(line)) : { ...line, ...to }
    // If this place was returned earlier, the order has two lines for it, and the later line must be the valid one.
    if (lines.slice(at + 1).some(other => isSamePlace(other, moved))) {
      lines.splice(at, 1)
      lines.push(moved)
    } else lines[at] = moved
    // Reports use places to identify the tickets that an exchange added.
    const brought = exchanges?.findLast(exchange => exchange.to.some(place => isSamePlace(place, from)))?.to
    brought?.splice(
      brought.findIndex(place => isSamePlace(place, from)),
      1,
      placeOf(moved),
    )
    const issue = hasValidTickets(order) ? { issue: line.issue ?? 1 } : {}
    return { from: namedPlaceOf(line), to: namedPlaceOf(moved), ...issue }
  })
  const eventId = changes[0]?.from.eventId ?? ''
  const moves = [...(order.moves ?? []), { operationId, eventId, seats }]
  return { ...order, lines, moves, ...(exchanges && { exchanges }) }
}

type TicketSeat = Pick<Place, 'areaId' | 'slot'>
const isSameSeat = (a: TicketSeat, b: TicketSeat) => a.slot === b.slot && a.areaId === b.areaId

const placeOf = ({ eventId, areaId, slot }: Place): Place => ({ eventId, areaId, slot })

export function namedPlaceOf({ areaId, slot, areaName, placeLabel, door }: TicketLine): NamedPlace {
  return { areaId, slot, areaName, placeLabel, ...(door && { door }) }
}

/** The moves that led to a ticket's current seat, earliest first. */
export function movesOf({ moves = [] }: Pick<Order, 'moves'>, line: Place): MovedSeat[] {
  const way: MovedSeat[] = []
  for (const { eventId, seats } of moves.toReversed()) {
    const seat = way[0]?.from ?? line
    const move = seats.find(({ to }) => eventId === line.eventId && isSameSeat(to, seat))
    if (move) way.unshift(move)
  }
  return way
}

/** The current place of the order's ticket for `place`, allowing for any moves. */
export function placeNow(order: Order, place: Place): Place {
  if (!order.moves) return place
  const kept = keptLines(order)
  const cameFromHere = (line: TicketLine) =>
    line.eventId === place.eventId && movesOf(order, line).some(({ from }) => isSameSeat(from, place))
  return kept.some(line => isSamePlace(line, place)) ? place : (kept.find(cameFromHere) ?? place)
}

/** The seat shown on the customer's valid printed ticket, if it was printed before a move and differs from `line`. */
export function seatOnPaper(order: Pick<Order, 'moves'>, line: TicketLine): NamedPlace | undefined {
  const moves = movesOf(order, line).filter(({ issue }) => issue === (line.issue ?? 1))
  const from = moves[0]?.from
  const isSame = (a: NamedPlace, b: NamedPlace) => isSameSeat(a, b) && saySame(a, b)
  // A move does not record the seat's view, so if it changed nothing else, it must have changed the view.
  const hasLostView = line.seatKind === 'restricted-view' && moves.some(move => isSame(move.from, move.to))
  return from && isSame(from, namedPlaceOf(line)) && !hasLostView ? undefined : from
}

/** The current validity of a scanned ticket. `was` is the seat printed on it, if the customer has since been moved. */
export type ScannedTicket =
  | { is: 'valid' | 'replaced'; line: TicketLine; was: NamedPlace | undefined }
  | { is: 'given-up' }

/** @param lines the tickets to match against */
export function scannedPaper(
  order: Order,
  { place, issue }: { place: Place; issue: number },
  lines: readonly TicketLine[] = keptLines(order),
): ScannedTicket {
  const found = lines.flatMap(line => {
    if (line.eventId !== place.eventId) return []
    const onPaper = seatOnPaper(order, line)
    const earlier = movesOf(order, line).find(
      move => isSameSeat(move.from, place) && (move.issue ?? 0) >= issue,
    )?.from
    if (!earlier && !isSameSeat(line, place)) return []
    const isValid = (line.issue ?? 1) === issue
    // A customer may have been moved to a seat that is still printed on another ticket in the same order.
    const likelihood = 2 * Number(isValid) + Number(isSameSeat(onPaper ?? line, place))
    return [{ line, isValid, likelihood, was: isValid && !onPaper ? undefined : earlier }]
  })
  const [best] = found.sort((a, b) => b.likelihood - a.likelihood)
  return best
    ? { is: best.isValid ? 'valid' : 'replaced', line: best.line, was: best.was }
    : { is: 'given-up' }
}
