import { checkSeatCount, type Draft, type DraftSeat, emptyDraft, groupsOf, sectionsOf } from '../draft'
import { boxOf, medianOf, pairsOf, rectangle, rowPitch } from '../geometry'
import { letterRows, numberSeats, zonesByColour } from '../labelling'
import type { Reading } from '../reading'
import { isStageWord } from '../words'
import { type Cell, type DrawnLine, numbered } from './drawn-lines'

export interface Drawing {
  name: string
  lines: readonly DrawnLine[]
}

/** Reads halls that are drawn in cells. Several sheets are laid one behind the other. */
export function readDrawing(drawings: readonly Drawing[], reading: Reading): Draft {
  const draft = emptyDraft('seats')
  const cells = new Map<DraftSeat, Cell>()
  let stageY: number | undefined
  let top = 0
  for (const { name, lines } of drawings) {
    const firstLine = lines[0]?.number ?? 0
    const yOf = ({ number }: DrawnLine) => top + (number - firstLine) * rowPitch
    const stage = lines.find(
      line => line.seats.length === 0 && line.words.some(({ text }) => isStageWord(text)),
    )
    stageY ??= stage && yOf(stage)
    const usualSection = drawings.length > 1 ? name : reading.names.section
    for (const [seat, cell] of seatsOf(lines, usualSection, yOf, reading)) cells.set(seat, cell)
    checkSeatCount(cells.size)
    top = Math.max(...lines.slice(-1).map(yOf)) + 3 * rowPitch
  }
  draft.seats = [...cells.keys()]
  if (stageY !== undefined) draft.fixtures.push(stageAt(stageY, draft.seats, reading))
  label(draft.seats, stageY, reading)
  const zones = zonesByColour(new Map([...cells].map(([seat, { fill }]) => [seat, fillOf(fill)])), reading)
  // Without colours, different marks are different zones, as in `aaaa__bbbb`.
  const marked = [...cells].filter(([seat, { text }]) => !numbered.test(text) && !seat.marks)
  if (zones) draft.zones = zones
  else if (new Set(marked.map(([, { text }]) => text.toLowerCase())).size > 1)
    for (const [seat, { text }] of marked) seat.zone = text
  return draft
}

const fillOf = (fill = '') => (/^(#f{6}|transparent|)$/i.test(fill) ? undefined : fill)

function* seatsOf(
  lines: readonly DrawnLine[],
  usualSection: string,
  yOf: (line: DrawnLine) => number,
  reading: Reading,
): Generator<[DraftSeat, Cell]> {
  const all = lines.flatMap(line => line.seats)
  const isNumbered = all.filter(({ text }) => numbered.test(text)).length > all.length / 2
  const hasRows =
    lines.filter(line => line.row).length > lines.filter(line => line.seats.length > 0).length / 2
  // Some people leave every second column blank.
  const step =
    medianOf(lines.flatMap(({ seats }) => pairsOf(seats).map(([a, b]) => b.column - a.column))) ?? 1
  let headings: Cell[] = []
  for (const line of lines) {
    headings = headingsOf(line) ?? headings
    for (const { text } of straysOf(line)) reading.reject('not-a-seat', text, line.number)
    for (const block of blocksOf(line.seats, step))
      for (const cell of block) {
        const [, letters, digits, label = ''] = numbered.exec(cell.text) ?? []
        const row = letters ?? digits ?? line.row ?? ''
        if (isNumbered !== Boolean(label)) reading.reject('not-a-seat', cell.text, line.number)
        else if (hasRows && !row) reading.reject('no-row', cell.text, line.number)
        else {
          const section = nearest(headings, block)?.text ?? usualSection
          const seat = { section, row, label, x: cell.column / step, y: yOf(line), line: line.number }
          yield [cell.text.startsWith('♿') ? { ...seat, marks: { kind: 'wheelchair' } } : seat, cell]
        }
      }
  }
}

const isNoSection =
  /plan\b|\b(aisle|gang|door|exit|entrance|eingang|ausgang|tür|rows?|reihen?|seats?|platz|plätze)\b|[=:]/i

/** The names of the sections that begin at this line. The stage ends the title above it. */
function headingsOf({ seats, words, begins = Infinity }: DrawnLine): Cell[] | undefined {
  const names = words.filter(({ text, column }) => !isNoSection.test(text) && column < begins)
  if (seats.length === 0 && words.some(({ text }) => isStageWord(text))) return []
  return names.length > 0 ? names : undefined
}

/** Words that stand among a row's seats, and are not an aisle or a door. */
const straysOf = ({ seats, words, begins = Infinity }: DrawnLine) =>
  words.filter(
    ({ text, column }) => column > begins && column < (seats.at(-1)?.column ?? 0) && !isNoSection.test(text),
  )

function blocksOf(seats: readonly Cell[], step: number): Cell[][] {
  let block = 0
  const numbers = seats.map((cell, n) => (cell.column - (seats[n - 1]?.column ?? 0) > step ? ++block : block))
  return groupsOf(seats.keys(), n => numbers[n]).map(group => seats.slice(group[0], group[0] + group.length))
}

function nearest(headings: readonly Cell[], block: readonly Cell[]): Cell | undefined {
  const away = ({ column }: Cell) => Math.min(...block.map(cell => Math.abs(cell.column - column)))
  return headings.length < 2 ? headings[0] : headings.toSorted((a, b) => away(a) - away(b))[0]
}

/** A stage of a useful depth, which grows away from the seats. */
function stageAt(y: number, seats: readonly DraftSeat[], reading: Reading): Draft['fixtures'][number] {
  const { left, right, top, bottom } = boxOf(seats)
  const [from, depth] = y < top ? [y - 3.5, 3] : y > bottom ? [y + 0.5, 3] : [y - 0.5, 1]
  return {
    kind: 'stage',
    label: reading.names.stage,
    points: rectangle(left - 0.5, from, right - left + 1, depth),
  }
}

function label(seats: readonly DraftSeat[], stageY: number | undefined, reading: Reading): void {
  const linesOf = (some: readonly DraftSeat[]) => groupsOf(some, seat => seat.y)
  const unlettered = sectionsOf(seats.filter(seat => !seat.row))
  const unsure = stageY === undefined ? unlettered.map(([seat]) => seat.section) : []
  const frontY = stageY ?? (reading.ask('front', unsure) === 'top' ? -1e6 : 1e6)
  const fromFront = (section: readonly DraftSeat[]) =>
    linesOf(section).sort(([a], [b]) => Math.abs(a.y - frontY) - Math.abs(b.y - frontY))
  letterRows(unlettered.map(fromFront), reading)
  numberSeats(sectionsOf(seats.filter(seat => !seat.label)).flatMap(linesOf), 1, reading)
}
