import { type DraftSeat, groupsOf, rowsOf, sectionsOf } from '../draft'
import type { Reading } from '../reading'
import { inNaturalOrder } from '../words'

type NonEmptyRow = [DraftSeat, ...DraftSeat[]]

const labelOf = ([seat]: NonEmptyRow) => seat.row
const counted = (rows: readonly NonEmptyRow[]) => inNaturalOrder(rows, labelOf)
const isSame = <T>(a: readonly T[], b: readonly T[]) => a.every((one, n) => one === b[n])

/** The rows of each section in a list, starting at the stage. Asks if the list is not in natural order. */
export function orderRows(seats: readonly DraftSeat[], reading: Reading): NonEmptyRow[][] {
  const sections = sectionsOf(seats).map(section => rowsOf(section))
  const unusual = sections.filter(rows => !isSame(rows, counted(rows)))
  const names = unusual.map(rows => `${rows[0]?.[0].section}: ${rows.map(labelOf).join(', ')}`)
  const answer = reading.ask('row-order', names, unusual.every(looksIntended) ? 'file' : 'counted')
  return answer === 'file' ? sections : sections.map(counted)
}

/** `AA, BB, A, B` runs through one series after another, whereas `1, 10, 2` and `A, AA, B` were sorted by a program. */
function looksIntended(rows: readonly NonEmptyRow[]): boolean {
  const series = groupsOf(rows, row => labelOf(row).replace(/\d+/g, '0').replace(/\p{L}/gu, 'A'))
  return isSame(rows, series.flatMap(counted))
}
