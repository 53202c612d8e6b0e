import type { CellObject, Sheet } from 'write-excel-file/universal'
import { currencyDigits } from '../base/currencies'
import { localAt } from '../base/local-time'
import { currencySymbol } from '../base/money'
import type { ExportWords } from '../languages'
import type { ReportColumnKind } from './column'
import {
  columnsOf,
  type ReportName,
  sheetColumnsOf,
  type TableColumn,
  totalRow,
  valueInWords,
} from './reports'
import type { ReportValue } from './value'

/** A report for export, with the context that its reader needs. */
export interface ExportableReport {
  name: ReportName
  rows: readonly (readonly ReportValue[])[]
  isCancelled?(row: readonly ReportValue[]): boolean
  currency: string
  /** The venue's accounting language. */
  books: ExportWords
  /** The time zone for the report's times. */
  timeZone: string
  /** The period that the report covers, in words. */
  when: string
  /** The cluster revision that the report reflects, and the instant at which it was read. */
  revision: number
  at: string
}

/** Adds a final column that marks cancelled dates or productions, if there are any. */
export function withCancelled(
  columns: readonly TableColumn[],
  { name, rows, isCancelled }: Pick<ExportableReport, 'name' | 'rows' | 'isCancelled'>,
) {
  if (!isCancelled || !rows.some(isCancelled)) return { columns, rows }
  const status = columnsOf('run-dates').filter(({ key }) => key === 'status')
  return {
    columns: [...columns, ...status.map(column => ({ ...column, at: columnsOf(name).length }))],
    rows: rows.map(row => [...row, isCancelled(row) ? 'date-cancelled' : null]),
  }
}

/** Minimum column widths, in characters. A column of names grows to fit its longest name, up to `longestName`. */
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
export function sheetOf(told: ExportableReport): Sheet<never> {
  const { columns, rows: values } = withCancelled(sheetColumnsOf(told.name), told)
  const text = told.books.exportText.tables
  const { sheet, question, about } = text.reports[told.name]
  const read = exportedDay(localAt(Date.parse(told.at), told.timeZone), told.books)
  const above: CellObject[][] = [
    [{ value: question, fontWeight: 'bold', fontSize: 14 }],
    [{ value: `${told.when} · ${text.stamp(read)}` }],
    [{ value: about, textColor: '#5b6472' }],
    columns.map(({ heading, kind }) => ({
      value: text.headings[heading],
      fontWeight: 'bold',
      backgroundColor: '#eef1f5',
      ...(isText(kind) ? {} : { align: 'right' }),
    })),
  ]
  const rows = values.map(row => columns.map(column => cellOf(row[column.at] ?? null, column.kind, told)))
  const total = totalRow(columns, told.rows, text.total)?.map(
    (value, n): CellObject => ({
      ...cellOf(value, n === 0 ? 'text' : (columns[n]?.kind ?? 'text'), told),
      fontWeight: 'bold',
    }),
  )
  return {
    sheet,
    stickyRowsCount: above.length,
    columns: columns.map(column => ({ width: widthOf(column, text.headings[column.heading], told.rows) })),
    data: [...above, ...rows, ...(total ? [total] : [])],
  }
}

const isText = (kind: ReportColumnKind) => kind === 'text' || kind === 'weekday'

/** Numbers and times are stored with their type, not as text, so that they can be added up and sorted. */
function cellOf(value: ReportValue, kind: ReportColumnKind, told: ExportableReport): CellObject | null {
  if (value === null) return null
  const text = told.books.exportText.tables
  switch (kind) {
    case 'text':
      return textCell(valueInWords(value, text))
    case 'weekday':
      return textCell(text.weekdays[Number(value) - 1] ?? '')
    case 'count':
      return { value: Number(value), format: '#,##0' }
    case 'money':
      return {
        value: Number(value) / 10 ** currencyDigits(told.currency),
        format: moneyFormat(told),
      }
    case 'share':
      return { value: Number(value), format: '0.0%' }
    case 'hour':
      return { value: Number(value), format: '00":00"' }
    case 'day':
      return { value: new Date(String(value)), format: text.dayPattern }
    case 'instant':
      // Spreadsheets have no time zones, so the cell gets the venue's local time.
      return {
        value: new Date(`${localAt(Date.parse(String(value)), told.timeZone)}Z`),
        format: `${text.dayPattern} hh:mm`,
      }
  }
}

/** The `@` format keeps the cell as text whatever it begins with, even after it is edited. */
const textCell = (value: string): CellObject => ({ value, type: String, format: '@' })

/** A format such as `[$€]#,##0.00;-[$€]#,##0.00`, which makes a spreadsheet show `-€10.00`. */
function moneyFormat({ currency, books }: ExportableReport): string {
  const symbol = currencySymbol(currency)
  const digits = currencyDigits(currency)
  const figure = `#,##0${digits > 0 ? `.${'0'.repeat(digits)}` : ''}`
  const isSymbolLast = books.format.formatMoney(0, currency).startsWith('0')
  const amount = isSymbolLast
    ? `${figure} [$${symbol}]`
    : `[$${symbol}${/\w$/.test(symbol) ? ' ' : ''}]${figure}`
  return `${amount};-${amount}`
}

function widthOf({ at, kind }: TableColumn, title: string, rows: ExportableReport['rows']): number {
  const names = kind === 'text' ? rows.map(row => String(row[at] ?? '').length) : []
  const longest = names.reduce((most, length) => Math.max(most, length), widths[kind])
  return Math.max(title.length + 2, Math.min(longest + 1, longestName))
}

/** Formats `2026-12-26` or `2026-12-26T19:00` in the venue's accounting date format. */
export function exportedDay(local: string, { exportText }: ExportWords): string {
  const [yyyy = '', mm = '', dd = '', time = ''] = local.split(/[-T]/)
  return `${exportText.tables.dayPattern.replace('yyyy', yyyy).replace('mm', mm).replace('dd', dd)} ${time}`.trim()
}
