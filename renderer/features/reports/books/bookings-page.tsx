import { sumOf } from '#shared/drawers/settlement'
import type { ChartOfAccounts } from '#shared/reports/accounts'
import { rateText } from '#shared/reports/bookings'
import { type JournalLine, journalOf, totalsByAccount } from '#shared/reports/journal'
import { terminal } from '../../../transport'
import { FailureCallout } from '../../../ui/failure-callout'
import type { DataTableColumn } from '../../../ui/table'
import { format } from '../../../ui/text'
import { booksText, exportText, accountsText as text } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'
import type { Days } from '../rules/days'
import type { ReportRow } from '../rules/table'
import { dayText } from '../rules/value-text'
import { moneyColumn, TableCard } from '../table/table-card'
import { rowsOf, wholeOf } from '../use-reports'
import { AccountsForm } from './accounts-form'
import { BooksFrame, useBooks } from './books-frame'
import { MonthsCard, PrintedClosing } from './months-card'
import { OwedCard } from './owed-card'
import { SaveBooks } from './save-books'

/** The page has room for a busy day's lines. For a longer period it shows only a sample, and the file has them all. */
const mostShown = ({ from, until }: Days) => (from === until ? 150 : 50)

/** A period's totals and journal entries, the liabilities at its end, the closed months and the venue's accounts. */
export function BookingsPage() {
  const books = useBooks(['journal', 'owed', 'closed-months'], mostShown)
  const { answer: chart, ...reading } = useRead(() => terminal.reports.accounts({}))
  const rows = rowsOf(books.page, 'journal')
  const whole = wholeOf(books.page, 'journal')
  return (
    <BooksFrame books={books} tools={chart && <SaveBooks books={books} chart={chart} />}>
      {({ currency }) => (
        <>
          <FailureCallout state={reading.state} />
          <PrintedClosing books={books} />
          <div className="grid grid-cols-2 gap-3">
            <OwedCard rows={rowsOf(books.page, 'owed')} day={books.shown.until} currency={currency} />
            <MonthsCard books={books} />
          </div>
          {chart && (
            <>
              {whole && whole.count > 0 && <TotalsCard rows={whole.totals} {...{ chart, currency }} />}
              <AccountsForm chart={chart} currency={currency} onSaved={() => void reading.run()} />
              <div className="print:hidden">
                <TableCard
                  title={
                    whole && whole.count > rows.length
                      ? text.firstLines(rows.length, whole.count)
                      : text.lines
                  }
                  columns={columnsIn(currency)}
                  rows={journalOf(rows, {
                    chart,
                    currency,
                    books: { exportText, format },
                  }).map((line, n, all) => ({ ...line, n, isFirst: line.journal !== all[n - 1]?.journal }))}
                  rowKey={({ n }) => String(n)}
                  empty={text.none}
                />
              </div>
            </>
          )}
        </>
      )}
    </BooksFrame>
  )
}

const columnsIn = (currency: string): DataTableColumn<JournalLine & { n: number; isFirst: boolean }>[] => [
  {
    id: 'journal',
    title: text.columns.journal,
    className: 'whitespace-nowrap',
    cell: line => line.isFirst && <Noted main={dayText(line.day)} note={line.journal} />,
  },
  {
    id: 'text',
    title: text.columns.text,
    className: 'min-w-36 wrap-anywhere',
    cell: line => <Noted main={line.text} note={`${line.account} ${line.accountName}`} />,
  },
  { id: 'rate', title: text.columns.rate, align: 'end', cell: line => rateText(line.basisPoints, format) },
  moneyColumn(booksText.headings.withoutTax, currency, line => line.netMinor),
  moneyColumn(booksText.headings.taxAmount, currency, line => line.taxMinor || undefined),
  moneyColumn(booksText.headings.withTax, currency, line => line.amountMinor),
]

const Noted = ({ main, note }: { main: string; note: string }) => (
  <div className="py-1">
    <p>{main}</p>
    <p className="text-ink-soft text-meta">{note}</p>
  </div>
)

/** A period's totals for each account. @param props.rows the totals of the `journal` report */
function TotalsCard(props: { rows: readonly ReportRow[]; chart: ChartOfAccounts; currency: string }) {
  const { rows, chart, currency } = props
  const totals = totalsByAccount(rows, { chart, currency, books: { exportText, format } })
  const total = {
    key: 'total',
    account: '',
    accountName: booksText.total,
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
