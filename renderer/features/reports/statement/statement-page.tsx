import { useState } from 'react'
import { changedSettlements, lineOf, type SettlementDraft } from '#shared/drawers/settlement'
import { useDrawers } from '../../../stores/drawers'
import { useIsLocked } from '../../../stores/missing'
import { terminal } from '../../../transport'
import { dayAndYear } from '../../../ui/dates'
import { FailureCallout } from '../../../ui/failure-callout'
import { LockedCallout } from '../../../ui/locked-callout'
import { statementText as text } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'
import { CurrencyField } from '../filter/currency-field'
import { useOpenPage } from '../open-page'
import { PrintButton } from '../print-button'
import { frameLook } from '../report-frame'
import { ReportHead } from '../report-head'
import { Stamp } from '../stamp'
import { useAsked } from '../use-asked'
import { rowsOf, useReports } from '../use-reports'
import { useVenueMoment } from '../use-venue'
import { ClosedList, ClosedSheet } from './closed'
import { Settling } from './settling'

/** The promoter's statement for a production or some of its dates, and the list of closed settlements. */
export function StatementPage() {
  const heading = useOpenPage().text
  const [{ currency }] = useAsked()
  const { day: today } = useVenueMoment()
  const filter = { from: today, until: today, currency }
  const {
    pages: [page] = [],
    state,
    again,
    isOld,
    isWaiting,
  } = useReports([{ names: ['statement-dates'], filter }])
  // The next settlement number can change when a user enters the numbers from printed documents.
  const asksPaper = useDrawers(venue => venue?.asksPaperOf !== undefined)
  const stored = useRead(() => terminal.reports.settlements({}), `${page?.revision} ${asksPaper}`)
  const closed = stored.answer
  const isLocked = useIsLocked('settlement')
  const [opened, setOpened] = useState<SettlementDraft>()
  const sheet = closed?.settlements.find(
    settlement => settlement.number === opened?.number && settlement.supplement === opened.supplement,
  )
  const lines = rowsOf(page, 'statement-dates').map(lineOf)
  const changed = changedSettlements(closed?.settlements ?? [], lines, page?.currency ?? '')
  const onClosed = (draft: SettlementDraft) => {
    setOpened(draft)
    again()
    void stored.run()
  }
  return (
    <div className={frameLook}>
      {closed && sheet ? (
        <ClosedSheet
          of={sheet}
          closed={closed}
          hasChanged={changed.has(sheet.number)}
          onBack={() => setOpened(undefined)}
        />
      ) : (
        <>
          <ReportHead {...heading} when={text.draft(dayAndYear(today, 'UTC'))}>
            {page && <CurrencyField currency={page.currency} currencies={page.currencies} />}
            <Stamp page={page} isWaiting={isWaiting} onAgain={again} />
            <PrintButton />
          </ReportHead>
          {isLocked && <LockedCallout kind="settlement" />}
          <FailureCallout state={state.status === 'failed' ? state : stored.state} />
          {page && page.currencies.length > 1 && (
            <p className="text-ink-soft">{text.onlyIn(page.currency)}</p>
          )}
        </>
      )}
      {closed && page && (
        <Settling
          key={page.currency}
          isHidden={isOld || sheet !== undefined}
          currency={page.currency}
          {...{ closed, lines, changed, onClosed }}
        >
          <ClosedList closed={closed.settlements} changed={changed} onOpen={setOpened} />
        </Settling>
      )}
    </div>
  )
}
