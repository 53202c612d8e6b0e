import { useState } from 'react'
import { changedSettlements, lineOf, type Settlement, type SettlementDraft } from '#shared/drawers/settlement'
import { useDrawers } from '../../../stores/drawers'
import { useIsLocked } from '../../../stores/missing'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { dayAndYear } from '../../../ui/dates'
import { FailureCallout } from '../../../ui/failure-callout'
import { LockedCallout } from '../../../ui/locked-callout'
import { statementText as text } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'
import { usePageKeys } from '../../../ui/use-page-keys'
import { CurrencyField } from '../filter/currency-field'
import { useOpenPage } from '../open-page'
import { PrintButton, Signatures } from '../printout'
import { frameLook } from '../report-frame'
import { ReportHead, Stamp } from '../report-head'
import { moneyText } from '../rules/value-text'
import { useAsked } from '../use-asked'
import { rowsOf, useReports } from '../use-reports'
import { useTelling, useVenueMoment } from '../use-venue'
import { type Closed, Settling } from './settling'
import { Sheet } from './sheet'
import { useDates } from './use-dates'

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

const titleOf = ({ number, supplement }: SettlementDraft) =>
  supplement > 0 ? text.supplement(number, supplement) : text.settlement(number)

interface ListProps {
  closed: readonly Settlement[]
  changed: ReadonlySet<number>
  onOpen(settlement: Settlement): void
}

/** All closed settlements, highest number first. */
function ClosedList({ closed, changed, onOpen }: ListProps) {
  const { runWords } = useDates()
  const { timeZone } = useTelling()
  if (closed.length === 0) return null
  return (
    <Card title={text.closed} className="shrink-0 print:hidden">
      <ul className="max-h-72 overflow-y-auto py-1">
        {closed.toReversed().map(settlement => (
          <li key={settlement.hash}>
            <button
              type="button"
              onClick={() => onOpen(settlement)}
              className="flex min-h-8 w-full items-center gap-4 px-4 text-left hover:bg-hover/60 focus-visible:-outline-offset-2"
            >
              <span className="shrink-0 text-accent">{titleOf(settlement)}</span>
              <span className="grow truncate text-ink-soft">{runWords(settlement.lines)}</span>
              {settlement.supplement === 0 && changed.has(settlement.number) && (
                <span className="shrink-0 text-warn">{text.changed}</span>
              )}
              <span className="shrink-0 text-ink-soft">{dayAndYear(settlement.at, timeZone)}</span>
              <span className="figures min-w-24 shrink-0 text-right">
                {moneyText(settlement.dueMinor, settlement.currency)}
              </span>
            </button>
          </li>
        ))}
      </ul>
    </Card>
  )
}

/** A closed settlement or supplement as it is stored, ready to be printed and signed. */
function ClosedSheet(props: { of: Settlement; closed: Closed; hasChanged: boolean; onBack(): void }) {
  const { of, closed, hasChanged, onBack } = props
  const { timeZone } = useTelling()
  const { house: venue, sales, letterhead = closed.letterhead } = of
  const by = useDrawers()?.people[of.by] ?? of.by
  const before = closed.settlements.filter(
    settlement => settlement.number === of.number && settlement.supplement < of.supplement,
  )
  usePageKeys({ Escape: onBack })
  return (
    <>
      <ReportHead
        title={titleOf(of)}
        about={text.closedBy(by, dayAndYear(of.at, timeZone))}
        when={text.title}
      >
        <Button keys="Esc" className="print:hidden" onClick={onBack}>
          {text.back}
        </Button>
        <PrintButton />
      </ReportHead>
      {hasChanged && <p className="text-warn print:hidden">{text.needsSupplement}</p>}
      <Sheet {...{ of, before, venue, letterhead, sales }}>
        {of.movement !== undefined && <p className="text-ink-soft">{text.paidInCash(of.movement)}</p>}
        {of.paidBy === 'transfer' && of.dueMinor !== 0 && (
          <p className="text-ink-soft">{of.dueMinor > 0 ? text.paidByTransfer : text.receivedByTransfer}</p>
        )}
        <Signatures of={text.signatures} />
      </Sheet>
    </>
  )
}
