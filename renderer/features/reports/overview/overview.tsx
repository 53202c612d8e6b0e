import type { ReportQuestion } from '#shared/reports/contract'
import type { ReportName } from '#shared/reports/reports'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { booksText, reportsText } from '../../../ui/text/later'
import { Answer } from '../answer'
import { ExportMenu } from '../export/export-menu'
import { FilterBar } from '../filter/filter-bar'
import { useChoices } from '../filter/use-choices'
import { NothingToShow } from '../nothing-to-show'
import { pathOf, reportPages } from '../pages'
import { ReportHead } from '../report-head'
import { addressOf, filterOf } from '../rules/asked'
import { comparisonOf } from '../rules/compare'
import { daysOf } from '../rules/days'
import { leadOf } from '../rules/leads'
import { narrowedTo } from '../rules/narrowed'
import { daysText, nameOfComparison, nameOfPeriod, periodText } from '../rules/period-text'
import { Stamp } from '../stamp'
import { ReportTable } from '../table/report-table'
import { useAsked } from '../use-asked'
import { useHouseMoment, useTelling } from '../use-house'
import { rowsOf, useReports } from '../use-reports'
import { BesideTickets, Figures } from './figures'
import { OverviewCharts } from './overview-charts'

const usual = '28-days'
const comparedReports: ReportName[] = ['overview', 'by-event-type', 'by-hour']

/** The house at a glance. By default it compares today with the same weekday last week. */
export function Overview() {
  const [asked, ask] = useAsked()
  const moment = useHouseMoment()
  const period = asked.period ?? usual
  const choices = useChoices(moment.day, asked.currency)
  const filter = filterOf(asked, usual, moment.day)
  const before = comparisonOf(period, filter, moment)
  const against = before && reportsText.figures.against(daysText(before.days))
  const questions: ReportQuestion[] = [
    { names: ['overview', 'by-event-type', 'by-event', 'by-hour'], filter },
    { names: ['by-day', 'by-hour'], filter: { ...filter, ...daysOf('28-days', moment.day) } },
    ...(before ? [{ names: comparedReports, filter: { ...filter, ...before.days } }] : []),
  ]
  const { pages, state, again, isOld, isWaiting } = useReports(questions)
  const [now, lately, earlier] = pages ?? []
  const told = useTelling(now?.currency)
  const rows = rowsOf(now, 'by-event')
  const when = periodText(period, moment.day)
  const event = choices.events.find(({ eventId }) => eventId === asked.eventId)
  const named = event && `${event.name} ${event.when}`
  return (
    <div className="flex h-full min-h-0 min-w-0 flex-col gap-2.5 overflow-y-auto p-4 print:block print:h-auto print:overflow-visible print:p-0">
      <ReportHead
        title={booksText.reports.overview.question}
        about={booksText.reports.overview.about}
        when={[named, when].filter(Boolean).join(' · ')}
      >
        <Stamp page={now} isWaiting={isWaiting} onAgain={again} />
        {now && !isOld && rows.length > 0 && (
          <ExportMenu
            page={now}
            name="by-event"
            pageName="overview"
            days={filter}
            chart={undefined}
            when={[named, asked.eventType, ...narrowedTo(asked), when].filter(Boolean).join(' · ')}
            event={named}
            told={told}
          />
        )}
      </ReportHead>
      <div className="flex flex-wrap items-center justify-between gap-x-3 gap-y-1">
        <FilterBar {...{ asked, usual, choices, currency: now?.currency }} onAsk={ask} today={moment.day} />
        <p className="truncate text-ink-faint text-meta" title={against}>
          {against}
        </p>
      </div>
      <FailureCallout state={state} />
      <Answer isOld={isOld}>
        {now && lately && (
          <>
            <Figures {...{ now, earlier, told }} upTo={before?.upTo} />
            <BesideTickets {...{ now, told }} href={addressOf(pathOf('by-goods'), { ...asked, period })} />
            <OverviewCharts
              {...{ now, earlier, lately, told }}
              names={before && { now: nameOfPeriod(period), before: nameOfComparison(before) }}
              today={moment.day}
            />
          </>
        )}
        {now && rows.length === 0 && <NothingToShow asked={asked} period={period} isOfNow={false} />}
        {rows.length > 0 && (
          <Card className="min-h-56 shrink grow overflow-hidden print:overflow-visible print:border-0 print:shadow-none">
            <ReportTable
              name="by-event"
              {...{ rows, told }}
              hrefOf={leadOf('by-event', reportPages['by-event'], { ...asked, period })}
            />
          </Card>
        )}
      </Answer>
    </div>
  )
}
