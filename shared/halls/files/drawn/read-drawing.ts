import { outlineOver } from '../../obstacles'
import type { Point } from '../../seating-blocks'
import { checkSeatCount, type DraftSeat, emptyDraft, groupsOf, type PlanDraft, sectionsOf } from '../draft'
import { boxOf, rectangle, rowPitch } from '../geometry'
import { letterRows, numberSeats, zonesByColour } from '../labelling'
import type { Reading } from '../reading'
import { settleKinds } from '../steps/kinds'
import { isStageWord } from '../words'
import {
  blocksOf,
  type DrawnCell,
  type DrawnLine,
  type DrawnPart,
  isAisle,
  isPillar,
  isThing,
  mayNameSection,
  numbered,
  stepOf,
} from './cells'
import type { DrawnSeating } from './drawn-lines'
import { type DrawingLegend, keyIn } from './key'

/** State shared by the parts of one sheet. */
interface DrawingGrid {
  step: number
  yOf(line: DrawnLine): number
  /** The text cells that have been used. The rest are reported. */
  used: Set<DrawnCell>
  key: DrawingLegend
}

/** Reads halls drawn in cells. Multiple sheets are placed one behind the other. */
export function readDrawing(drawings: readonly DrawnSeating[], reading: Reading): PlanDraft {
  const draft = emptyDraft('seats')
  const cells = new Map<DraftSeat, DrawnCell>()
  const allLines = drawings.flatMap(sheet => [sheet, ...sheet.sideBlocks]).flatMap(({ lines }) => lines)
  const key = keyIn(
    drawings.flatMap(({ lines }) => lines),
    allLines.flatMap(({ seats }) => seats),
  )
  const used = new Set(key.cells)
  let stageY: number | undefined
  let top = 0
  for (const { name, lines, sideBlocks } of drawings) {
    const firstLine = lines[0]?.number ?? 0
    const yOf = ({ number }: DrawnLine) => top + (number - firstLine) * rowPitch
    const grid = { step: stepOf(lines), yOf, used, key }
    const stage = lines.find(
      line => line.seats.length === 0 && line.words.some(({ text }) => isStageWord(text)),
    )
    stageY ??= stage && yOf(stage)
    for (const part of [{ name: drawings.length > 1 ? name : reading.names.section, lines }, ...sideBlocks])
      for (const [seat, cell] of seatsOf(part, grid, reading)) cells.set(seat, cell)
    for (const line of lines)
      for (const cell of line.words) {
        if (used.has(cell) || isAisle(cell) || (line === stage && isStageWord(cell.text))) continue
        if (isThing(cell)) draft.fixtures.push(thingAt(cell, { x: cell.column / grid.step, y: yOf(line) }))
        else if (isAmongSeats(cell, line)) reading.reject('not-a-seat', cell.text, line.number)
        else reading.ask('unread-text', [cell.text])
      }
    checkSeatCount(cells.size)
    top = Math.max(...lines.slice(-1).map(yOf)) + 3 * rowPitch
  }
  draft.seats = [...cells.keys()]
  if (stageY !== undefined) draft.fixtures.unshift(stageAt(stageY, draft.seats, reading))
  label(draft.seats, stageY, reading)
  const zones = zonesByColour(
    new Map([...cells].map(([seat, { fill }]) => [seat, fill])),
    reading,
    key.colours,
  )
  if (zones) draft.zones = zones
  const marked = [...cells].filter(([seat, { text }]) => !numbered.test(text) && !seat.marks)
  if (new Set(marked.map(([, { text }]) => text.toLowerCase())).size < 2) return draft
  const meanings = new Map(
    marked.map(([seat, { text }]) => [seat, key.marks.get(text.toLowerCase()) ?? text]),
  )
  // Without colours, different marks are different zones, as in `aaaa__bbbb`.
  if (zones) settleKinds(draft, meanings, reading)
  else for (const [seat, meaning] of meanings) seat.zone = meaning
  return draft
}

function thingAt(cell: DrawnCell, at: Point): PlanDraft['fixtures'][number] {
  const points = isPillar(cell) ? outlineOver('pillar', [at]).map(([x, y]) => ({ x, y })) : [at]
  return { kind: 'other', label: cell.text, points }
}

function* seatsOf(
  { name, lines }: DrawnPart,
  { step, yOf, used, key }: DrawingGrid,
  reading: Reading,
): Generator<[DraftSeat, DrawnCell]> {
  const all = lines.flatMap(line => line.seats)
  const isNumbered = all.filter(({ text }) => numbered.test(text)).length > all.length / 2
  const hasRows =
    lines.filter(line => line.row).length > lines.filter(line => line.seats.length > 0).length / 2
  const right = all.reduce((most, { column }) => Math.max(most, column), 0)
  const isName = (cell: DrawnCell) => mayNameSection(cell) && !key.cells.has(cell) && cell.column <= right + 1
  let headings: DrawnCell[] = []
  for (const line of lines) {
    headings = headingsOf(line, isName) ?? headings
    for (const block of blocksOf(line.seats, step))
      for (const cell of block) {
        const [, letters, digits, label = ''] = numbered.exec(cell.text) ?? []
        const row = letters ?? digits ?? line.row ?? ''
        if (isNumbered !== Boolean(label)) reading.reject('not-a-seat', cell.text, line.number)
        else if (hasRows && !row) reading.reject('no-row', cell.text, line.number)
        else {
          const heading = nearest(headings, block)
          if (heading) used.add(heading)
          const section = heading?.text ?? name
          const seat = { section, row, label, x: cell.column / step, y: yOf(line), line: line.number }
          yield [cell.text.startsWith('♿') ? { ...seat, marks: { kind: 'wheelchair' } } : seat, cell]
        }
      }
  }
}

/** The names of the sections that begin on this line. Text above the stage is treated as the title. */
function headingsOf(
  { seats, words, begins = Infinity }: DrawnLine,
  isName: (cell: DrawnCell) => boolean,
): DrawnCell[] | undefined {
  const names = words.filter(cell => isName(cell) && cell.column < begins)
  if (seats.length === 0 && words.some(({ text }) => isStageWord(text))) return []
  return names.length > 0 ? names : undefined
}

/** A word that touches the end of a row, such as `W/C`, may be a seat too. */
const isAmongSeats = ({ column }: DrawnCell, { seats, begins = Infinity }: DrawnLine) =>
  column > begins && column <= (seats.at(-1)?.column ?? 0) + 1

function nearest(headings: readonly DrawnCell[], block: readonly DrawnCell[]): DrawnCell | undefined {
  const away = ({ column }: DrawnCell) => Math.min(...block.map(cell => Math.abs(cell.column - column)))
  return headings.length < 2 ? headings[0] : headings.toSorted((a, b) => away(a) - away(b))[0]
}

/** A stage with a reasonable depth, extending away from the seats. */
function stageAt(y: number, seats: readonly DraftSeat[], reading: Reading): PlanDraft['fixtures'][number] {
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
