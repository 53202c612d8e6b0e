import { type Lettering, type Numbering, rowLabels, seatLabels } from '../numbering'
import { type HallPlan, labelLength, type PlanRow, type PlanSeat, type PlanSection } from '../plan'
import { aisleFrom, distance } from '../seating-blocks'
import { patched, withRows, withSections } from './change'
import { origin, runsBackwards } from './geometry'
import type { PlanSelection } from './selection'

/** Numbers the selected seats, each row separately. A wheelchair space that replaces seats keeps its label. */
export function numbered(plan: HallPlan, selection: PlanSelection, numbering: Numbering): HallPlan {
  return withRows(plan, row => {
    const listed = row.seats.filter(seat => selection.seats.has(seat.seatId) && !seat.insteadOf)
    if (listed.length === 0) return row
    const isBackwards = !row.isTable && runsBackwards(listed[0] ?? origin, listed.at(-1) ?? origin)
    const seats = isBackwards ? listed.toReversed() : listed
    const labels = seatLabels(row.isTable ? [seats.length] : blockSizes(seats), numbering)
    const labelOf = new Map(seats.map((seat, n) => [seat, labels[n]]))
    return { ...row, seats: row.seats.map(seat => patched(seat, { label: labelOf.get(seat) ?? seat.label })) }
  })
}

function blockSizes(seats: readonly PlanSeat[]): number[] {
  const starts = seats.flatMap((seat, n) =>
    n === 0 || distance(seats[n - 1] ?? seat, seat) >= aisleFrom ? [n] : [],
  )
  return starts.map((start, n) => (starts[n + 1] ?? seats.length) - start)
}

/** Labels the rows that have selected seats, starting from `first` in each section. */
export function lettered(
  plan: HallPlan,
  selection: PlanSelection,
  first: string,
  { isFromBack = false, ...lettering }: Lettering & { isFromBack?: boolean },
): HallPlan {
  return withSections(plan, section => {
    const rows = section.rows.filter(row => row.seats.some(seat => selection.seats.has(seat.seatId)))
    if (rows.length === 0) return section
    if (isFromBack) rows.reverse()
    // A single row gets exactly the label typed, even a letter that is normally skipped.
    const labels = rowLabels(first, rows.length, rows.length > 1 ? lettering : {})
    const labelOf = (row: PlanRow) => labels[rows.indexOf(row)]?.slice(-labelLength) ?? row.label
    return { ...section, rows: section.rows.map(row => patched(row, { label: labelOf(row) })) }
  })
}

/** Unused labels for `count` more rows in a section, continuing from its last row or table. */
export function nextRowLabels(
  section: Pick<PlanSection, 'rows'> | undefined,
  count: number,
  { isTable = false, ...lettering }: Lettering & { isTable?: boolean } = {},
): string[] {
  const rows = section?.rows ?? []
  const last = rows.findLast(row => Boolean(row.isTable) === isTable)?.label
  const from = last && /^(.{0,7}\d{1,4}|[A-Za-z]{1,3})$/.test(last) ? last : isTable ? '1' : 'A'
  const used = new Set(rows.map(row => row.label.toLowerCase()))
  return rowLabels(from, count + used.size, lettering)
    .filter(label => !used.has(label.toLowerCase()))
    .slice(0, count)
}

/** A label for a new seat beside `neighbour`. Uses the next number in the neighbour's sequence, if that number is free. */
export function nextSeatLabel({ seats }: PlanRow, neighbour: PlanSeat): string {
  const at = seats.indexOf(neighbour)
  const before = at === 0 ? seats[1] : seats[at - 1]
  const numbers = seats.map(seat => Number(seat.label)).filter(Number.isSafeInteger)
  const continued = 2 * Number(neighbour.label) - Number(before?.label)
  const isFree = Number.isSafeInteger(continued) && continued > 0 && !numbers.includes(continued)
  return String(isFree ? continued : Math.max(0, ...numbers) + 1).slice(-labelLength)
}
