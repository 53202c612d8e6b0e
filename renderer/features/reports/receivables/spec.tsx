import { agencySales } from '#shared/reports/receivable-reports'
import { booksText, receivablesText } from '../../../ui/text/later'
import { FigureTiles } from '../figure-tiles'
import { columnOf, type ReportRow, sumOf } from '../rules/table'
import { moneyText } from '../rules/value-text'

const column = (key: string) => columnOf('receivables', key)
const isAgency = (row: ReportRow) => row[column('kind').at] === agencySales

/** How the generic report page shows who owes money. An agency has many orders, so its row opens its statement. */
export const receivablesSpec = {
  period: 'none',
  none: receivablesText.none,
  Totals,
  leadsTo: (row: ReportRow) => (isAgency(row) ? '/manage/import' : `/orders/${row[column('orderId').at]}`),
} as const

function Totals({ rows, currency }: { rows: readonly ReportRow[]; currency: string }) {
  const money = (of: readonly ReportRow[], key: string) => moneyText(sumOf(of, column(key)), currency)
  const agencies = rows.filter(isAgency)
  const overdue = rows.filter(row => row[column('overdue').at])
  const tiles = [
    {
      name: booksText.headings.amountOwed,
      value: money(rows, 'amount'),
      note: agencies.length > 0 && receivablesText.ofAgencies(money(agencies, 'amount')),
    },
    { name: booksText.headings.overdue, value: money(overdue, 'overdue'), isBad: overdue.length > 0 },
  ]
  return <FigureTiles tiles={tiles} />
}
