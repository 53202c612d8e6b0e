import { csvFile, csvText } from '#shared/base/csv'
import { localAt } from '#shared/base/local-time'
import { type ExportableReport, exportedDay, withCancelled } from '#shared/reports/report-sheet'
import { columnsOf, type ReportName, type TableColumn, totalRow, valueInWords } from '#shared/reports/reports'
import type { ReportValue } from '#shared/reports/value'
import type { ReportRow } from '../rules/table'

/** A table as CSV, with column names, rows and totals. Amounts have no currency symbol. */
export function csvOf(name: ReportName, rows: readonly ReportRow[], told: CsvContext): string {
  const text = told.books.exportText.tables
  const { columns, rows: values } = withCancelled(columnsOf(name), { ...told, name, rows })
  const head = columns.map(
    ({ heading, kind }) => text.headings[heading] + (kind === 'money' ? ` (${told.currency})` : ''),
  )
  const lines = values.map(row => columns.map(column => field(row[column.at] ?? null, column, told)))
  const total = totalRow(columns, rows, text.total)
  if (total)
    lines.push(columns.map((column, n) => (n === 0 ? text.total : field(total[n] ?? null, column, told))))
  return csvFile([head, ...lines], told.books.format)
}

type CsvContext = Pick<ExportableReport, 'currency' | 'timeZone' | 'books' | 'isCancelled'>

function field(value: ReportValue, { kind }: TableColumn, { currency, timeZone, books }: CsvContext): string {
  if (value === null) return ''
  switch (kind) {
    case 'money':
      return books.format.amountText(Number(value), currency)
    case 'day':
      return exportedDay(String(value), books)
    case 'instant':
      return exportedDay(localAt(Date.parse(String(value)), timeZone), books)
    case 'weekday':
      return books.exportText.tables.weekdays[Number(value) - 1] ?? ''
    case 'text':
      return csvText(valueInWords(value, books.exportText.tables))
    case 'share':
      return String(Number(Number(value).toFixed(4))).replace('.', books.format.decimalMark)
    default:
      return String(value).replace('.', books.format.decimalMark)
  }
}
