import { sumOf } from '#shared/drawers/settlement'
import type { ChartOfAccounts } from '#shared/reports/accounts'
import { totalsByAccount } from '#shared/reports/journal'
import { format } from '../../../ui/text'
import { exportText, accountsText as text } from '../../../ui/text/later'
import type { ReportRow } from '../rules/table'
import { moneyColumn, TableCard } from '../table/table-card'

/** What a period has booked on each account. @param props.rows of the report `journal` */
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
        { id: 'account', title: text.columns.account, cell: own => own.account },
        {
          id: 'name',
          title: text.columns.accountName,
          className: 'wrap-anywhere',
          cell: own => (own === total ? <strong>{own.accountName}</strong> : own.accountName),
        },
        moneyColumn(text.columns.net, currency, own => own.amountMinor - own.taxMinor),
        moneyColumn(text.columns.tax, currency, own => own.taxMinor || undefined),
        moneyColumn(text.columns.gross, currency, own => own.amountMinor),
      ]}
      rows={[...totals, total]}
      rowKey={own => own.key}
      empty={text.none}
    />
  )
}
