import type { MovedSeat, NamedPlace, Order, Place, TicketLine } from '../orders/order'
import { isSamePlace, keptLines } from '../orders/order-rules'
import { hasValidTickets } from '../orders/order-states'

/*
 * Moving a performance to another plan changes a ticket's seat but not its issue. So the paper that a guest has at home
 * stays valid until the ticket is printed again, which raises the issue.
 */

/** The ticket on the place `from` gets the place and the words of `to`. */
export interface Reseating {
  from: Place
  to: Pick<TicketLine, 'areaId' | 'slot' | 'areaName' | 'placeLabel' | 'seatKind' | 'door' | 'viewNote'>
}

const wordsOnTicket = ['areaName', 'placeLabel', 'seatKind', 'door', 'viewNote'] as const
type PrintedTicketFields = Pick<TicketLine, (typeof wordsOnTicket)[number]>

/** Whether two tickets say the same about their place. */
export const saySame = (a: PrintedTicketFields, b: PrintedTicketFields): boolean => wordsOnTicket.every(word => a[word] === b[word])

/** The order with some of its tickets on other seats. What was paid for each ticket stays. */
export function withSeatsMoved(order: Order, operationId: string, changes: readonly Reseating[]): Order {
  const lines = [...order.lines]
  const exchanges = order.exchanges?.map(exchange => ({ ...exchange, to: [...exchange.to] }))
  const seats = changes.map(({ from, to }): MovedSeat => {
    const at = lines.findLastIndex(line => isSamePlace(line, from))
    const line = lines[at]
    if (!line) throw new Error(`order ${order.number} has no ticket for ${from.areaId} ${from.slot}`)
    const moved = { ...line, ...to }
    // If the order gave this place back before, the later of its two lines is the valid one.
    if (lines.slice(at + 1).some(other => isSamePlace(other, moved))) {
      lines.splice(at, 1)
      lines.push(moved)
    } else lines[at] = moved
    // Reports find the tickets that an exchange brought by their places.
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

/** The moves that brought a ticket to its seat, the earliest first. */
export function movesOf({ moves = [] }: Pick<Order, 'moves'>, line: TicketLine): MovedSeat[] {
  const way: MovedSeat[] = []
  for (const { eventId, seats } of moves.toReversed()) {
    const seat = way[0]?.from ?? line
    const move = seats.find(({ to }) => eventId === line.eventId && isSameSeat(to, seat))
    if (move) way.unshift(move)
  }
  return way
}

/** Where the order's ticket for `place` is now: on that place, unless a move took it elsewhere. */
export function placeNow(order: Order, place: Place): Place {
  if (!order.moves) return place
  const kept = keptLines(order)
  const cameFromHere = (line: TicketLine) =>
    line.eventId === place.eventId && movesOf(order, line).some(({ from }) => isSameSeat(from, place))
  return kept.some(line => isSamePlace(line, place)) ? place : (kept.find(cameFromHere) ?? place)
}

/** The seat on the guest's valid paper, if that paper is older than a move and says something else than `line`. */
export function seatOnPaper(order: Pick<Order, 'moves'>, line: TicketLine): NamedPlace | undefined {
  const moves = movesOf(order, line).filter(({ issue }) => issue === (line.issue ?? 1))
  const from = moves[0]?.from
  const isSame = (a: NamedPlace, b: NamedPlace) => isSameSeat(a, b) && saySame(a, b)
  // A move does not record the view. One that changed nothing else has changed the view.
  const hasLostView = line.seatKind === 'restricted-view' && moves.some(move => isSame(move.from, move.to))
  return from && isSame(from, namedPlaceOf(line)) && !hasLostView ? undefined : from
}

/** What a scanned ticket of an order is worth now. `was`: the seat that it shows, if the guest was moved since. */
export type ScannedTicket =
  | { is: 'valid' | 'replaced'; line: TicketLine; was: NamedPlace | undefined }
  | { is: 'given-up' }

/** @param lines the tickets that count */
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
    // One guest of an order may have been moved to the seat that another one's paper still shows.
    const likelihood = 2 * Number(isValid) + Number(isSameSeat(onPaper ?? line, place))
    return [{ line, isValid, likelihood, was: isValid && !onPaper ? undefined : earlier }]
  })
  const [best] = found.sort((a, b) => b.likelihood - a.likelihood)
  return best
    ? { is: best.isValid ? 'valid' : 'replaced', line: best.line, was: best.was }
    : { is: 'given-up' }
}
