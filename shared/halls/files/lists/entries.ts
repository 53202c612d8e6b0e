import { type Sheet, tidied } from '../../../files/sheet'
import type { Reading } from '../reading'
import { isSumWord, rowNamedBy } from '../words'
import { columnsOf, type SeatListColumn, type SeatListColumns } from './columns'

/** A line of a list, keyed by column. Blank cells are absent. */
export interface SeatListEntry extends Partial<Record<SeatListColumn, string>> {
  line: number
  section: string
}

/** The headings must be within this many lines; titles and notes may precede them. */
const titleLinesAtMost = 30

export const headingLineOf = ({ lines }: Sheet): number =>
  lines.slice(0, titleLinesAtMost).findIndex(({ cells }) => columnsOf(cells))

/**
 * Returns the lines that describe seats. A line with only a name sets the section for the lines below it. Titles, totals
 * and cells without a heading are reported as unread.
 */
export function entriesOf(sheet: Sheet, usualSection: string, reading: Reading): SeatListEntry[] {
  const [heading, ...lines] = sheet.lines.slice(headingLineOf(sheet))
  const columns = heading && columnsOf(heading.cells)
  if (!columns) return []
  reading.ask('unread-columns', columns.unread)
  const headingText = heading.cells.map(tidied).join().toLowerCase()
  const hasHeading = heading.cells.map(cell => /[\p{L}\p{N}]/u.test(cell))
  const entries: SeatListEntry[] = []
  let section = 'section' in columns.at ? '' : (firstSectionOf(sheet, columns) ?? usualSection)
  const unread = new Set(sheet.lines.slice(0, headingLineOf(sheet)).map(({ cells }) => textOf(cells)))
  for (const { number, cells: raw } of lines) {
    const cells = raw.map(tidied)
    if (cells.join().toLowerCase() === headingText || !cells.some(cell => /[\p{L}\p{N}]/u.test(cell)))
      continue
    const entry = entryOf(cells, columns, number)
    const fault = faultIn(cells, columns)
    const name = nameIn(cells)
    if (isSum(cells, entry)) unread.add(textOf(cells))
    else if (fault) reading.reject('bad-value', fault, number)
    else if (name) {
      section = name
      unread.add(name)
    } else {
      entries.push({ ...entry, section: entry.section || section })
      for (const [n, cell] of cells.entries()) if (cell && !hasHeading[n]) unread.add(cell)
    }
  }
  for (const entry of entries) unread.delete(entry.section)
  reading.ask('unread-text', [...unread])
  return withBlanksFilled(entries, usualSection, reading)
}

const textOf = (cells: readonly string[]) => cells.map(tidied).filter(Boolean).join(' ')

/** What a spreadsheet shows for a formula that fails. */
const isError = (cell: string) => /^(#[\p{L}/0_]+[!?]|#N\/?[AV]|#{3,}|(Err|Fehler):\d+)$/iu.test(cell)
/** Common placeholders for an empty value. */
const isNothing = (cell: string) => /^(n\/a|n\. ?a\.|k\. ?a\.|null|nan|undefined|tb[acd]|[-–—]+)$/i.test(cell)

/** Finds a formula error in any column that is read, or a placeholder such as `n/a` where a seat needs a name. */
function faultIn(cells: readonly string[], { at }: SeatListColumns): string | undefined {
  const cellsAt = (places: (number | undefined)[]) => places.map(n => cells[n ?? -1] ?? '')
  return (
    cellsAt(Object.values(at)).find(isError) ??
    cellsAt([at.section, at.row, at.seat, at.first, at.last, at.quantity]).find(isNothing)
  )
}

/** The text of a line with only one filled cell, unless it is as short as a row label. */
function nameIn(cells: readonly string[]): string | undefined {
  const [only = '', ...others] = cells.filter(Boolean)
  return others.length === 0 && /\p{L}{3}/u.test(only) && !rowNamedBy(only) ? only : undefined
}

/** If a list repeats its headings under each section name, the first section's name is above the first heading line. */
function firstSectionOf(sheet: Sheet, columns: SeatListColumns): string | undefined {
  const at = headingLineOf(sheet)
  const heading = sheet.lines[at]?.cells.join()
  const isRepeated = sheet.lines.some(({ cells }, n) => n > at && cells.join() === heading)
  const hasNames = sheet.lines.slice(at).some(({ cells }) => nameIn(cells) && !isSumWord(cells.join(' ')))
  return isRepeated && hasNames && !('section' in columns.at)
    ? nameIn(sheet.lines[at - 1]?.cells ?? [])
    : undefined
}

function entryOf(cells: readonly string[], { at }: SeatListColumns, line: number): SeatListEntry {
  const entry: SeatListEntry = { line, section: '' }
  for (const [column, n] of Object.entries(at))
    if (cells[n] && !isNothing(cells[n])) entry[column as SeatListColumn] = cells[n]
  return entry
}

/** A total is either labelled as such or is a quantity on its own. A section called `Total Arena` has a row and a seat. */
function isSum(cells: readonly string[], { row, seat, first, quantity }: SeatListEntry): boolean {
  const filled = cells.filter(Boolean)
  if (filled.length === 1 && quantity) return true
  if (row && (seat ?? first) && /^\w{1,3}$/.test(row) && !isSumWord(row)) return cells.some(isOnlySumWord)
  return filled.some(isSumWord)
}

const isOnlySumWord = (cell: string) =>
  cell.length >= 3 && /^((grand |sub)?total|summe|gesamt):?$/i.test(cell)

/** Fills in the blanks below a merged cell or a name that was written only once. */
function withBlanksFilled(entries: SeatListEntry[], usualSection: string, reading: Reading): SeatListEntry[] {
  const filled: SeatListEntry[] = []
  const guessed = new Set<SeatListEntry>()
  for (const entry of entries) {
    const above = filled.at(-1)
    const section = entry.section || (above?.section ?? usualSection)
    const lacksRow = !entry.row && !entry.table && (entry.seat ?? entry.first) && section === above?.section
    const row = lacksRow ? above.row : undefined
    const one = { ...entry, section, ...(row && { row }) }
    if (row || (!entry.section && above && section !== usualSection)) guessed.add(one)
    filled.push(one)
  }
  const names = [...guessed].map(({ section, row }) => (row ? reading.rowName({ section, row }) : section))
  if (reading.ask('blanks', names) === 'above') return filled
  for (const { line, seat, first } of guessed) reading.reject('left-out', seat ?? first ?? '', line)
  return filled.filter(entry => !guessed.has(entry))
}
