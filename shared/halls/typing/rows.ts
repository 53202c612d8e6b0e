import { rounded } from '../coordinate'
import { rowLabels, seatLabels } from '../numbering'
import type { PlanRow, PlanSeat } from '../plan'
import type { NumberSpan, ParsedRowDetails } from './rules'

/** A typed row before its section is laid out: `x` runs along the row, and `y` is still 0. */
export interface TypedRow extends PlanRow {
  isCurved: boolean
  /** An aisle runs across the hall in front of this row. */
  isAfterGap: boolean
}

/** In seat widths: the seat spacing, the extra width of an aisle, and the row spacing. */
const step = { seat: 1.05, aisle: 1.3, row: 1.3 }
/** The maximum number of rows per line, and of seats per row. */
export const typedAtMost = { rows: 500, seats: 1_000 }

/** The labels from `first` to `last`; undefined if `last` does not come after `first`. */
export function labelsFrom([first, last]: [string, string], without: string[]): string[] | undefined {
  if (first === last) return [first]
  const isDoubling = /^(\p{L})\1+$/u.test(last)
  const all = rowLabels(first, typedAtMost.rows, { isDoubling })
  const kept = new Set(rowLabels(first, typedAtMost.rows, { isDoubling, without }))
  const end = all.indexOf(last)
  return end < 0 ? undefined : all.slice(0, end + 1).filter(label => kept.has(label))
}

/**
 * The full span of a row whose existing seats are listed, as in `1-4, 6-24`.
 * @returns undefined if the numbers do not run in one direction, or leave most of the row empty
 */
export function wholeOf(spans: readonly NumberSpan[]): NumberSpan | undefined {
  if (spans.length < 2) return spans[0]
  // `10, 12` is more likely two counts than two seats.
  if (spans.length === 2 && spans.every(({ last }) => last === undefined)) return undefined
  const ends = spans.flatMap(({ first, last }) => (last === undefined ? first : [first, last]))
  const [first = 0, last = 0] = [ends[0], ends.at(-1)]
  const isOneWay = ends.slice(1).every((end, n) => (end - (ends[n] ?? 0)) * (last - first) > 0)
  const named = spans.reduce((sum, span) => sum + Math.abs((span.last ?? span.first) - span.first) + 1, 0)
  return isOneWay && Math.abs(last - first) < 6 * named ? { first, last } : undefined
}

/** The seats that a line draws, from left to right, each with its label and its position along the row. */
export function seatsFrom(
  named: NumberSpan,
  { aisles, ...numbering }: ParsedRowDetails,
): { label: string; x: number }[] {
  const [from, until] = named.last === undefined ? [1, named.first] : [named.first, named.last]
  const { scheme = 'consecutive' } = numbering
  const isEveryOther = named.last !== undefined && (scheme === 'odd' || scheme === 'even')
  const [first, last] = [Math.min(from, until), Math.max(from, until)]
  const skipsFirst = isEveryOther && first % 2 !== Number(scheme === 'odd')
  const span = named.first === 0 && named.last === undefined ? 0 : last - first + 1
  const count = isEveryOther ? Math.ceil((span - Number(skipsFirst)) / 2) : span
  if (count > typedAtMost.seats) return []
  const half = scheme === 'odd-right' ? Math.floor(count / 2) : Math.ceil(count / 2)
  const cuts = [...new Set(aisles === 'middle' ? [half] : aisles)]
    .filter(cut => cut > 0 && cut < count)
    .sort((a, b) => a - b)
  const blocks = [...cuts, count].map((cut, n) => cut - (cuts[n - 1] ?? 0))
  const isFromRight = numbering.isFromRight || from > until
  const xOf = (n: number) => n * step.seat + cuts.filter(cut => cut <= n).length * step.aisle
  // An aisle in the middle stays straight, whether a row has an odd or an even number of seats.
  const middle = aisles === 'middle' && cuts.length > 0 ? (xOf(half - 1) + xOf(half)) / 2 : xOf(count - 1) / 2
  return seatLabels(blocks, { scheme, first, isFromRight }).map((label, n) => ({ label, x: xOf(n) - middle }))
}

/** Places rows one behind the other, starting at `y` = 0. Curved rows are arcs around one point on the stage side. */
export function laidOut(rows: readonly TypedRow[]): PlanRow[] {
  const reach = (row: TypedRow) => Math.max(...row.seats.map(({ x }) => Math.abs(x)))
  const firstRadius = Math.max(14, ...rows.filter(row => row.isCurved).map(row => reach(row) * 2.2))
  let y = -step.row
  let centre: number | undefined
  return rows.map((row, n) => {
    const { isCurved, isAfterGap, seats, ...rest } = row
    y += step.row + (isAfterGap ? step.aisle : 0)
    if (!isCurved) return { ...rest, seats: seats.map(seat => placed(seat, seat.x, y)) }
    // The ends of an arc lie in front of its middle, so the first arc needs room behind a straight row.
    if (!rows[n - 1]?.isCurved) {
      y += firstRadius * (1 - Math.cos(reach(row) / firstRadius))
      centre = y - firstRadius
    }
    const radius = y - (centre ?? 0)
    const onArc = (seat: PlanSeat) =>
      placed(seat, radius * Math.sin(seat.x / radius), y - radius * (1 - Math.cos(seat.x / radius)))
    return { ...rest, seats: seats.map(onArc) }
  })
}

export const placed = (seat: PlanSeat, x: number, y: number): PlanSeat => ({
  ...seat,
  x: rounded(x),
  y: rounded(y),
})
