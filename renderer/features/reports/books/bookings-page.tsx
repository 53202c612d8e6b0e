import { rateText } from '#shared/reports/bookings'
import { type JournalLine, journalOf } from '#shared/reports/journal'
import { terminal } from '../../../transport'
import { FailureCallout } from '../../../ui/failure-callout'
import type { DataTableColumn } from '../../../ui/table'
import { format } from '../../../ui/text'
import { booksText, exportText, accountsText as text } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'
import { dayText } from '../rules/value-text'
import { moneyColumn, TableCard } from '../table/table-card'
import { rowsOf } from '../use-reports'
import { AccountsForm } from './accounts-form'
import { BooksFrame, useBooks } from './books-frame'
import { MonthsCard, PrintedClosing } from './months-card'
import { OwedCard } from './owed-card'
import { SaveBooks } from './save-books'
import { TotalsCard } from './totals-card'

/** The maximum number of lines shown on the page. The file contains all of them. */
const mostShown = 150

/** A period's totals and journal entries, the liabilities at its end, the closed months and the venue's accounts. */
export function BookingsPage() {
  const books = useBooks(['journal', 'owed', 'closed-months'])
  const { answer: chart, ...reading } = useRead(() => terminal.reports.accounts({}))
  const rows = rowsOf(books.page, 'journal')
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
              {rows.length > 0 && <TotalsCard {...{ rows, chart, currency }} />}
              <AccountsForm chart={chart} currency={currency} onSaved={() => void reading.run()} />
              <div className="print:hidden">
                <TableCard
                  title={rows.length > mostShown ? text.firstLines(mostShown, rows.length) : text.lines}
                  columns={columnsIn(currency)}
                  rows={journalOf(rows.slice(0, mostShown), {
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
