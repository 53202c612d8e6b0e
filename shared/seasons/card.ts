import type { TicketCode } from '../codes/ticket-code'
import type { TicketLine } from '../orders/order'

/* A season card is one paper for all tickets of a subscriber. Its code is a ticket's code that names her instead of a place. */

const noEvent = 'season.card'

export const cardCode = ({ holderId, card = 1 }: NonNullable<TicketLine['season']>) => ({
  eventId: noEvent,
  areaId: holderId,
  slot: 0,
  issue: card,
})

/** The subscriber whom a code names; undefined for a single ticket's. */
export const holderOnCard = ({ eventId, areaId }: TicketCode): string | undefined =>
  eventId === noEvent ? areaId : undefined

/** The tickets among `lines` that belong to the same season ticket as `line`. */
export const seasonTicketOf = <Line extends Pick<TicketLine, 'season'>>(
  lines: readonly Line[],
  { season }: Line,
): Line[] => (season ? lines.filter(other => other.season?.holderId === season.holderId) : [])

/** The tickets that get a paper: of those on one card, only the first. */
export const withOnePaperEach = (lines: readonly TicketLine[]): TicketLine[] =>
  lines.filter(line => !line.season?.card || seasonTicketOf(lines, line)[0] === line)

export const seatName = ({ areaName, placeLabel }: Pick<TicketLine, 'areaName' | 'placeLabel'>): string =>
  `${areaName}\n${placeLabel}`.toLowerCase()

/** A ticket for the seat that a subscriber has on most dates. */
export function usualSeatOf<Line extends TicketLine>(lines: readonly Line[]): Line | undefined {
  const times = (line: Line) => lines.filter(other => seatName(other) === seatName(line)).length
  return lines.toSorted((one, other) => times(other) - times(one))[0]
}

/** The other dates of each season ticket that has a date among `chosen`. */
export const restOfSeasonTickets = <Line extends Pick<TicketLine, 'season'>>(
  lines: readonly Line[],
  chosen: readonly Line[],
): Line[] => lines.filter(line => !chosen.includes(line) && seasonTicketOf(chosen, line).length > 0)

/** An order's tickets as its lists show them: with a season ticket by date, and otherwise as they were sold. */
export const inListOrder = (lines: readonly TicketLine[]): readonly TicketLine[] =>
  lines.some(line => line.season)
    ? lines.toSorted((a, b) => a.eventStart.localeCompare(b.eventStart) || a.eventId.localeCompare(b.eventId))
    : lines
