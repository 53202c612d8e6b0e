import type { TicketLine } from '#shared/domain/order'
import type { AccountLine } from '../../../till/rules/account'

/** Seats of a large party that are tickets of one kind in one part of the house: one line, to be unfolded. */
export interface FoldedLine {
  kind: 'folded'
  seats: readonly (AccountLine & { kind: 'seat' })[]
  /** The first of them: all cost the same. */
  of: TicketLine
}

/** So many seats of a kind can still be read one by one. */
const foldedFrom = 8

/** `lines` with many seats of one kind in one line, where the first of them stood. */
export function foldedLines(lines: readonly AccountLine[]): (AccountLine | FoldedLine)[] {
  const kinds = new Map<string, (AccountLine & { kind: 'seat' })[]>()
  for (const line of lines) {
    if (line.kind !== 'seat') continue
    const name = kindOf(line.seat)
    const known = kinds.get(name)
    if (known) known.push(line)
    else kinds.set(name, [line])
  }
  return lines.flatMap((line): (AccountLine | FoldedLine)[] => {
    const seats = line.kind === 'seat' ? (kinds.get(kindOf(line.seat)) ?? []) : []
    if (line.kind !== 'seat' || seats.length < foldedFrom) return [line]
    return seats[0] === line ? [{ kind: 'folded', seats, of: line.seat }] : []
  })
}

function kindOf({ areaId, ticketType, priceType, priceMinor, seatKind }: TicketLine): string {
  return JSON.stringify([areaId, ticketType, priceType, priceMinor, seatKind])
}
