import type { ReportValue } from '#shared/contract/reports'
import { localAt } from '#shared/domain/local-time'
import { amountText } from '#shared/domain/money'
import { columnsOf, type ReportName, type TableColumn, totalRow } from '#shared/domain/reports'
import type { ReportRow } from '../rules/table'
import { type Telling, valueText } from '../rules/value-text'

/** Where a spreadsheet begins to calculate: a text that begins so gets an apostrophe, and stays a text. */
const formula = /^[=+\-@\t\r]/

/**
 * A table as spreadsheets and programs read it: the names of the columns, the rows and their sums, figures without signs of their
 * currency. It begins with a mark that says how its letters are written: without one some spreadsheets guess wrong.
 */
export function csvOf(name: ReportName, rows: readonly ReportRow[], told: Telling): string {
  const columns = columnsOf(name)
  const head = columns.map(({ title, kind }) =>
    quoted(kind === 'money' ? `${title} (${told.currency})` : title),
  )
  const lines = rows.map(row => columns.map(column => field(row[column.at] ?? null, column, told)))
  const total = totalRow(columns, rows)
  if (total)
    lines.push(
      columns.map((column, n) => (n === 0 ? String(total[n]) : field(total[n] ?? null, column, told))),
    )
  return `\uFEFF${[head, ...lines].map(line => `${line.join(',')}\r\n`).join('')}`
}

function field(value: ReportValue, { kind }: TableColumn, told: Telling): string {
  if (value === null) return ''
  switch (kind) {
    case 'money':
      return amountText(Number(value), told.currency)
    case 'instant':
      return localAt(Date.parse(String(value)), told.timeZone).replace('T', ' ')
    case 'text':
    case 'weekday': {
      const text = valueText(value, kind, told)
      return quoted(formula.test(text) ? `'${text}` : text)
    }
    default:
      return String(value)
  }
}

const quoted = (text: string) => (/[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text)
