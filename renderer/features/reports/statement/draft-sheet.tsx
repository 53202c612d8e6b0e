import { useState } from 'react'
import type { LastDrawerNumbers } from '#shared/drawers/last-numbers'
import { draftOf, hasNews, type Settlement, type SettlementDraft } from '#shared/drawers/settlement'
import { statementIn, statementQuestion } from '#shared/drawers/statement'
import { useTerminal } from '../../../stores/terminal'
import { FailureCallout } from '../../../ui/failure-callout'
import { statementText as text } from '../../../ui/text/later'
import { PaperNumbersFirst } from '../../drawers/paper-numbers-form'
import { Answer } from '../answer'
import { useReports } from '../use-reports'
import { CloseForm } from './close-form'
import { Sheet } from './sheet'
import { readTerms, type TypedTerms } from './typed-terms'

/** The venue's closed settlements. */
export interface Closed {
  settlements: readonly Settlement[]
  last?: LastDrawerNumbers | undefined
  letterhead: readonly string[]
}

interface DraftProps {
  closed: Closed
  eventIds: readonly string[]
  before: readonly Settlement[]
  currency: string
  typed: TypedTerms
  onClosed(draft: SettlementDraft): void
}

/** Previews the settlement for these events using the terms entered, and shows the form for closing it. */
export function DraftSheet({ closed, eventIds, before, currency, typed, onClosed }: DraftProps) {
  const { pages: [page] = [], state, isOld } = useReports([statementQuestion(eventIds, currency)])
  const venue = useTerminal(({ welcome }) => welcome?.venueName) ?? ''
  // Kept here because the form unmounts while a term is only partly typed.
  const [way, onWay] = useState<Settlement['paidBy']>()
  if (!page) return <FailureCallout state={state} />
  const { settlements, last, letterhead } = closed
  const { sales, ...figures } = statementIn(page)
  const terms = readTerms(typed, currency, before[0])
  const lacksTerms = typeof terms === 'string'
  const choice = { eventIds, currency, ...figures, last }
  const draft = draftOf(settlements, choice, lacksTerms ? { shareBasisPoints: 0 } : terms)
  if (!draft) return null
  return (
    <>
      <FailureCallout state={state} />
      <Answer isOld={isOld}>
        {before.length > 0 && (
          <p className="text-ink-soft">
            {hasNews(draft)
              ? text.changedSince(draft.number)
              : text.unchangedSince(draft.number, before.at(-1)?.supplement ?? 0)}
          </p>
        )}
        <Sheet of={draft} {...{ before, venue, letterhead, sales, lacksTerms }}>
          {lacksTerms && <p className="text-warn print:hidden">{text.terms[terms]}</p>}
          {!lacksTerms && !isOld && hasNews(draft) && (
            <PaperNumbersFirst>
              <CloseForm {...{ draft, before, eventIds, way, onWay, onClosed }} dates={figures.now} />
            </PaperNumbersFirst>
          )}
        </Sheet>
      </Answer>
    </>
  )
}
