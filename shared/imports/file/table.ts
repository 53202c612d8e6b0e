import { delimitedSheet } from '../../files/delimited'
import type { Sheet, SheetLine } from '../../files/sheet'
import { textOf } from '../../files/text'
import { UnreadableFile } from '../../files/unreadable'
import { workbookSheets } from '../../files/workbook'
import { checkBeginning } from '../../halls/files/open'
import { oneBelowTheOther, underAllHeadings } from './blocks'
import { calendarSheet } from './calendar'
import { knownHeadings } from './columns'

/** A file as headings and rows. Calendars are converted to this form too. */
export interface ImportTable {
  /** A heading is empty where the file has none. */
  headings: string[]
  /** The lines above the headings. */
  titles: SheetLine[]
  rows: SheetLine[]
  /** The last row is truncated. */
  isCut: boolean
  /** The name of this sheet, and the names of all non-empty sheets in the workbook. */
  sheet: string
  sheets: string[]
}

/** Each sheet of a workbook is a separate import. */
export const nameWithSheet = (fileName: string, { sheet, sheets }: ImportTable): string =>
  sheets.length > 1 ? `${fileName} (${sheet})` : fileName

/** The maximum number of title lines skipped above the headings. */
const titlesAtMost = 30

/**
 * Detects a file's format from its content.
 * @param wanted the name of a workbook sheet. Defaults to the sheet with the most known headings
 * @throws UnreadableFile
 */
export function openTable(bytes: Uint8Array, wanted?: string): ImportTable {
  checkBeginning(bytes.length, bytes)
  const isZip = String.fromCharCode(...bytes.subarray(0, 4)) === 'PK\x03\x04'
  const sheets = (isZip ? workbookSheets(bytes) : [textSheet(textOf(bytes))]).filter(
    sheet => sheet.lines.length > 0,
  )
  const [best] = sheets
    .map(headed)
    .sort((a, b) => Number(b.sheet.name === wanted) - Number(a.sheet.name === wanted) || b.known - a.known)
  if (!best) throw new UnreadableFile('empty')
  const { sheet, at } = best
  const named = sheet.lines[at]?.cells.map(cleaned)
  const below = sheet.lines
    .slice(at + 1)
    .map(cleanLine)
    .filter(({ cells }) => !isFooter(cells))
  const widest = below.reduce((most, row) => Math.max(most, row.cells.length), 0)
  const placed = named
    ? underAllHeadings(named, below)
    : { headings: Array<string>(widest).fill(''), rows: below }
  const above = sheet.lines.slice(0, Math.max(0, at)).map(cleanLine)
  const { headings, titles, rows } = oneBelowTheOther({ ...placed, titles: above })
  return {
    headings,
    titles,
    rows: withoutDittos(rows),
    isCut: sheet.isCut ?? false,
    sheet: sheet.name,
    sheets: sheets.map(sheet => sheet.name),
  }
}

function textSheet(text: string): Sheet {
  const start = text.trimStart()
  if (/^BEGIN:VCALENDAR/i.test(start)) return calendarSheet(start)
  if (/^(\[\s*)?\{|^<[?!a-z]/i.test(start)) throw new UnreadableFile('no-plan')
  return delimitedSheet(text, cells => knownHeadings(cells) > 1)
}

/**
 * Finds the line with the most known headings. A data row can contain the same words, but it also has dates and amounts.
 * `at` is -1 if no line has a known heading.
 */
function headed(sheet: Sheet) {
  const counts = sheet.lines
    .slice(0, titlesAtMost)
    .map(({ cells }) => knownHeadings(cells) / (cells.some(cell => /^\W?\d+[.,:/-]\d\d/.test(cell)) ? 10 : 1))
  const known = Math.max(0, ...counts)
  return { sheet, known, at: known > 0 ? counts.indexOf(known) : -1 }
}

const footer =
  /^\W*(page \d+( of \d+|\/\d+)?$|seite \d+|end of (report|list|file)|(report |list )?(generated|printed|exported|created|run|erstellt|gedruckt) (on |at |by |am |\d)|\d[\d,.]* (records?|rows?|customers|contacts|datensätze)\b|(total|number of) (records|rows|customers|patrons|contacts|members|performances)\b)/i

/** Detects a report's page footer. */
const isFooter = (cells: readonly string[]) =>
  footer.test(cells.find(Boolean) ?? '') && cells.filter(Boolean).length <= 2

const ditto = /^(["”“„〃]|''|[Dd]it?to|DITTO|do\.|([Ss]ame )?[Aa]s above|[Ww]ie oben)$/

/** A ditto mark stands for the cell above. */
function withoutDittos(rows: readonly SheetLine[]): SheetLine[] {
  let above: readonly string[] = []
  return rows.map(row => {
    const cells = row.cells.map((cell, n) => (ditto.test(cell) ? (above[n] ?? '') : cell))
    above = cells
    return { ...row, cells }
  })
}

const cleanLine = ({ number, cells, isStruck }: SheetLine): SheetLine => ({
  number,
  cells: cells.map(cleaned),
  isStruck,
})

/** Strips invisible characters, and the markers that make a spreadsheet treat a cell as text. */
const cleaned = (cell: string): string =>
  cell === ''
    ? cell
    : cell
        .replace(/\r\n?/g, '\n')
        .replace(/[\u200b\u200e\u200f\ufeff]/g, '')
        .replace(/(?!\n)[\p{Cc}\p{Zs}]+/gu, ' ')
        .trim()
        .replace(/^="(.*)"$|^'(?=[=+\-@\d])/, '$1')
        .replace(/^(NULL|N\/A|#N\/A|n\/a|-+|–)$/, '')
        // Databases use these as null dates.
        .replace(
          /^(0000-00-00|00[./]00[./]0000|19[07]0-01-01|01[./]01[./]19[07]0|1899-12-30|30[./]12[./]1899)( 00:00\S*)?$/,
          '',
        )
        .normalize()
