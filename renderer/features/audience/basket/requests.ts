/* Each function takes the basket's current tickets and returns everything that the basket should contain after one touch. */
import type { CustomerTicket } from '#shared/audience/contract'
import type { Price, TicketType } from '#shared/events/event'
import { seatOf } from '#shared/halls/place-label'
import type { PlaceSelection } from '#shared/selling/contract'

export type KioskBasketLine = Pick<
  CustomerTicket,
  'eventId' | 'areaId' | 'slot' | 'placeLabel' | 'ticketType' | 'priceType' | 'party' | 'fromCount'
>
type Lines = readonly KioskBasketLine[]
type Type = Pick<TicketType, 'eventId' | 'type' | 'sells'>
type RequestedSeat = Omit<Extract<PlaceSelection, { pick: 'slot' }>, 'pick'>

const isOf = ({ eventId, type }: Type, line: KioskBasketLine) =>
  line.eventId === eventId && line.ticketType === type
const isAt = (a: RequestedSeat, b: RequestedSeat) =>
  a.eventId === b.eventId && a.areaId === b.areaId && a.slot === b.slot
const isAlike = (a: KioskBasketLine, b: KioskBasketLine) =>
  a.eventId === b.eventId && a.ticketType === b.ticketType && a.priceType === b.priceType

/** The basket's tickets of one type at one price. */
export const linesAt = (lines: Lines, type: Type, { priceType }: Price): KioskBasketLine[] =>
  lines.filter(line => isOf(type, line) && line.priceType === priceType)

/** Requests the same seats and the same number of standing places. */
export function kept(lines: Lines): PlaceSelection[] {
  return lines.flatMap((line): PlaceSelection[] => {
    const { eventId, areaId, slot, ticketType, priceType } = line
    if (seatOf(line.placeLabel)) return [{ pick: 'slot', eventId, areaId, slot, ticketType, priceType }]
    const alike = lines.filter(other => isAlike(line, other))
    return alike[0] === line ? [{ pick: 'any', eventId, ticketType, priceType, count: alike.length }] : []
  })
}

/** Requests standing places, or the best adjacent seats. `before` lists the price types of other seats to include. */
function found(type: Type, priceType: string, count: number, before: string[] = []): PlaceSelection {
  const of = { eventId: type.eventId, ticketType: type.type }
  if (type.sells.by === 'area') return { pick: 'any', ...of, priceType, count }
  const priceTypes = [...before, ...Array.from({ length: count }, () => priceType)]
  return { pick: 'best', ...of, count: priceTypes.length, priceTypes }
}

/** Replaces all of this event's tickets in the basket with `count` places. */
export const withBest = (lines: Lines, type: Type, { priceType }: Price, count: number): PlaceSelection[] => [
  ...kept(lines.filter(line => line.eventId !== type.eventId)),
  found(type, priceType, count),
]

/**
 * Adds one ticket, or as many as the price requires. Seats of this type are reallocated to keep them together, unless the
 * customer selected them.
 */
export function withMore(lines: Lines, type: Type, price: Price, isPicked: boolean): PlaceSelection[] {
  const count = price.party ?? Math.max(1, (price.fromCount ?? 0) - linesAt(lines, type, price).length)
  const moves = (line: KioskBasketLine) => type.sells.by === 'zones' && !isPicked && isOf(type, line)
  const before = lines.filter(moves).map(line => line.priceType)
  return [...kept(lines.filter(line => !moves(line))), found(type, price.priceType, count, before)]
}

/** Removes this ticket, and any tickets whose price depends on it. */
export function without(lines: Lines, ticket: RequestedSeat | undefined): PlaceSelection[] {
  const line = ticket && lines.find(line => isAt(line, ticket))
  if (!line) return kept(lines)
  const { party = 1, fromCount = 0 } = line
  const alike = lines.filter(other => isAlike(line, other))
  const first = alike.indexOf(line) - (alike.indexOf(line) % party)
  const gone = alike.length <= fromCount ? alike : alike.slice(first, first + party)
  return kept(lines.filter(line => !gone.includes(line)))
}

/** Adds this seat to the basket, or removes it if it is already there. */
export const toggled = (lines: Lines, seat: RequestedSeat): PlaceSelection[] =>
  lines.some(line => isAt(line, seat)) ? without(lines, seat) : [...kept(lines), { pick: 'slot', ...seat }]

export const repriced = (lines: Lines, ticket: RequestedSeat, priceType: string): PlaceSelection[] =>
  kept(lines.map(line => (isAt(line, ticket) ? { ...line, priceType } : line)))
