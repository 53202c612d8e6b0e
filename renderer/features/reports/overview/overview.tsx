import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { booksText, overviewText } from '../../../ui/text/later'
import { Answer } from '../answer'
import { ExportMenu } from '../export/export-menu'
import { FilterBar } from '../filter/filter-bar'
import { useChoices } from '../filter/use-choices'
import { HouseSoldNote } from '../house-sold-note'
import { NothingToShow } from '../nothing-to-show'
import { ReportHead } from '../report-head'
import { chosenIn } from '../rules/choices'
import { narrowedTo } from '../rules/narrowed'
import { daysText, periodText } from '../rules/period-text'
import { Stamp } from '../stamp'
import { ReportTable } from '../table/report-table'
import { useAsked } from '../use-asked'
import { rowsOf } from '../use-reports'
import { useVenueMoment } from '../use-venue'
import { Figures } from './figures'
import { OverviewCharts } from './overview-charts'
import { ReceivedCard } from './received-card'
import { SalesCard } from './sales-card'
import { useOverview, usual } from './use-overview'

const { question, about } = booksText.reports.overview

/** The venue at a glance: sales against the previous period and the target, money in and out, and productions. */
export function Overview() {
  const [asked, ask] = useAsked(usual)
  const { period = usual } = asked
  const { day: today } = useVenueMoment()
  const choices = useChoices()
  const figures = useOverview(asked)
  const { reading, now, earlier, before, table, told, legend } = figures
  const rows = rowsOf(now, table.name)
  const { label } = chosenIn(choices, asked)
  const when = [label, asked.eventType, ...narrowedTo(asked), periodText(period, today)]
    .filter(Boolean)
    .join(' · ')
  return (
    <div className="flex h-full min-h-0 min-w-0 flex-col gap-2.5 overflow-y-auto p-4 print:block print:h-auto print:overflow-visible print:p-0">
      <ReportHead title={question} about={about} when={when}>
        <Stamp page={now} isWaiting={reading.isWaiting} onAgain={reading.again} />
        {now && !reading.isOld && rows.length > 0 && (
          <ExportMenu
            page={now}
            name={table.name}
            pageName="overview"
            days={figures.filter}
            chart={figures.running?.chart}
            event={label}
            {...{ when, legend, told }}
          />
        )}
      </ReportHead>
      <FilterBar {...{ asked, usual, today, choices, currency: now?.currency }} onAsk={ask}>
        {before && (
          <p className="ml-auto text-ink-faint text-meta">
            {overviewText.figures.against(daysText(before.days))}
          </p>
        )}
      </FilterBar>
      <FailureCallout state={reading.state} />
      {now && (
        <Answer isOld={reading.isOld}>
          <Figures {...{ now, earlier, told }} upTo={before?.upTo} lastDays={figures.lastDays} />
          <div className="flex shrink-0 narrow:flex-col gap-2.5">
            <SalesCard {...figures} />
            {figures.isWholeVenue && <ReceivedCard now={now} asked={asked} />}
          </div>
          {rows.length === 0 ? (
            <NothingToShow asked={asked} period={period} isOfNow={false} />
          ) : (
            <Card className="max-h-98 shrink-0 overflow-hidden print:max-h-none print:overflow-visible print:border-0 print:shadow-none">
              <ReportTable name={table.name} {...{ rows, told }} hrefOf={table.rowLink} />
            </Card>
          )}
          {rows.length > 0 && <HouseSoldNote name={table.name} />}
          <OverviewCharts {...figures} asked={asked} />
        </Answer>
      )}
    </div>
  )
}
