import { useMemo } from 'react'
import { Callout } from '../../ui/banner'
import { Card } from '../../ui/card'
import { classes } from '../../ui/classes'
import { FailureCallout } from '../../ui/failure-callout'
import { booksText, reportsText } from '../../ui/text/later'
import { Answer } from './answer'
import { Chart } from './charts/chart'
import { type ChartData, chartOf, cutOf } from './charts/chart-data'
import { Legend } from './charts/legend'
import { ExportMenu } from './export/export-menu'
import { EventField } from './filter/event-field'
import { FilterBar } from './filter/filter-bar'
import { RowsField } from './filter/rows-field'
import { TicketField } from './filter/ticket-field'
import { useChoices } from './filter/use-choices'
import { GiftsNote } from './gifts-note'
import { HouseSoldNote } from './house-sold-note'
import { NothingToShow } from './nothing-to-show'
import { type PlainReport, reportPages, usualPeriod } from './pages'
import { ReportHead } from './report-head'
import { filterOf, ofWholeVenue } from './rules/asked'
import { chosenIn, marksIn } from './rules/choices'
import type { ReportPeriod } from './rules/days'
import { comparedIn } from './rules/last-like'
import { narrowedTo } from './rules/narrowed'
import { periodText } from './rules/period-text'
import { shownIn } from './rules/shown'
import { SoldSeats } from './seats/sold-seats'
import { Stamp } from './stamp'
import { ReportTable } from './table/report-table'
import { useAsked } from './use-asked'
import { rowsOf, useReports } from './use-reports'
import { useTelling, useVenueMoment } from './use-venue'

/** In pixels: a chart's height, and the height per bar when there are few bars. */
const chartHeight = 190
const barHeight = 32

function heightOf(chart: ChartData): number {
  return chart.as === 'bars' ? Math.min(chartHeight, chart.points.length * barHeight) : chartHeight
}

/** The generic report page: its question, a chart and the table. pages.ts has the specifics of each report. */
export function ReportPage({ view, opening }: { view: PlainReport; opening?: ReportPeriod }) {
  const page = reportPages[view]
  const [given, ask] = useAsked(opening)
  const asked = useMemo(() => (page.isOfVenue ? ofWholeVenue(given) : given), [page, given])
  const { day: today } = useVenueMoment()
  const choices = useChoices()
  const { event, other } = comparedIn(choices.events, page, asked)
  const { label } = chosenIn(choices, asked)
  const period = asked.period ?? usualPeriod(page)
  const isOfNow = page.period === 'none'
  const { name, plan, rowLink, chartLink, ...shown } = useMemo(
    () => shownIn(view, isOfNow ? asked : { ...asked, period }),
    [view, isOfNow, asked, period],
  )

  const filter = filterOf(asked, usualPeriod(page), today)
  const { pages, state, again, isOld, isWaiting } = useReports([
    { names: page.showsVenue ? [name, 'seats-packed'] : [name], filter },
    ...(other ? [{ names: [name], filter: { ...filter, eventId: other.eventId } }] : []),
  ])
  const [answer, earlier] = pages ?? []
  const rows = rowsOf(answer, name)
  const before = earlier && rowsOf(earlier, name)
  const told = useTelling(answer?.currency)
  const { until } = filter
  const chart = useMemo(
    () =>
      plan &&
      chartOf({ name, plan, rows, before, until, told, hrefOf: chartLink, markOf: marksIn(name, choices) }),
    [name, plan, rows, before, until, told, chartLink, choices],
  )

  const when = isOfNow ? reportsText.filter.asItStands : periodText(period, today)
  // Describe the filter in words, because printouts and files do not include the filter bar.
  const ticket = page.choosesTicket && asked.ticket
  const subject = [label, asked.eventType, ticket, ...narrowedTo(asked), when].filter(Boolean).join(' · ')
  const { question, about } = booksText.reports[name]
  const legend = event &&
    other && { now: `${event.name}, ${event.when}`, before: `${other.name}, ${other.when}` }
  return (
    <div className="flex h-full min-h-0 min-w-0 flex-col gap-3 overflow-y-auto p-4 print:block print:h-auto print:overflow-visible print:p-0">
      <ReportHead
        title={question}
        about={name === 'orders' && asked.method ? reportsText.ofMethod : about}
        when={subject}
      >
        <Stamp page={answer} isWaiting={isWaiting} onAgain={again} />
        {answer && !isOld && rows.length > 0 && (
          <ExportMenu
            page={answer}
            days={isOfNow ? undefined : filter}
            {...{ name, when: subject, event: label, chart, legend, told }}
          />
        )}
      </ReportHead>
      <FilterBar
        {...{ asked, today, choices, currency: answer?.currency }}
        onAsk={ask}
        isOfVenue={page.isOfVenue}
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
        {page.byProduction && <RowsField rows={shown.rows} />}
      </FilterBar>
      <FailureCallout state={state} />
      {page.isCut && rows.at(-1)?.[0] === null && (
        <Callout tone="warn" title={reportsText.onlyLatest(rows.length - 1)} />
      )}
      <Answer isOld={isOld}>
        {answer && !isOld && rows.length === 0 && (
          <NothingToShow {...{ asked, isOfNow, period }} none={page.none} />
        )}
        {chart && rows.length > 1 && (
          <Card className="shrink-0 px-4 py-3 print:mb-4 print:break-inside-avoid print:shadow-none">
            <header className="mb-2 flex items-baseline gap-3">
              <h2 className="shrink-0 text-panel">{chart.figure}</h2>
              {legend && <Legend {...legend} />}
              <p className="grow text-ink-faint text-meta">{cutOf(chart)}</p>
              {!page.hasNoOrders && (
                <p className="truncate text-ink-faint text-meta print:hidden">{reportsText.chart.toOrders}</p>
              )}
            </header>
            <Chart data={chart} height={heightOf(chart)} />
          </Card>
        )}
        {page.showsVenue && asked.eventId && rows.length > 0 && (
          <SoldSeats eventId={asked.eventId} packed={rowsOf(answer, 'seats-packed')} {...{ rows, told }} />
        )}
        {rows.length > 0 && (
          <Card
            className={classes(
              'overflow-hidden print:overflow-visible print:border-0 print:shadow-none',
              rows.length > 3 ? 'min-h-44' : 'shrink-0',
              rows.length > 9 && 'narrow:min-h-88',
            )}
          >
            <ReportTable {...{ name, rows, told }} hrefOf={rowLink} />
          </Card>
        )}
        {rows.length > 0 && <HouseSoldNote name={name} />}
        {view === 'by-goods' && answer && <GiftsNote days={filter} currency={answer.currency} />}
      </Answer>
    </div>
  )
}
