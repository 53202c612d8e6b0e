import { type Sheet, type SheetLine, tidied } from '../../../files/sheet'
import { pairsOf } from '../geometry'
import { isSumWord, rowNamedBy } from '../words'
import { type DrawnCell, type DrawnLine, type DrawnPart, numbered } from './cells'
import { takeSideBlocks } from './side-blocks'

/** A sheet that contains a drawing of a hall. */
export interface DrawnSeating extends DrawnPart {
  sideBlocks: DrawnPart[]
}

const isMark = (text: string) => /^([a-z]{1,2}|\p{L}|[#♿●○■□*]\uFE0F?)$/iu.test(text)
const isGap = (text: string) => /^[-_.|=–]*$/.test(text)

/** @returns undefined if the sheet is not a drawing of a hall */
export function drawingOf(sheet: Sheet): DrawnSeating | undefined {
  const lines = sheet.lines.map(sorted)
  const sideBlocks = takeSideBlocks(lines)
  for (const block of sideBlocks) takeLetters(block.lines)
  for (const line of lines) {
    line.begins ??= line.seats[0]?.column
    // A legend, such as `x`, `free seat`, or a title with a year.
    if (!line.row && line.seats.length <= line.words.length) takeAsNotes(line)
  }
  const withSeats = () => lines.filter(({ seats }) => seats.length > 0)
  const count = (part: 'seats' | 'words') => withSeats().reduce((sum, line) => sum + line[part].length, 0)
  if (count('seats') < 2 || count('seats') < 3 * count('words') || isList(withSeats())) return undefined
  dropRuler(withSeats())
  takeLabelColumn(withSeats())
  takeLetters(withSeats())
  dropCounts(withSeats())
  return count('seats') > 0 ? { name: sheet.name, lines, sideBlocks } : undefined
}

function takeAsNotes(line: DrawnLine): void {
  const notes = line.seats.splice(0).map((cell): DrawnCell => ({ ...cell, isNote: true }))
  line.words = [...line.words, ...notes].sort((a, b) => a.column - b.column)
  line.begins = undefined
}

const colourOf = (fill = '') => (/^(#f{6}|transparent|)$/i.test(fill) ? undefined : fill)

function sorted({ number, cells, fills }: SheetLine): DrawnLine {
  const line: DrawnLine = { number, seats: [], words: [] }
  const filled = cells.filter(Boolean)
  if (isSumWord(filled[0] ?? ''))
    return { ...line, words: [{ column: 0, text: filled.join(' '), fill: undefined, isNote: true }] }
  for (const [column, raw] of cells.entries()) {
    const cell = {
      column,
      text: tidied(raw),
      fill: colourOf(fills?.[column]),
      fillBefore: colourOf(fills?.[column - 1]),
    }
    const row = rowNamedBy(cell.text)
    if (row) line.row = row
    else if (numbered.test(cell.text) || isMark(cell.text)) line.seats.push(cell)
    else if (!isGap(cell.text)) line.words.push(cell)
    if (row) line.begins ??= line.seats[0]?.column ?? column
  }
  return line
}

/** A list without headings has few columns, and each line starts like the one above. */
function isList(lines: readonly DrawnLine[]): boolean {
  const isNarrow = lines.every(({ seats }) => seats.length <= 4)
  const pairs = pairsOf(lines.map(({ seats }) => seats.map(({ text }) => text)))
  const repeats = pairs.filter(
    ([a, b]) => a[0] === b[0] && a.join() !== b.join() && numbered.test(b.at(-1) ?? ''),
  )
  return isNarrow && repeats.length > pairs.length / 2
}

const hasNumbers = (line: DrawnLine) =>
  line.seats.filter(({ text }) => numbered.test(text)).length > line.seats.length / 2

/** A line of column numbers above or below rows of marks. */
function dropRuler(lines: readonly DrawnLine[]): void {
  const rulers = lines.filter(hasNumbers)
  if (rulers.length < lines.length / 2) for (const line of rulers) line.seats = []
}

/** The first column holds row labels if its value changes from line to line and does not continue the adjacent seats' numbering. */
function takeLabelColumn(lines: readonly DrawnLine[]): void {
  const column = lines.reduce((least, { seats }) => Math.min(least, seats[0]?.column ?? least), Infinity)
  const labelled = lines.filter(({ seats }) => seats[0]?.column === column && seats.length > 1)
  const changes = pairsOf(labelled).every(([a, b]) => a.seats[0]?.text !== b.seats[0]?.text)
  const isSeat = ({ seats: [a, b, c] }: DrawnLine) => {
    const [first, second, third] = [a, b, c].map(cell => Number(numbered.exec(cell?.text ?? '')?.[3]))
    if (Number.isNaN(second)) return a?.text === b?.text
    const step = Number(second) - Number(first)
    return Math.abs(step) <= 2 && step !== 0 && (!c || step === Number(third) - Number(second))
  }
  const areLabels = labelled.length >= lines.length - 1 && changes && !lines.some(({ row }) => row)
  if (!areLabels || labelled.filter(isSeat).length > labelled.length * 0.7) return
  const firstOf = (line: DrawnLine) => line.seats[0]?.text
  // The label may be repeated at the row's other end, or in its aisle.
  const repeats = (at: number) =>
    labelled.length > 1 &&
    labelled.every(line => line.seats.some(one => one.column === at && one.text === firstOf(line)))
  const repeated = new Set([column, ...(labelled[0]?.seats ?? []).map(one => one.column).filter(repeats)])
  for (const line of labelled) {
    line.row = firstOf(line)
    line.seats = line.seats.filter(one => !repeated.has(one.column))
  }
}

/**
 * In lines of numbered seats, letters are row labels if they are at either end. Letters in an aisle also count if they
 * differ on each line.
 */
function takeLetters(lines: readonly DrawnLine[]): void {
  const isLetters = (cell: DrawnCell | undefined) => cell && /^[a-z]+$/i.test(cell.text)
  const numberedLines = lines.filter(hasNumbers)
  const letters = numberedLines.map(({ seats }) => seats.find(isLetters))
  const areInAisle =
    lines.length > 1 && letters.every((cell, n) => cell && cell.text !== letters[n - 1]?.text)
  for (const [n, line] of numberedLines.entries()) {
    line.row ??= (areInAisle ? letters[n] : [line.seats[0], line.seats.at(-1)].find(isLetters))?.text
    line.seats = line.seats.filter(({ text }) => text !== line.row || numbered.test(text))
  }
}

/** Drops a final column that holds each row's seat count. */
function dropCounts(lines: readonly DrawnLine[]): void {
  const column = lines[0]?.seats.at(-1)?.column
  const counts = ({ seats }: DrawnLine) =>
    seats.at(-1)?.column === column && seats.at(-1)?.text === String(seats.length - 1)
  const repeatsSeat = ({ seats }: DrawnLine) =>
    seats.slice(0, -1).some(({ text }) => text === seats.at(-1)?.text || !numbered.test(text))
  if (lines.every(counts) && lines.some(repeatsSeat)) for (const { seats } of lines) seats.pop()
}
