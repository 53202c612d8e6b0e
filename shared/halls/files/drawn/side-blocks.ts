import { areasAtMost } from '../../plan'
import {
  blocksOf,
  type DrawnCell,
  type DrawnLine,
  type DrawnPart,
  mayNameSection,
  numbered,
  stepOf,
} from './cells'

/** A block's cells on one line. */
interface CellRun {
  line: DrawnLine
  cells: DrawnCell[]
}

/** Extracts named blocks, such as boxes, from `lines`. These sit beside other seats but do not share their rows. */
export function takeSideBlocks(lines: readonly DrawnLine[]): DrawnPart[] {
  const step = stepOf(lines)
  const names = lines.flatMap((line, at) =>
    line.words.filter(mayNameSection).map(name => ({ name, line, at })),
  )
  // Extract boxes first, so that the stalls between them no longer look like a side block.
  names.sort((a, b) => Number(isBox(b.name)) - Number(isBox(a.name)))
  return names.slice(0, areasAtMost).flatMap(({ name, line, at }) => {
    const runs = runsUnder(name, lines, at, step)
    if (!standsApart(name, line, runs, lines[at + runs.length + 1])) return []
    line.words = line.words.filter(word => word !== name)
    for (const run of runs) run.line.seats = run.line.seats.filter(cell => !run.cells.includes(cell))
    return {
      name: name.text,
      lines: runs.map(run => ({ number: run.line.number, seats: run.cells, words: [] })),
    }
  })
}

const isBox = ({ text }: DrawnCell) => /\bbox\b|loge\b/i.test(text)

const reaches = (cells: readonly DrawnCell[], { column }: DrawnCell, by = 0) =>
  cells.some(cell => Math.abs(cell.column - column) <= by)

/** Collects the seats under the name on line `at`, stopping at the first line that has no seats there. */
function runsUnder(name: DrawnCell, lines: readonly DrawnLine[], at: number, step: number): CellRun[] {
  const runs: CellRun[] = []
  for (let n = at + 1, line = lines[n]; line; line = lines[++n]) {
    const above = runs.at(-1)
    // The only thing allowed between a box and another row is that row's label.
    const parts = (cell: DrawnCell, place: number, all: readonly DrawnCell[]) =>
      !isSeat(cell) && [-1, 1].every(side => all[place + side]?.column === cell.column + side * step)
    const own =
      isBox(name) && line.seats.some(isSeat) ? line.seats.filter((...cell) => !parts(...cell)) : line.seats
    const blocks = blocksOf(own, step)
    const cells = blocks.find(block => reaches(block, name)) ?? blocks.find(block => reaches(block, name, 1))
    if (!cells || (above && line.number > above.line.number + step)) break
    runs.push({ line, cells })
  }
  return runs
}

const isSeat = ({ text }: DrawnCell) => numbered.test(text)
const hasRowLabel = (cells: readonly DrawnCell[]) => cells.some(isSeat) && !cells.every(isSeat)

/** `Left` and `Right` above two halves of the same rows are not separate blocks. */
function standsApart(
  name: DrawnCell,
  nameLine: DrawnLine,
  runs: readonly CellRun[],
  below: DrawnLine | undefined,
): boolean {
  const [first] = runs
  const others = ({ line, cells }: CellRun) => line.seats.filter(cell => !cells.includes(cell))
  if (!first || !runs.some(run => others(run).length > 1)) return false
  if (nameLine.seats.some(cell => reaches(first.cells, cell))) return false
  if (isBox(name)) return true
  const hasOwnRows = runs.every(({ cells }) => hasRowLabel(cells)) && hasRowLabel(others(first))
  const isAtEnd = first.cells[0] === first.line.seats[0] || first.cells.at(-1) === first.line.seats.at(-1)
  const isNarrow = isAtEnd && first.cells.length < others(first).length / 2
  if (nameLine.seats.length > 0) return isNarrow || hasOwnRows
  const endsSooner = isNarrow && hasRowLabel(others(first)) && hasRowLabel(below?.seats ?? [])
  return nameLine.words.length > 1 && (hasOwnRows || endsSooner)
}
