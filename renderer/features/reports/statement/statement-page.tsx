import { useState } from 'react'
import { type Draft, lineOf } from '#shared/drawers/settlement'
import { useDrawers } from '../../../stores/drawers'
import { useIsLocked } from '../../../stores/missing'
import { useTerminal } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { dayAndYear } from '../../../ui/dates'
import { FailureCallout } from '../../../ui/failure-callout'
import { LockedCallout } from '../../../ui/locked-callout'
import { booksText, reportsText } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'
import { Answer } from '../answer'
import { FilterBar } from '../filter/filter-bar'
import { useChoices } from '../filter/use-choices'
import { ReportHead } from '../report-head'
import { filterOf } from '../rules/asked'
import { Stamp } from '../stamp'
import { useAsked } from '../use-asked'
import { useHouseMoment, useTelling } from '../use-house'
import { rowsOf, useReports } from '../use-reports'
import { ClosedList, ClosedSheet } from './closed'
import { EventChoice } from './event-choice'
import { presentersOf } from './figures'
import { Payout } from './payout'

const text = reportsText.statement
const pageLook =
  'flex h-full min-h-0 min-w-0 flex-col gap-3 overflow-y-auto p-4 print:block print:h-auto print:overflow-visible print:p-0'

/** What an organiser gets for one event or several, and the settlements that were closed. */
export function StatementPage() {
  const [asked, ask] = useAsked()
  const { day: today } = useHouseMoment()
  const choices = useChoices(today, asked.currency)
  const filter = filterOf(asked, 'today', today)
  // A supplement covers all events of its settlement, also those that the filter hides.
  const unfiltered = { from: today, until: today, currency: filter.currency }
  const {
    pages: [answer, whole] = [],
    state,
    again,
    isOld,
    isWaiting,
  } = useReports([filter, unfiltered].map(own => ({ names: ['statement'], filter: own })))
  // The numbers on paper may move the next settlement's.
  const asksPaper = useDrawers(house => house?.asksPaperOf !== undefined)
  const stored = useRead(() => terminal.reports.settlements({}), `${answer?.revision} ${asksPaper}`)
  const closed = stored.answer?.settlements
  const told = useTelling(answer?.currency)
  const house = useTerminal(({ welcome }) => welcome?.venueName)
  const isLocked = useIsLocked('settlement')
  const [ticked, setTicked] = useState<readonly string[]>([])
  const [opened, setOpened] = useState<Draft>()
  const chosen = asked.eventId ? [asked.eventId] : ticked
  const all = rowsOf(answer, 'statement')
  const lines = all.map(lineOf).filter(({ eventId }) => chosen.includes(eventId))
  const choice = {
    eventIds: lines.map(({ eventId }) => eventId),
    currency: told.currency,
    now: rowsOf(whole, 'statement').map(lineOf),
    last: stored.answer?.last,
  }
  const ofNumber = closed?.filter(({ number }) => number === opened?.number) ?? []
  const sheet = ofNumber.find(({ supplement }) => supplement === opened?.supplement)
  const onClosed = (draft: Draft) => {
    setOpened(draft)
    void stored.run()
  }
  if (sheet)
    return (
      <div className={pageLook}>
        <ClosedSheet of={sheet} first={ofNumber[0] ?? sheet} onBack={() => setOpened(undefined)} />
      </div>
    )
  return (
    <div className={pageLook}>
      <ReportHead
        title={text.title}
        about={booksText.reports.statement.about}
        when={`${text.between(house ?? '', presentersOf(lines))}, ${dayAndYear(today, 'UTC')}`}
      >
        <Stamp page={answer} isWaiting={isWaiting} onAgain={again} />
        <Button
          className="print:hidden"
          disabled={isOld || lines.length === 0}
          onClick={() => window.print()}
        >
          {text.print}
        </Button>
      </ReportHead>
      {isLocked && <LockedCallout kind="settlement" />}
      <FilterBar {...{ asked, today, choices, currency: answer?.currency }} onAsk={ask} usual="none" />
      <FailureCallout state={state.status === 'failed' ? state : stored.state} />
      <Answer isOld={isOld}>
        {!asked.eventId && <EventChoice rows={all} {...{ chosen, told }} onChosen={setTicked} />}
        {closed && lines.length > 0 && <Payout {...{ closed, choice, told, onClosed }} />}
      </Answer>
      {closed && <ClosedList closed={closed} onOpen={setOpened} />}
    </div>
  )
}
