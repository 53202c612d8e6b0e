import { seatOf } from '#shared/halls/place-label'
import type { TicketLine } from '#shared/orders/order'
import type { SeatingExplanation } from '#shared/selling/why-best'
import { numbersInWords } from '../../../sale/rules/bill'
import { counterText, named } from '../../../ui/text'

/** Describes a seat by its door, its kind (unless it is an ordinary seat), its area and its ticket name. */
export function whereInWords({ seatKind, areaName, door, ticketName }: TicketLine): string {
  const kind = seatKind && counterText.seatKind[seatKind]
  // A zone often has the same name as its section.
  return [door && counterText.door(door), kind, ...new Set([named(areaName), named(ticketName)])]
    .filter(Boolean)
    .join(' · ')
}

/** Summarizes where a group sits: `row F, 9–11`, its consecutive rows, or the number of separate parts. */
export function groupInWords({ pieces, patches }: SeatingExplanation): string {
  const count = pieces.reduce((sum, { labels }) => sum + labels.length, 0)
  const [only, ...more] = pieces
  if (!only) return ''
  if (patches > 1) return counterText.inPatches(count, patches)
  if (more.length > 0) return counterText.inRows(count, rowsInWords(pieces.map(({ row }) => row)))
  return counterText.bestTogether(count, pieceInWords(only))
}

/** The `D` in `Row D, seat 9`. */
export const rowOfLine = ({ placeLabel }: TicketLine) => seatOf(placeLabel)?.row ?? placeLabel

/** Formats rows as `D–H`, or as `D, E` if there are only two. */
export function rowsInWords(rows: readonly string[]): string {
  const labels = [...new Set(rows)].sort((a, b) => a.localeCompare(b, undefined, { numeric: true }))
  return labels.length > 2 ? `${labels[0]}–${labels.at(-1)}` : labels.join(', ')
}

/** `Row F, 9–11`. */
export function pieceInWords({ row, labels }: SeatingExplanation['pieces'][number]): string {
  return counterText.pieceOf(row, numbersInWords(labels))
}

/** The reasons why a group's seats were chosen, most important first. */
export function reasonsInWords({ reasons, pieces }: SeatingExplanation): string[] {
  const [first] = pieces
  const isAlone = pieces.length === 1 && first?.labels.length === 1
  return [
    ...reasons.filter(reason => reason !== 'central').map(reason => counterText.reasons[reason]),
    ...(first && pieces.length === 1 ? [counterText.fromCentre(first.fromCentre)] : []),
    ...(reasons.includes('leaves-a-lone-seat') || isAlone ? [] : [counterText.strandsNobody]),
  ]
}
