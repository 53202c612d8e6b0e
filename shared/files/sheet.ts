import { UnreadableFile } from './unreadable'

/** A line of a table that is not blank. `number` counts from 1, as a spreadsheet shows it. */
export interface SheetLine {
  number: number
  cells: string[]
  /** The colour behind each cell, in a workbook. */
  fills?: (string | undefined)[]
  /** Some of its text is struck through, in a workbook. */
  isStruck?: boolean | undefined
}

export interface Sheet {
  /** Empty for a text file. */
  name: string
  lines: SheetLine[]
  /** A text ends without a line break, in a row with fewer cells than all before it. */
  isCut?: boolean
}

/** Cells further right are not read. */
export const columnsAtMost = 2_000
/** Twice the seats of the largest plan. */
const linesAtMost = 120_000
const cellsAtMost = 25 * linesAtMost

/** Collects a sheet's lines, and drops the blank ones. `add` throws UnreadableFile once the sheet is too large. */
export function newSheet(name = '') {
  const sheet: Sheet = { name, lines: [] }
  let cellCount = 0
  return {
    sheet,
    add(line: SheetLine): void {
      const length = line.cells.findLastIndex(cell => cell.trim() !== '') + 1
      if (length === 0) return
      cellCount += length
      if (cellCount > cellsAtMost || sheet.lines.length >= linesAtMost)
        throw new UnreadableFile('too-many-seats', linesAtMost / 2)
      sheet.lines.push({ ...line, cells: line.cells.slice(0, length) })
    },
  }
}

/** A cell's text without the spaces, quotes and marks that programs put around it. */
export const tidied = (cell = ''): string =>
  cell
    .replace(/[\u200b\u200e\u200f\ufeff\0]/g, '')
    .replace(/[！-～]/g, wide => wide.normalize('NFKC'))
    .replace(/\s+/g, ' ')
    .trim()
    .replace(/^=?"(.*)"$|^'(.*?)'?$/, '$1$2')
    .replace(/^(\d+)[.,]0{1,2}$/, '$1')
    .replace(/^\d(\.\d+)?E\+0\d$/, number => String(Number(number)))
    .normalize()

/** A spreadsheet stores `Jun 2027` as that month's first day. People mean all of it, so this gives its last. */
export function wholeMonth(day: string): string {
  const [, year, month] = /^(\d{4})-(\d\d)-01$/.exec(day) ?? []
  return month ? new Date(Date.UTC(Number(year), Number(month), 0)).toISOString().slice(0, 10) : day
}

/** A workbook's number as people read it: with the sign of its currency, and a formula's fraction in cents. */
export function numberAsShown(
  value: string,
  { hasCents = false, sign = '' }: { hasCents?: boolean | undefined; sign?: string | undefined },
): string {
  const number = Number(value)
  // A spreadsheet keeps fifteen digits, so a longer code is spoiled.
  if (Math.abs(number) >= 1e15) return number.toExponential().toUpperCase()
  const rounded = (times: number) => Number((number * times).toPrecision(15))
  return (
    sign + (hasCents && !Number.isInteger(number) ? (Math.round(rounded(100)) / 100).toFixed(2) : rounded(1))
  )
}
