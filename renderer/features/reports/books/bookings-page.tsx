import { Download } from 'lucide-react'
import { languageFor } from '#shared/base/house-languages'
import { type Booking, bookingsCsv, bookingsOf, rateText } from '#shared/reports/bookings'
import { useTerminal } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { saveFile } from '../../../ui/documents'
import { FailureCallout } from '../../../ui/failure-callout'
import type { Column } from '../../../ui/table'
import { format } from '../../../ui/text'
import { catalogueOf } from '../../../ui/text/language'
import { booksText, accountsText as text } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'
import { usePageKeys } from '../../../ui/use-page-keys'
import { Answer } from '../answer'
import { CurrencyField } from '../filter/currency-field'
import { PeriodField } from '../filter/filter-bar'
import { ReportHead } from '../report-head'
import { daysOf, type Period } from '../rules/days'
import { periodText } from '../rules/period-text'
import { dayText } from '../rules/value-text'
import { Stamp } from '../stamp'
import { moneyColumn, TableCard } from '../table/table-card'
import { useAsked } from '../use-asked'
import { useHouseMoment } from '../use-house'
import { rowsOf, useReports } from '../use-reports'
import { AccountsForm } from './accounts-form'
import { OwedCard } from './owed-card'

/** The page lists this many lines; the file has all. */
const mostShown = 300

/** The booking lines of a day or a period, what was owed at its end, and the house's accounts. */
export function BookingsPage({ opening }: { opening: Period }) {
  const [asked, ask] = useAsked()
  const { day: today } = useHouseMoment()
  const period = asked.period ?? opening
  const days = daysOf(period, today)
  const filter = { ...days, ...(asked.currency && { currency: asked.currency }) }
  const {
    pages: [page] = [],
    state,
    again,
    isOld,
    isWaiting,
  } = useReports([{ names: ['bookings', 'owed'], filter }])
  const { answer: accounts, ...reading } = useRead(() => terminal.reports.accounts({}))
  const language = useTerminal(({ welcome }) => languageFor('books', welcome?.languages))
  const rows = rowsOf(page, 'bookings')

  async function save() {
    if (!page || !accounts || isOld || rows.length === 0) return
    const books = await catalogueOf(language)
    const csv = bookingsCsv(bookingsOf(rows, accounts, books), page.currency, books)
    const name = [books.accountsText.fileName, ...new Set([rows[0]?.[0], rows.at(-1)?.[0]]), page.currency]
    saveFile(csv, `${name.join('_')}.csv`)
  }
  usePageKeys({ 'Alt+S': save })

  return (
    <div className="grid h-full min-h-0 min-w-0 auto-rows-max grid-cols-1 gap-3 overflow-y-auto p-4 print:block print:h-auto print:space-y-3 print:overflow-visible print:p-0">
      <ReportHead
        title={booksText.reports.bookings.question}
        about={booksText.reports.bookings.about}
        when={periodText(period, today)}
      >
        <Stamp page={page} isWaiting={isWaiting} onAgain={again} />
        <Button
          keys="Alt+S"
          icon={<Download size={15} aria-hidden />}
          className="print:hidden"
          disabled={isOld || rows.length === 0}
          onClick={() => void save()}
        >
          {text.save}
        </Button>
      </ReportHead>
      <div className="flex flex-wrap items-center gap-2 print:hidden">
        <PeriodField {...{ period, today }} onPeriod={next => ask({ ...asked, period: next })} />
        {page && <CurrencyField currency={page.currency} currencies={page.currencies} />}
      </div>
      <FailureCallout state={state.status === 'failed' ? state : reading.state} />
      {page && accounts && (
        <Answer isOld={isOld}>
          <div className="grid grid-cols-1 items-start gap-3 xl:grid-cols-2">
            <OwedCard rows={rowsOf(page, 'owed')} day={days.until} currency={page.currency} />
            <AccountsForm accounts={accounts} onSaved={() => void reading.run()} />
          </div>
          <TableCard
            title={rows.length > mostShown ? text.firstLines(mostShown, rows.length) : text.lines}
            columns={columnsIn(page.currency)}
            rows={bookingsOf(rows.slice(0, mostShown), accounts, { accountsText: text, booksText }).map(
              (own, n) => ({ ...own, n }),
            )}
            rowKey={({ n }) => String(n)}
            empty={text.none}
          />
        </Answer>
      )}
    </div>
  )
}

const columnsIn = (currency: string): Column<Booking & { n: number }>[] => [
  { id: 'day', title: text.columns.date, className: 'whitespace-nowrap', cell: ({ day }) => dayText(day) },
  { id: 'account', title: text.columns.account, className: 'figures', cell: ({ account }) => account },
  { id: 'rate', title: text.columns.rate, align: 'end', cell: own => rateText(own.basisPoints, format) },
  moneyColumn(text.columns.amount, currency, ({ amountMinor }) => amountMinor),
  { id: 'text', title: text.columns.text, className: 'wrap-anywhere', cell: own => own.text },
]
