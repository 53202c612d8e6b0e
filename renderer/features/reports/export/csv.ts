import type { ReportValue } from '#shared/contract/reports'
import { localAt } from '#shared/domain/local-time'
import { amountText } from '#shared/domain/money'
import { columnsOf, type ReportName, type TableColumn, totalRow } from '#shared/domain/reports'
import type { ReportRow } from '../rules/table'
import { type Telling, valueText } from '../rules/value-text'

/** A spreadsheet reads a text that begins like this as a formula, so such a text gets a leading apostrophe. */
const formula = /^[=+\-@\t\r]/

/**
 * A table as CSV: column names, rows and sums, with amounts without a currency sign. It begins with a byte order mark,
 * without which some spreadsheets guess the wrong encoding.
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
