import { Redirect } from 'wouter'
import type { ReportName } from '#shared/reports/reports'
import { Card } from '../../ui/card'
import { FailureCallout } from '../../ui/failure-callout'
import { booksText, reportsText } from '../../ui/text/later'
import { FilterBar } from './filter/filter-bar'
import { useChoices } from './filter/use-choices'
import { NothingToShow } from './nothing-to-show'
import { pathOf } from './pages'
import { ReportHead } from './report-head'
import { addressOf, filterOf } from './rules/asked'
import { chosenIn } from './rules/choices'
import { leadOf } from './rules/leads'
import { ReportTable } from './table/report-table'
import { useAsked } from './use-asked'
import { rowsOf, useReports } from './use-reports'
import { useTelling, useVenueMoment } from './use-venue'

const steps = {
  production: {
    list: 'by-production',
    by: { productionId: 'productionId' },
    title: reportsText.empty.chooseProduction,
  },
  date: { list: 'by-event', by: { eventId: 'eventId' }, title: reportsText.empty.chooseEvent },
} as const

/** Prompts for a production and then a date, before showing a report on a single performance. */
export function ChooseEvent({ name }: { name: ReportName }) {
  const [asked, ask] = useAsked()
  const { day: today } = useVenueMoment()
  const choices = useChoices()
  const { list, by, title } = asked.productionId ? steps.date : steps.production
  const filter = filterOf({ ...asked, period: 'everything' }, 'everything', today)
  const { pages, state, isOld } = useReports([{ names: [list], filter }])
  const answer = isOld ? undefined : pages?.[0]
  const rows = rowsOf(answer, list)
  const told = useTelling(answer?.currency)
  const [first, second] = chosenIn(choices, asked).production?.dates ?? []
  if (first && !second)
    return <Redirect to={addressOf(pathOf(name), { ...asked, eventId: first.eventId })} replace />
  return (
    <div className="flex h-full min-h-0 min-w-0 flex-col gap-3 p-4">
      <ReportHead title={booksText.reports[name].question} about={booksText.reports[name].about} when="" />
      <FilterBar {...{ asked, today, choices, currency: answer?.currency }} onAsk={ask} usual="none" />
      <FailureCallout state={state} />
      {answer && rows.length === 0 && <NothingToShow asked={asked} period="everything" isOfNow />}
      {rows.length > 0 && (
        <Card title={title} className="min-h-0 overflow-hidden">
          <ReportTable
            name={list}
            {...{ rows, told }}
            hrefOf={leadOf(list, { leadsTo: { report: name, by } }, asked)}
          />
        </Card>
      )}
    </div>
  )
}
