import { useMemo } from 'react'
import { Callout } from '../../ui/banner'
import { reportsText } from '../../ui/text/later'
import { ChartCard } from './charts/chart'
import { chartOf, chartsFirstRows } from './charts/chart-data'
import { FilterBar } from './filter/filter-bar'
import { useChoices } from './filter/use-choices'
import { NothingToShow } from './nothing-to-show'
import { useOpenPage } from './open-page'
import { type PlainReport, reportPages, usualPeriod } from './pages'
import { TableFrame } from './report-frame'
import { filterOf, ofWholeVenue } from './rules/asked'
import { chosenIn, marksIn } from './rules/choices'
import { subjectOf } from './rules/narrowed'
import { periodText } from './rules/period-text'
import { shownIn } from './rules/shown'
import { useTable } from './table/use-table'
import { useAsked } from './use-asked'
import { rowsOf, wholeOf } from './use-reports'
import { useTelling, useVenueMoment } from './use-venue'

/** The orders of one payment method show payments instead of sales, so their columns are other figures. */
const ofPayments = { gross: 'paidIn', refunds: 'paidOut', net: 'balance' } as const

/** The generic report page: a chart above the table. pages.ts has the specifics of each report. */
export function ReportPage() {
  const path = useOpenPage().path as PlainReport
  const spec = reportPages[path]
  const [given, ask] = useAsked()
  const asked = useMemo(() => (spec.isOfVenue ? ofWholeVenue(given) : given), [spec, given])
  const { day: today } = useVenueMoment()
  const choices = useChoices()
  const { label, production } = chosenIn(choices, asked)
  const usual = usualPeriod(spec)
  const period = asked.period ?? usual
  const isOfNow = spec.period === 'none'
  const { name, plan, rowLink, chartLink } = useMemo(
    () => shownIn(path, isOfNow ? asked : { ...asked, period }),
    [path, isOfNow, asked, period],
  )
  const onlyDate = spec.needsEvent && production?.dates.length === 1 && production.dates[0]
  const filter = { ...filterOf(asked, usual, today), ...(onlyDate && { eventId: onlyDate.eventId }) }
  const lacksEvent = spec.needsEvent && !filter.eventId
  const needsAll = Boolean(spec.Totals || spec.isCut || (plan && !chartsFirstRows(plan)))
  const { readAll, ...reading } = useTable(name, lacksEvent ? [] : [{ names: [name], filter }], needsAll)
  const page = reading.pages?.[0]
  const rows = rowsOf(page, name)
  const count = wholeOf(page, name)?.count
  const told = useTelling(page?.currency)
  const { until } = filter
  const chart = useMemo(
    () =>
      plan &&
      chartOf({ name, plan, rows, count, until, told, hrefOf: chartLink, markOf: marksIn(name, choices) }),
    [name, plan, rows, count, until, told, chartLink, choices],
  )
  const days = isOfNow ? reportsText.filter.asItStands : periodText(period, today)
  const when = subjectOf({ event: label, ticket: spec.choosesTicket && asked.ticket, days }, asked)
  return (
    <TableFrame
      {...{ reading, page, name, told, when, chart, readAll }}
      event={label}
      days={isOfNow ? undefined : filter}
      hrefOf={rowLink}
      meanings={name === 'orders' && asked.method ? ofPayments : undefined}
      filter={
        <FilterBar
          asked={asked}
          currency={page?.currency}
          onAsk={ask}
          isOfVenue={spec.isOfVenue}
          usual={isOfNow ? 'none' : usual}
          choosesTicket={spec.choosesTicket}
        />
      }
      empty={
        <NothingToShow
          {...{ asked, isOfNow, period }}
          none={lacksEvent ? reportsText.none.performance : spec.none}
          isOfChoice={Boolean(lacksEvent)}
        />
      }
    >
      {spec.isCut && rows.at(-1)?.[0] === null && (
        <Callout tone="warn" title={reportsText.onlyLatest(rows.length - 1)} />
      )}
      {spec.Totals && <spec.Totals rows={rows} currency={told.currency} />}
      {chart && rows.length > 1 && <ChartCard chart={chart} />}
    </TableFrame>
  )
}
