import type { ChartOfAccounts } from '#shared/reports/accounts'
import { totalsByAccount } from '#shared/reports/journal'
import { laterText, accountsText as text } from '../../../ui/text/later'
import type { ReportRow } from '../rules/table'
import { moneyColumn, TableCard } from '../table/table-card'

/** What a period has booked on each account. @param props.rows of the report `journal` */
export function TotalsCard(props: { rows: readonly ReportRow[]; chart: ChartOfAccounts; currency: string }) {
  const { rows, chart, currency } = props
  const totals = totalsByAccount(rows, { chart, currency, books: laterText })
  return (
    <TableCard<(typeof totals)[number]>
      title={text.byAccount}
      columns={[
        { id: 'account', title: text.columns.account, cell: own => own.account },
        {
          id: 'name',
          title: text.columns.accountName,
          className: 'wrap-anywhere',
          cell: own => own.accountName,
        },
        moneyColumn(text.columns.net, currency, own => own.amountMinor - own.taxMinor),
        moneyColumn(text.columns.tax, currency, own => own.taxMinor || undefined),
        moneyColumn(text.columns.gross, currency, own => own.amountMinor),
      ]}
      rows={totals}
      rowKey={own => own.key}
      empty={text.none}
    />
  )
}
