import { folded } from '../../base/folded'
import { amountText } from '../../base/money'
import type { SheetLine } from '../../files/sheet'
import { sum } from '../../orders/worth'
import { minorIn, withoutMinus } from './cells'
import type { ColumnMapping } from './column-looks'
import type { Reading } from './reading'
import type { ImportTable } from './table'

const sumWords = /^((grand|sub)? ?totals?|sum(me)?|(gesamt|zwischen)(summe|betrag)?|insgesamt)( \d+)*$/
const sumWordIn = /\b((sub)?totals?|summe|gesamt|zwischensumme|liability|outstanding)\b/

/** Matches summary rows below a list. Their figures need not equal the sum of the rows above. */
const summary =
  /^((tickets|seats|places) (sold|left|remaining|available)|sold so far|[bc] f(wd)?|(brought|carried) (forward|over)|capacity|ubertrag)$/
const wayBelowTotal = /^(cash|cards?|che(que|ck)s?|bacs|bar|karte)$/
const labelOf = ({ cells }: SheetLine) => folded(cells.find(Boolean) ?? '')
const isSummary = (row: SheetLine) => [summary, wayBelowTotal].some(pattern => pattern.test(labelOf(row)))

/** The maximum number of rows compared with an unlabelled total, so that long lists of bare figures stay fast to read. */
const blockAtMost = 2_000

function minorAt({ cells }: SheetLine, column: number, currency: string): number | undefined {
  const cell = cells[column] ?? ''
  const minor = minorIn(cell.replace(/[^\d.,'’ ]/g, '').trim(), currency)
  return minor && withoutMinus(cell) !== cell ? -minor : minor
}

/** Finds the totals rows. @param fields the fields that hold amounts of money */
export function totalsIn(
  { rows, isCut }: ImportTable,
  match: ColumnMapping,
  fields: readonly string[],
  currency: string,
): Set<SheetLine> {
  const summed = [...fields, 'quantity', 'people']
  const isNamedSum = ({ cells }: SheetLine) =>
    sumWords.test(folded(cells.find(Boolean)?.replace(/(?<=: ?\d+) \p{L}+$/u, '') ?? '')) &&
    cells.filter(cell => /\p{L}{4}/u.test(cell)).length < 2
  /** The row's non-numeric cells. */
  const labelsOf = ({ cells }: SheetLine) =>
    cells.filter((cell, n) => cell && (/\p{L}{4}/u.test(cell) || (match[n] && !summed.includes(match[n]))))
  const columnsWith = (those: readonly string[]) =>
    match.flatMap((field, n) => (those.includes(field) ? n : []))
  const columns = columnsWith(columnsWith(fields).length > 0 ? fields : summed)
  const totals = new Set<SheetLine>()
  let since: SheetLine[] = []
  function isTotal(row: SheetLine, next: SheetLine | undefined): boolean {
    if (isNamedSum(row)) return true
    if (fields.length === 0) return false
    if (summary.test(labelOf(row))) return true
    // Unless it appears below a total, `Cash` may be a sale at the door.
    if (wayBelowTotal.test(labelOf(row)) && totals.size > 0 && since.length === 0)
      return row.cells.filter(Boolean).length === 2
    const [label, other] = labelsOf(row)
    if (label) return !other && sumWordIn.test(folded(label))
    // An unlabelled row is a total if it ends the file or a block, or equals the sum of the rows above.
    if (!next) return !isCut && rows.length > 1
    const above = since.length > blockAtMost ? [] : since.filter(row => columns.some(n => row.cells[n]))
    const isLast = next.cells.filter(Boolean).length === 1 && labelsOf(next).length === 1
    const addsUp = (n: number) =>
      minorAt(row, n, currency) === sum(above.map(row => minorAt(row, n, currency) ?? 0))
    return above.length > 0 && (isLast || (above.length > 1 && columns.some(addsUp)))
  }
  for (const [n, row] of rows.entries())
    if (isTotal(row, rows[n + 1])) {
      totals.add(row)
      since = []
    } else since.push(row)
  return totals
}

/**
 * A total covers either the rows since the previous total or all rows. It may include only the valid lines (`counted`),
 * or match a figure that the till has `derived`, such as balances worked out from card values.
 */
export function checkSums(
  reading: Reading,
  lines: readonly SheetLine[],
  {
    sums,
    counted,
    derived,
  }: { sums: ReadonlySet<SheetLine>; counted: ReadonlySet<number>; derived: readonly number[] },
  columns: { money: readonly number[]; counts: readonly number[] },
): void {
  const { currency } = reading.venue
  // Skip a column if any row gives its count as text, such as `2 + 1`, since it cannot be summed.
  const counts = columns.counts.filter(n => lines.every(({ cells }) => /^-?\d*$/.test(cells[n] ?? '')))
  for (const column of sums.size > 0 ? [...columns.money, ...counts] : []) {
    const isCount = counts.includes(column)
    const textOf = (total: number) => (isCount ? String(total) : amountText(total, currency))
    const minorOf = (line: SheetLine) =>
      isCount
        ? line.cells[column]
          ? Number(line.cells[column])
          : undefined
        : minorAt(line, column, currency)
    const totalsOf = (rows: readonly SheetLine[]) =>
      [rows, rows.filter(row => counted.has(row.number))].map(those =>
        sum(those.map(row => (/\p{L}{5}/u.test(row.cells[column] ?? '') ? 0 : (minorOf(row) ?? 0)))),
      )
    const all = totalsOf(lines.filter(line => !sums.has(line)))
    let since: SheetLine[] = []
    for (const line of lines) {
      const minor = sums.has(line) && !isSummary(line) ? minorOf(line) : undefined
      const totals = minor === undefined ? [] : [...(since.length > 0 ? totalsOf(since) : []), ...all]
      if (minor !== undefined && !totals.includes(minor) && !derived.includes(minor))
        reading.ask('sums', `${line.cells.filter(Boolean).join(' ')} ≠ ${textOf(totals[0] ?? 0)}`)
      if (sums.has(line)) since = []
      else since.push(line)
    }
  }
}
