import { sumOf } from '#shared/drawers/settlement'
import type { ChartOfAccounts } from '#shared/reports/accounts'
import { totalsByAccount } from '#shared/reports/journal'
import { format } from '../../../ui/text'
import { booksText, exportText, accountsText as text } from '../../../ui/text/later'
import type { ReportRow } from '../rules/table'
import { moneyColumn, TableCard } from '../table/table-card'

/** A period's totals for each account. @param props.rows the rows of the `journal` report */
export function TotalsCard(props: { rows: readonly ReportRow[]; chart: ChartOfAccounts; currency: string }) {
  const { rows, chart, currency } = props
  const totals = totalsByAccount(rows, { chart, currency, books: { exportText, format } })
  const total = {
    key: 'total',
    account: '',
    accountName: text.total,
    amountMinor: sumOf(totals, 'amountMinor'),
    taxMinor: sumOf(totals, 'taxMinor'),
  }
  return (
    <TableCard<typeof total>
      title={text.byAccount}
      columns={[
        { id: 'account', title: text.columns.account, cell: row => row.account },
        {
          id: 'name',
          title: text.columns.accountName,
          className: 'wrap-anywhere',
          cell: row => (row === total ? <strong>{row.accountName}</strong> : row.accountName),
        },
        moneyColumn(booksText.headings.withoutTax, currency, row => row.amountMinor - row.taxMinor),
        moneyColumn(booksText.headings.taxAmount, currency, row => row.taxMinor || undefined),
        moneyColumn(booksText.headings.withTax, currency, row => row.amountMinor),
      ]}
      rows={[...totals, total]}
      rowKey={row => row.key}
      empty={text.none}
    />
  )
}
