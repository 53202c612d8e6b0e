import type { TicketLine } from '#shared/orders/order'
import type { BillLine } from '../../../sale/rules/bill'

/** One expandable line for many seats with the same kind of ticket in the same part of the venue. */
export interface FoldedLine {
  kind: 'folded'
  seats: readonly (BillLine & { kind: 'seat' })[]
  /** The first seat. All the seats have the same price. */
  of: TicketLine
}

/** The minimum number of similar seats to collapse into one line. */
export const foldedFrom = 8

/** Collapses many similar seats into one line, at the position of the first seat. */
export function foldedLines(lines: readonly BillLine[]): (BillLine | FoldedLine)[] {
  const kinds = new Map<string, (BillLine & { kind: 'seat' })[]>()
  for (const line of lines) {
    if (line.kind !== 'seat') continue
    const name = kindOf(line.seat)
    const known = kinds.get(name)
    if (known) known.push(line)
    else kinds.set(name, [line])
  }
  return lines.flatMap((line): (BillLine | FoldedLine)[] => {
    const seats = line.kind === 'seat' ? (kinds.get(kindOf(line.seat)) ?? []) : []
    if (line.kind !== 'seat' || seats.length < foldedFrom) return [line]
    return seats[0] === line ? [{ kind: 'folded', seats, of: line.seat }] : []
  })
}

function kindOf({ areaId, ticketType, priceType, priceMinor, seatKind, door }: TicketLine): string {
  return JSON.stringify([areaId, ticketType, priceType, priceMinor, seatKind, door])
}
