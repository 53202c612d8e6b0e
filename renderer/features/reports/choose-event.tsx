import type { ReportName } from '#shared/reports/reports'
import { Card } from '../../ui/card'
import { FailureCallout } from '../../ui/failure-callout'
import { booksText, reportsText } from '../../ui/text/later'
import { NothingToShow } from './nothing-to-show'
import { ReportHead } from './report-head'
import { filterOf } from './rules/asked'
import { leadOf } from './rules/leads'
import { ReportTable } from './table/report-table'
import { useAsked } from './use-asked'
import { useHouseMoment, useTelling } from './use-house'
import { rowsOf, useReports } from './use-reports'

/** Asks for the event, before a report that is about one event. */
export function ChooseEvent({ name }: { name: ReportName }) {
  // This list has no filters to show, so it must not inherit one.
  const [{ eventType: _type, ...asked }] = useAsked()
  const { day } = useHouseMoment()
  const filter = filterOf({ ...asked, period: 'everything' }, 'everything', day)
  const { pages, state } = useReports([{ names: ['by-event'], filter }])
  const answer = pages?.[0]
  const rows = rowsOf(answer, 'by-event')
  const told = useTelling(answer?.currency)
  const leadsTo = { report: name, by: { eventId: 'eventId' } } as const
  return (
    <div className="flex h-full min-h-0 min-w-0 flex-col gap-3 p-4">
      <ReportHead title={booksText.reports[name].question} about={booksText.reports[name].about} when="" />
      <FailureCallout state={state} />
      {answer && rows.length === 0 && <NothingToShow asked={asked} period="everything" isOfNow />}
      {rows.length > 0 && (
        <Card title={reportsText.empty.chooseEvent} className="min-h-0 overflow-hidden">
          <ReportTable name="by-event" {...{ rows, told }} hrefOf={leadOf('by-event', { leadsTo }, asked)} />
        </Card>
      )}
    </div>
  )
}
