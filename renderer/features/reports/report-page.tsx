import { useMemo } from 'react'
import type { ReportName } from '#shared/reports/reports'
import { Callout } from '../../ui/banner'
import { Card } from '../../ui/card'
import { FailureCallout } from '../../ui/failure-callout'
import { booksText, reportsText } from '../../ui/text/later'
import { Answer } from './answer'
import { Chart } from './charts/chart'
import { type ChartData, chartOf, cutOf } from './charts/chart-data'
import { Legend } from './charts/legend'
import { ExportMenu } from './export/export-menu'
import { EventField } from './filter/event-field'
import { FilterBar } from './filter/filter-bar'
import { TicketField } from './filter/ticket-field'
import { useChoices } from './filter/use-choices'
import { NothingToShow } from './nothing-to-show'
import { type ReportPage as PageOfReport, usualPeriod } from './pages'
import { ReportHead } from './report-head'
import { filterOf } from './rules/asked'
import type { Period } from './rules/days'
import { comparedIn } from './rules/last-like'
import { leadOf } from './rules/leads'
import { narrowedTo } from './rules/narrowed'
import { periodText } from './rules/period-text'
import { SoldHouse } from './seats/sold-house'
import { Stamp } from './stamp'
import { ReportTable } from './table/report-table'
import { useAsked } from './use-asked'
import { useHouseMoment, useTelling } from './use-house'
import { rowsOf, useReports } from './use-reports'

/** In pixels: a chart's height, and the height per bar when there are few bars. */
const chartHeight = 208
const barHeight = 32

function heightOf(chart: ChartData): number {
  return chart.as === 'bars' ? Math.min(chartHeight, chart.points.length * barHeight) : chartHeight
}

/** The page of any report: its question, a chart and the table. pages.ts has the specifics of each report. */
export function ReportPage(props: { name: ReportName; page: PageOfReport; opening?: Period }) {
  const { name, page, opening } = props
  const [asked, ask] = useAsked(opening)
  const { day: today } = useHouseMoment()
  const choices = useChoices(today, asked.currency)
  const { event, other } = comparedIn(choices.events, page, asked)

  const filter = filterOf(asked, usualPeriod(page), today)
  const { pages, state, again, isOld, isWaiting } = useReports([
    { names: page.showsHouse ? [name, 'seats-packed'] : [name], filter },
    ...(other ? [{ names: [name], filter: { ...filter, eventId: other.eventId } }] : []),
  ])
  const [answer, earlier] = pages ?? []
  const rows = rowsOf(answer, name)
  const before = earlier && rowsOf(earlier, name)
  const told = useTelling(answer?.currency)
  const { until } = filter
  const period = asked.period ?? usualPeriod(page)
  const isOfNow = page.period === 'none'
  const hrefOf = useMemo(
    () => leadOf(name, page, isOfNow ? asked : { ...asked, period }),
    [name, page, isOfNow, asked, period],
  )
  const chart = useMemo(
    () => page.chart && chartOf({ name, plan: page.chart, rows, before, until, told, hrefOf }),
    [name, page, rows, before, until, told, hrefOf],
  )

  const when = isOfNow ? reportsText.filter.asItStands : periodText(period, today)
  // Spells the filter out, since a printout or a file does not show the filter bar.
  const ticket = page.choosesTicket && asked.ticket
  const subject = [
    event && `${event.name}, ${event.when}`,
    asked.eventType,
    ticket,
    ...narrowedTo(asked),
    when,
  ]
    .filter(Boolean)
    .join(' · ')
  const { question, about } = booksText.reports[name]
  const legend = event &&
    other && { now: `${event.name}, ${event.when}`, before: `${other.name}, ${other.when}` }
  return (
    <div className="flex h-full min-h-0 min-w-0 flex-col gap-3 p-4 print:block print:h-auto print:p-0">
      <ReportHead title={question} about={about} when={subject}>
        <Stamp page={answer} isWaiting={isWaiting} onAgain={again} />
        {answer && !isOld && rows.length > 0 && (
          <ExportMenu
            page={answer}
            days={isOfNow ? undefined : filter}
            {...{ name, when: subject, event: event && `${event.name} ${event.when}`, chart, legend, told }}
          />
        )}
      </ReportHead>
      <FilterBar
        {...{ asked, today, choices, currency: answer?.currency }}
        onAsk={ask}
        usual={isOfNow ? 'none' : usualPeriod(page)}
      >
        {page.choosesTicket && <TicketField asked={asked} onAsk={ask} />}
        {page.comparesEvents && (
          <EventField
            label={reportsText.filter.against}
            none={reportsText.filter.against}
            events={choices.events}
            eventId={other?.eventId}
            onEvent={against => ask({ ...asked, against: against ?? '' })}
          />
        )}
      </FilterBar>
      <FailureCallout state={state} />
      {page.isCut && rows.at(-1)?.[0] === null && (
        <Callout tone="warn" title={reportsText.onlyLatest(rows.length - 1)} />
      )}
      <Answer isOld={isOld}>
        {answer && rows.length === 0 && <NothingToShow {...{ asked, isOfNow, period }} none={page.none} />}
        {chart && rows.length > 1 && (
          <Card className="shrink-0 p-4 print:mb-4 print:break-inside-avoid print:shadow-none">
            {legend && <Legend {...legend} />}
            <Chart data={chart} height={heightOf(chart)} />
            {cutOf(chart) && <p className="text-right text-ink-faint text-meta">{cutOf(chart)}</p>}
          </Card>
        )}
        {page.showsHouse && asked.eventId && rows.length > 0 && (
          <SoldHouse eventId={asked.eventId} packed={rowsOf(answer, 'seats-packed')} {...{ rows, told }} />
        )}
        {rows.length > 0 && (
          <Card className="min-h-0 overflow-hidden print:overflow-visible print:border-0 print:shadow-none">
            <ReportTable {...{ name, rows, told, hrefOf }} />
          </Card>
        )}
      </Answer>
    </div>
  )
}
