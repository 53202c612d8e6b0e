import type { ReactNode } from 'react'
import type { ReportPage } from '#shared/reports/contract'
import type { ReportName } from '#shared/reports/reports'
import { CurrencyField } from '../filter/currency-field'
import { PeriodField } from '../filter/period-field'
import { PrintButton } from '../printout'
import { ReportFrame } from '../report-frame'
import { type Days, daysOf, type ReportPeriod } from '../rules/days'
import { periodText } from '../rules/period-text'
import { useAsked } from '../use-asked'
import { useReports } from '../use-reports'
import { useVenueMoment } from '../use-venue'

/**
 * Loads accounting reports, which can be filtered only by days and currency.
 * @param mostRows limits the journal on the page
 */
export function useBooks(names: ReportName[], mostRows?: (days: Days) => number) {
  const [asked, ask] = useAsked()
  const { day: today } = useVenueMoment()
  const period = asked.period ?? 'month'
  const filter = { ...daysOf(period, today), ...(asked.currency && { currency: asked.currency }) }
  const { pages, answered, ...reading } = useReports([{ names, filter }], mostRows?.(filter))
  const onPeriod = (next: ReportPeriod) => ask({ ...asked, period: next })
  /** The days that the figures on screen cover. These match `filter` once the new figures have loaded. */
  const shown = answered[0]?.filter ?? filter
  return { ...reading, shown, page: pages?.[0], filter, period, today, onPeriod }
}
export type AccountingData = ReturnType<typeof useBooks>

/** The header and filter for the accounting pages. */
export function BooksFrame(props: {
  books: AccountingData
  tools: ReactNode
  children(page: ReportPage): ReactNode
}) {
  const { books, tools, children } = props
  const { page, period, today, onPeriod } = books
  return (
    <ReportFrame
      reading={books}
      page={page}
      when={periodText(period, today)}
      action={<PrintButton />}
      filter={
        <div className="flex flex-wrap items-center gap-2">
          <PeriodField {...{ period, today, onPeriod }} />
          {page && <CurrencyField currency={page.currency} currencies={page.currencies} />}
          <span className="grow" />
          {tools}
        </div>
      }
    >
      {page && (
        <div className="grid shrink-0 grid-cols-1 gap-3 print:block print:space-y-3">{children(page)}</div>
      )}
    </ReportFrame>
  )
}
