import { useState } from 'react'
import { useTerminal } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { dayAndYear } from '../../../ui/dates'
import { FailureCallout } from '../../../ui/failure-callout'
import { booksText } from '../../../ui/text'
import { reportsText } from '../../../ui/text/later'
import { FilterBar } from '../filter/filter-bar'
import { useChoices } from '../filter/use-choices'
import { ReportHead } from '../report-head'
import { filterOf } from '../rules/asked'
import { Stamp } from '../stamp'
import { ReportTable } from '../table/report-table'
import { useAsked } from '../use-asked'
import { useHouseMoment, useTelling } from '../use-house'
import { rowsOf, useReports } from '../use-reports'
import { EventChoice, valueIn } from './event-choice'
import { Payout } from './payout'

const text = reportsText.statement

/** What a promoter gets for one event or several, ready to be printed and sent. */
export function StatementPage() {
  const [asked, ask] = useAsked()
  const { day: today } = useHouseMoment()
  const choices = useChoices(today, asked.currency)
  const {
    pages: [answer] = [],
    state,
    again,
  } = useReports([{ names: ['statement'], filter: filterOf(asked, 'today', today) }])
  const told = useTelling(answer?.currency)
  const house = useTerminal(({ welcome }) => welcome?.venueName)
  const [ticked, setTicked] = useState<readonly string[]>([])
  const chosen = asked.eventId ? [asked.eventId] : ticked
  const all = rowsOf(answer, 'statement')
  const rows = all.filter(row => chosen.includes(String(valueIn(row, 'eventId'))))
  const presenters = [...new Set(rows.flatMap(row => valueIn(row, 'presenter') ?? []))].join(', ')
  const netMinor = rows.reduce((sum, row) => sum + Number(valueIn(row, 'net')), 0)
  return (
    <div className="flex h-full min-h-0 min-w-0 flex-col gap-3 overflow-y-auto p-4 print:block print:h-auto print:overflow-visible print:p-0">
      <ReportHead
        title={text.title}
        about={booksText.reports.statement.about}
        when={`${text.between(house ?? '', presenters)}, ${dayAndYear(today, 'UTC')}`}
      >
        <Stamp page={answer} onAgain={again} />
        <Button className="print:hidden" disabled={rows.length === 0} onClick={() => window.print()}>
          {text.print}
        </Button>
      </ReportHead>
      <FilterBar {...{ asked, today, choices, currency: answer?.currency }} onAsk={ask} usual="none" />
      <FailureCallout state={state} />
      {!asked.eventId && <EventChoice rows={all} {...{ chosen, told }} onChosen={setTicked} />}
      {rows.length > 0 && (
        <>
          <Card className="shrink-0 overflow-hidden print:mb-4 print:overflow-visible print:border-0 print:shadow-none">
            <ReportTable name="statement" {...{ rows, told }} hrefOf={undefined} />
          </Card>
          <Payout netMinor={netMinor} currency={told.currency} />
        </>
      )}
    </div>
  )
}
