import type { TicketCode } from '../codes/ticket-code'
import type { TicketLine } from '../orders/order'

/* A season card covers all of a subscriber's tickets. Its ticket code identifies the subscriber instead of a place. */

const noEvent = 'season.card'

export const cardCode = ({ holderId, card = 1 }: NonNullable<TicketLine['season']>) => ({
  eventId: noEvent,
  areaId: holderId,
  slot: 0,
  issue: card,
})

/** The subscriber that a code identifies, or undefined for a single ticket's code. */
export const holderOnCard = ({ eventId, areaId }: TicketCode): string | undefined =>
  eventId === noEvent ? areaId : undefined

/** The tickets among `lines` that belong to the same season ticket as `line`. */
export const seasonTicketOf = <Line extends Pick<TicketLine, 'season'>>(
  lines: readonly Line[],
  { season }: Line,
): Line[] => (season ? lines.filter(other => other.season?.holderId === season.holderId) : [])

/** The dates of each season ticket among `lines`. */
export const seasonTicketsIn = (lines: readonly TicketLine[]): [TicketLine, ...TicketLine[]][] =>
  lines.flatMap(line => {
    const [first, ...more] = seasonTicketOf(lines, line)
    return first === line ? [[first, ...more]] : []
  })

/** The tickets among `lines` that are on the same card as `line`. */
export const onSameCard = (lines: readonly TicketLine[], line: TicketLine): TicketLine[] =>
  line.season?.card ? seasonTicketOf(lines, line).filter(ticket => ticket.season?.card) : []

/** The tickets to print. For tickets that share a card, only the first is included. */
export const withOnePaperEach = (lines: readonly TicketLine[]): TicketLine[] =>
  lines.filter(line => !line.season?.card || onSameCard(lines, line)[0] === line)

/** A card admits one person per performance, so an additional ticket for that performance is printed separately. */
export const besideCards = (kept: readonly TicketLine[], added: readonly TicketLine[]): TicketLine[] =>
  added.map((line, n) => {
    const isSecond = onSameCard([...kept, ...added.slice(0, n)], line).some(
      other => other.eventId === line.eventId,
    )
    return isSecond && line.season ? { ...line, season: { ...line.season, card: undefined } } : line
  })

export const seatName = ({ areaName, placeLabel }: Pick<TicketLine, 'areaName' | 'placeLabel'>): string =>
  `${areaName}\n${placeLabel}`.toLowerCase()

type SeasonSeat = Pick<TicketLine, 'areaName' | 'placeLabel' | 'season'>

/** The subscriber's usual seat, as recorded on one of their dates. */
export const ownSeatOn = ({ areaName, placeLabel, season }: SeasonSeat) =>
  season?.insteadOf ?? { areaName, placeLabel }

/** A ticket for the subscriber's usual seat. The usual seat changes if they change seats on most of their dates. */
export function usualSeatOf(lines: readonly TicketLine[]): TicketLine | undefined {
  const ownName = (line: SeasonSeat) => seatName(ownSeatOn(line))
  const times = (line: SeasonSeat) => lines.filter(other => ownName(other) === ownName(line)).length
  const isOdd = (line: SeasonSeat) => Number(ownName(line) !== seatName(line))
  const [line] = lines.toSorted((one, other) => times(other) - times(one) || isOdd(one) - isOdd(other))
  return line && isOdd(line) ? { ...line, ...ownSeatOn(line), door: undefined, viewNote: undefined } : line
}

/** The remaining dates of every season ticket that has a date in `chosen`. */
export const restOfSeasonTickets = <Line extends Pick<TicketLine, 'season'>>(
  lines: readonly Line[],
  chosen: readonly Line[],
): Line[] => lines.filter(line => !chosen.includes(line) && seasonTicketOf(chosen, line).length > 0)

/** An order's tickets in display order: by date and seat if it includes a season ticket, and otherwise as sold. */
export const inListOrder = (lines: readonly TicketLine[]): readonly TicketLine[] =>
  lines.some(line => line.season)
    ? lines.toSorted(
        (a, b) =>
          a.eventStart.localeCompare(b.eventStart) ||
          a.eventId.localeCompare(b.eventId) ||
          a.areaId.localeCompare(b.areaId) ||
          a.slot - b.slot,
      )
    : lines

/** The number of season tickets per package among these tickets, if any. */
export function seasonsIn(lines: readonly TicketLine[]): { seasons?: { name: string; count: number }[] } {
  const holders = new Map(lines.flatMap(({ season }) => (season ? [[season.holderId, season.name]] : [])))
  const names = [...holders.values()]
  const seasons = [...new Set(names)].map(name => ({
    name,
    count: names.filter(candidate => candidate === name).length,
  }))
  return seasons.length > 0 ? { seasons } : {}
}
