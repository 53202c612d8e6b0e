import type { CellObject, Sheet } from 'write-excel-file/universal'
import type { ReportValue } from '../contract/reports'
import { currencyDigits } from './currencies'
import { localAt } from './local-time'
import { currencySymbol } from './money'
import {
  columnsOf,
  type ReportColumnKind,
  type ReportName,
  reports,
  reportWords,
  type TableColumn,
  totalRow,
  weekdays,
} from './reports'

/** A report for export, with the context that its reader needs. */
export interface ToldReport {
  name: ReportName
  rows: readonly (readonly ReportValue[])[]
  currency: string
  /** The time zone of its times. */
  timeZone: string
  /** The period that it covers, in words. */
  when: string
  /** The cluster revision that the report reflects, and the instant at which it was read. */
  revision: number
  at: string
}

/** Minimum column widths, in characters. A column of names fits its longest name, up to `longestName`. */
const widths: Record<ReportColumnKind, number> = {
  text: 12,
  count: 10,
  money: 15,
  share: 10,
  day: 12,
  instant: 17,
  weekday: 10,
  hour: 8,
}
const longestName = 48

/**
 * A report as a sheet for `write-excel-file`. Its description goes above the column headings, which stay visible when
 * scrolling. Ids are left out, since the sheet is for people.
 */
export function sheetOf(told: ToldReport, sheet = nameOfSheet(told.name)): Sheet<never> {
  const columns = columnsOf(told.name).filter(({ isId }) => !isId)
  const { question, about } = reports[told.name]
  const read = localAt(Date.parse(told.at), told.timeZone).replace('T', ' ')
  const above: CellObject[][] = [
    [{ value: question, fontWeight: 'bold', fontSize: 14 }],
    [{ value: `${told.when} · Revision ${told.revision.toLocaleString('en')}, read ${read}` }],
    [{ value: about, textColor: '#5b6472' }],
    columns.map(({ title, kind }) => ({
      value: title,
      fontWeight: 'bold',
      backgroundColor: '#eef1f5',
      ...(isText(kind) ? {} : { align: 'right' }),
    })),
  ]
  const rows = told.rows.map(row => columns.map(column => cellOf(row[column.at] ?? null, column.kind, told)))
  const total = totalRow(columns, told.rows)?.map(
    (value, n): CellObject => ({
      ...cellOf(value, n === 0 ? 'text' : (columns[n]?.kind ?? 'text'), told),
      fontWeight: 'bold',
    }),
  )
  return {
    sheet,
    stickyRowsCount: above.length,
    columns: columns.map(column => ({ width: widthOf(column, told.rows) })),
    data: [...above, ...rows, ...(total ? [total] : [])],
  }
}

/** `By event type` */
const nameOfSheet = (name: ReportName) =>
  `${name.charAt(0).toUpperCase()}${name.slice(1)}`.replaceAll('-', ' ')

const isText = (kind: ReportColumnKind) => kind === 'text' || kind === 'weekday'

/** Numbers and times are stored with their type, not as text, so that they can be added up and sorted. */
function cellOf(value: ReportValue, kind: ReportColumnKind, told: ToldReport): CellObject | null {
  if (value === null) return null
  switch (kind) {
    case 'text':
      return textCell(reportWords[String(value)] ?? String(value))
    case 'weekday':
      return textCell(weekdays[Number(value) - 1] ?? '')
    case 'count':
      return { value: Number(value), format: '#,##0' }
    case 'money':
      return {
        value: Number(value) / 10 ** currencyDigits(told.currency),
        format: moneyFormat(told.currency),
      }
    case 'share':
      return { value: Number(value), format: '0.0%' }
    case 'hour':
      return { value: Number(value), format: '00":00"' }
    case 'day':
      return { value: new Date(String(value)), format: 'yyyy-mm-dd' }
    case 'instant':
      // Spreadsheets have no time zones, so the cell gets the house's local time.
      return {
        value: new Date(`${localAt(Date.parse(String(value)), told.timeZone)}Z`),
        format: 'yyyy-mm-dd hh:mm',
      }
  }
}

/** The `@` format keeps the cell a text, whatever it begins with, even after somebody edits it. */
const textCell = (value: string): CellObject => ({ value, type: String, format: '@' })

/** `[$€]#,##0.00;-[$€]#,##0.00`: a spreadsheet shows `-€10.00`. */
function moneyFormat(currency: string): string {
  const symbol = currencySymbol(currency)
  const digits = currencyDigits(currency)
  const amount = `[$${symbol}${/\w$/.test(symbol) ? ' ' : ''}]#,##0${digits > 0 ? `.${'0'.repeat(digits)}` : ''}`
  return `${amount};-${amount}`
}

function widthOf({ at, kind, title }: TableColumn, rows: ToldReport['rows']): number {
  const names = kind === 'text' ? rows.map(row => String(row[at] ?? '').length) : []
  const longest = names.reduce((most, length) => Math.max(most, length), widths[kind])
  return Math.max(title.length + 2, Math.min(longest + 1, longestName))
}
