import type { ReactNode } from 'react'
import type { ReportPage } from '#shared/reports/contract'
import type { ReportName } from '#shared/reports/reports'
import { FailureCallout } from '../../../ui/failure-callout'
import { booksText } from '../../../ui/text/later'
import { Answer } from '../answer'
import { CurrencyField } from '../filter/currency-field'
import { PeriodField } from '../filter/period-field'
import { PrintButton } from '../print-button'
import { ReportHead } from '../report-head'
import { daysOf, type ReportPeriod } from '../rules/days'
import { periodText } from '../rules/period-text'
import { Stamp } from '../stamp'
import { useAsked } from '../use-asked'
import { useReports } from '../use-reports'
import { useVenueMoment } from '../use-venue'

/** Loads accounting reports, which can be filtered only by days and currency. The first report gives the page its name. */
export function useBooks(names: [ReportName, ...ReportName[]]) {
  const [asked, ask] = useAsked()
  const { day: today } = useVenueMoment()
  const period = asked.period ?? 'month'
  const filter = { ...daysOf(period, today), ...(asked.currency && { currency: asked.currency }) }
  const { pages, answered, ...reading } = useReports([{ names, filter }])
  const onPeriod = (next: ReportPeriod) => ask({ ...asked, period: next })
  /** The days that the figures on screen cover. These match `filter` once the new figures have loaded. */
  const shown = answered[0]?.filter ?? filter
  return { ...reading, shown, name: names[0], page: pages?.[0], filter, period, today, onPeriod }
}
export type AccountingData = ReturnType<typeof useBooks>

/** The header and filter for the accounting pages. */
export function BooksFrame(props: {
  books: AccountingData
  tools: ReactNode
  children(page: ReportPage): ReactNode
}) {
  const { name, page, period, today, onPeriod, state, again, isOld, isWaiting } = props.books
  const { question, about } = booksText.reports[name]
  return (
    <div className="grid h-full min-h-0 min-w-0 auto-rows-max grid-cols-1 gap-3 overflow-y-auto p-4 print:block print:h-auto print:space-y-3 print:overflow-visible print:p-0">
      <ReportHead title={question} about={about} when={periodText(period, today)}>
        <Stamp page={page} isWaiting={isWaiting} onAgain={again} />
        {page && !isOld && <PrintButton />}
      </ReportHead>
      <div className="flex flex-wrap items-center gap-2 print:hidden">
        <PeriodField {...{ period, today, onPeriod }} />
        {page && <CurrencyField currency={page.currency} currencies={page.currencies} />}
        <span className="grow" />
        {props.tools}
      </div>
      <FailureCallout state={state} />
      {page && <Answer isOld={isOld}>{props.children(page)}</Answer>}
    </div>
  )
}
