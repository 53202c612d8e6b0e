import { type DraftSeat, groupsOf, rowsOf, sectionsOf } from '../draft'
import { boxOf, move, pairsOf, rowPitch } from '../geometry'
import type { PlanAnswerTo, Reading } from '../reading'
import { inNaturalOrder } from '../words'

type NonEmptyRow = [DraftSeat, ...DraftSeat[]]

const labelOf = ([seat]: NonEmptyRow) => seat.row
const counted = (rows: readonly NonEmptyRow[]) => inNaturalOrder(rows, labelOf)
const isSame = <T>(a: readonly T[], b: readonly T[]) => a.every((one, n) => one === b[n])

/** Sorts each section's rows, starting at the stage. Asks the user if the list is not in natural order. */
function orderRows(seats: readonly DraftSeat[], reading: Reading): NonEmptyRow[][] {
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

type RowToDraw = readonly DraftSeat[]

/** A larger jump in the numbers, such as to 101, means an aisle rather than missing seats. */
const missingAtMost = 12

const numberOf = ({ label }: DraftSeat) => Number(/\d+/.exec(label)?.[0] ?? Number.NaN)
const isOdd = (seat: DraftSeat) => numberOf(seat) % 2 === 1

/** Lays out a list's seats in straight rows. @returns the sections, each sorted and with its front row at y = 0 */
export function drawRows(seats: readonly DraftSeat[], reading: Reading): DraftSeat[][] {
  const listed = rowsOf(seats)
  const names = listed.flatMap(row => (row.length > 1 ? reading.rowName(row[0]) : []))
  const areSidesApart = listed.filter(hasSidesApart).length > listed.length / 2
  const fall =
    names.length > 0 && listed.every(row => pairsOf(row).every(([a, b]) => numberOf(a) > numberOf(b)))
  const numbering = reading.ask(
    'numbering',
    names,
    areSidesApart ? 'odd-left' : fall ? 'from-right' : 'from-left',
  )
  const sections = orderRows(seats, reading).map(rows => rows.map(row => runsOf(row, numbering)))
  const gapped = sections
    .flat()
    .filter(runs => runs.some(run => pairsOf(run).some(pair => missing(run, ...pair))))
  const gappedNames = gapped.flatMap(runs => runs.flat().slice(0, 1).map(reading.rowName))
  const leavesGaps = reading.ask('gaps', gappedNames) === 'leave'
  return sections.map(rows => {
    for (const [n, runs] of rows.entries()) drawRow(runs, n * rowPitch, leavesGaps)
    const drawn = rows.map(runs => runs.flat())
    if (leavesGaps && !numbering.startsWith('odd')) alignByNumber(drawn, numbering === 'from-right' ? -1 : 1)
    return drawn.flat()
  })
}

/** Whether the list gives a row's odd and even numbers as two separate runs. */
function hasSidesApart(row: RowToDraw): boolean {
  return row.length > 3 && pairsOf(row).filter(([a, b]) => isOdd(a) !== isOdd(b)).length === 1
}

/** A row from left to right: one run of seats, or its two sides. */
function runsOf(row: RowToDraw, numbering: PlanAnswerTo<'numbering'>): RowToDraw[] {
  const rising = inNaturalOrder(row, seat => seat.label)
  if (numbering === 'from-left') return [rising]
  if (numbering === 'from-right') return [rising.reverse()]
  const isLeft = (seat: DraftSeat) => isOdd(seat) === (numbering === 'odd-left')
  return [rising.filter(isLeft).reverse(), rising.filter(seat => !isLeft(seat))]
}

const steps = new WeakMap<RowToDraw, number>()

/** How many seats the numbering skips between two seats. An all-odd or all-even run counts in twos. */
function missing(run: RowToDraw, a: DraftSeat, b: DraftSeat): number {
  const step = steps.get(run) ?? (groupsOf(run, isOdd).length === 1 ? 2 : 1)
  steps.set(run, step)
  return Math.max(0, Math.abs(numberOf(b) - numberOf(a)) / step - 1) || 0
}

/** Centres the row on x = 0. */
function drawRow(runs: readonly RowToDraw[], y: number, leavesGaps: boolean): void {
  let x = 0
  for (const run of runs)
    for (const [n, seat] of run.entries()) {
      const before = run[n - 1]
      const gap = before && leavesGaps ? missing(run, before, seat) : 0
      x += 1 + (gap > missingAtMost ? 1 : gap)
      Object.assign(seat, { x, y })
    }
  move(runs.flat(), -(x + 1) / 2, 0)
}

/** If rows start at different numbers, lines up seats with the same number, so that a wedge keeps its shape. */
function alignByNumber(rows: readonly RowToDraw[], direction: 1 | -1): void {
  const starts = rows.flatMap(row => row.slice(0, 1).map(seat => direction * numberOf(seat) - seat.x))
  const lowest = new Set(
    rows.map(row => row.reduce((least, seat) => Math.min(least, numberOf(seat)), Infinity)),
  )
  const countsInOnes = rows.every(row => row.length < 2 || groupsOf(row, isOdd).length > 1)
  const { left, right } = boxOf(rows.flat())
  const spread = Math.max(...starts) - Math.min(...starts)
  if (lowest.size > 1 && countsInOnes && spread <= (right - left) / 2)
    for (const [n, row] of rows.entries()) move(row, starts[n] ?? 0, 0)
}
