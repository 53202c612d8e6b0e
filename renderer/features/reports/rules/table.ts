import {
  columnsOf,
  nameOfColumn,
  type ReportName,
  type TableColumn,
  valueInWords,
} from '#shared/reports/reports'
import type { ReportValue } from '#shared/reports/value'
import { format, named } from '../../../ui/text'
import { booksText } from '../../../ui/text/later'
import { placeInDay } from './days'

/** A row as the terminal returns it, with its values in the order of the report's columns. */
export type ReportRow = readonly ReportValue[]

/** @throws if the report has no such column, which is a bug in the calling page. */
export function columnOf(name: ReportName, key: string): TableColumn {
  const column = columnsOf(name).find(column => column.key === key)
  if (!column) throw new Error(`The report ${name} has no column ${key}`)
  return column
}

/** A column's name on screen. */
export const columnName = (column: TableColumn) => nameOfColumn(column, booksText)

/** A column's total. */
export function sumOf(rows: readonly ReportRow[], { at }: TableColumn): number {
  return rows.reduce((sum, row) => sum + Number(row[at] ?? 0), 0)
}

export interface SortOrder {
  key: string
  direction: 'ascending' | 'descending'
}

const texts = new Intl.Collator(format.locale, { numeric: true })

/** Sorts the rows by a column. Unknown values come last in both directions. */
export function sortRows(
  rows: readonly ReportRow[],
  { at, kind }: TableColumn,
  direction: SortOrder['direction'],
) {
  const shown = (value: NonNullable<ReportRow[number]>) =>
    kind === 'text' ? named(valueInWords(value, booksText)) : String(value)
  const sign = direction === 'ascending' ? 1 : -1
  return [...rows].sort((one, other) => {
    const [a = null, b = null] = [one[at], other[at]]
    if (a === null || b === null) return Number(a === null) - Number(b === null)
    if (typeof a === 'number' && typeof b === 'number') return sign * (a - b)
    return sign * texts.compare(shown(a), shown(b))
  })
}

/** Whether a column holds figures, which are right-aligned. The first column is always the row's label. */
export const isFigure = ({ kind, at }: TableColumn) =>
  at > 0 && (kind === 'count' || kind === 'money' || kind === 'share')

/** A key that identifies a row in its report, even when its figures change. */
export function nameOf(row: ReportRow, name: ReportName): string {
  const naming = columnsOf(name).filter(column => !isFigure(column))
  return naming.map(({ at }) => row[at]).join(' ')
}

/** Hourly reports are sorted by position in the business day. All other reports keep their original order. */
export function inUsualOrder(
  name: ReportName,
  rows: readonly ReportRow[],
  days: Parameters<typeof placeInDay>[1],
): readonly ReportRow[] {
  if (columnsOf(name)[0]?.kind !== 'hour') return rows
  const placeOf = ([hour]: ReportRow) => placeInDay(Number(hour), days)
  return rows.toSorted((one, other) => placeOf(one) - placeOf(other))
}
