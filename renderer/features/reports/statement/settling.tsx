import { type ReactNode, useState } from 'react'
import type { LastDrawerNumbers } from '#shared/drawers/last-numbers'
import {
  draftOf,
  hasNews,
  mostSettled,
  type Settlement,
  type SettlementDraft,
  type SettlementLine,
  scopeOf,
  settlementsByEvent,
} from '#shared/drawers/settlement'
import { statementIn, statementQuestion } from '#shared/drawers/statement'
import { useTerminal } from '../../../stores/terminal'
import { Callout } from '../../../ui/banner'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { statementText as text } from '../../../ui/text/later'
import { useNow } from '../../../ui/use-now'
import { unsavedDrafts } from '../../../ui/use-unsaved'
import { PaperNumbersFirst } from '../../drawers/paper-numbers-form'
import { useChoices } from '../filter/use-choices'
import { Answer } from '../report-frame'
import { useAsked } from '../use-asked'
import { useReports } from '../use-reports'
import { CloseForm } from './close-form'
import { RunChoice } from './run-choice'
import { dealOf, guaranteedBeside, runsOf } from './runs'
import { Sheet } from './sheet'
import { CostFields, TermsFields } from './terms-fields'
import { blankTerms, readTerms, type TypedTerms } from './typed-terms'

/** The venue's closed settlements. */
export interface Closed {
  settlements: readonly Settlement[]
  last?: LastDrawerNumbers | undefined
  letterhead: readonly string[]
}

interface SettlingProps {
  closed: Closed
  /** Every performance in the currency. */
  lines: readonly SettlementLine[]
  currency: string
  /** The numbers of the settlements that need a supplement. */
  changed: ReadonlySet<number>
  /** Renders nothing, but keeps the selection and input. */
  isHidden: boolean
  onClosed(draft: SettlementDraft): void
  /** Rendered below the statement. */
  children: ReactNode
}

interface Unsaved {
  /** Keyed by `dealOf`. */
  terms: Record<string, TypedTerms | undefined>
  /** The selected dates, if terms have been entered for them. */
  chosen?: readonly string[] | undefined
}

/** Entered terms are kept when the user selects another production or opens another page. */
const useUnsaved = unsavedDrafts<Unsaved>(({ chosen }) => chosen !== undefined)

/** Shows the date selection and terms next to the resulting statement. The URL can specify the initial selection. */
export function Settling({ closed, lines, currency, changed, isHidden, onClosed, children }: SettlingProps) {
  const [{ productionId, eventId }] = useAsked()
  const { events } = useChoices()
  const settled = settlementsByEvent(closed.settlements, currency)
  const runs = runsOf(lines, events, settled, useNow(60_000), changed)
  const [ticked, setTicked] = useState<readonly string[]>()
  const [unsaved, keep] = useUnsaved(currency)
  const asked = eventId
    ? lines.flatMap(line => (line.eventId === eventId ? eventId : []))
    : runs.find(run => run.productionId === productionId)?.due
  const chosen = unsaved?.chosen ?? ticked ?? asked ?? []
  const isTooMany = chosen.length > mostSettled
  const scope = chosen.length > 0 && !isTooMany && scopeOf(closed.settlements, chosen, currency)
  const deal = dealOf(chosen, runs, settled)
  const guaranteed = scope && scope.before.length === 0 && guaranteedBeside(chosen, runs, settled)
  const typed = unsaved?.terms[deal] ?? blankTerms
  const onTyped = (next: TypedTerms) =>
    keep(before => ({ terms: { ...before?.terms, [deal]: next }, chosen }))
  const fields = { typed, currency, onTyped }
  /** If a newly selected date cannot be settled together with the current selection, it replaces the selection. */
  function choose(wanted: readonly string[]) {
    const added = wanted.filter(id => !chosen.includes(id))
    const next = added.length === 0 || scopeOf(closed.settlements, wanted, currency) ? wanted : added
    setTicked(next)
    keep(before => before && { ...before, chosen: before.terms[dealOf(next, runs, settled)] && next })
  }
  function close(draft: SettlementDraft) {
    setTicked(chosen)
    keep(before => ({ terms: { ...before?.terms, [deal]: undefined } }))
    onClosed(draft)
  }
  if (isHidden) return null
  return (
    <div className="grid items-start gap-3 xl:grid-cols-[22rem_1fr] print:block">
      <div className="grid auto-cols-fr items-start gap-3 max-xl:grid-flow-col xl:sticky xl:top-0 print:hidden">
        <RunChoice {...{ runs, settled, changed, chosen }} onChosen={choose} />
        {scope && (
          <Card className="gap-3 p-3">
            {guaranteed && <Callout tone="warn" title={text.guaranteedBefore(guaranteed.number)} />}
            {scope.before.length === 0 && <TermsFields {...fields} />}
            <CostFields
              {...fields}
              title={scope.before.length > 0 ? text.terms.moreCosts : text.terms.costs}
            />
          </Card>
        )}
      </div>
      <div className="flex min-w-0 flex-col gap-3 print:block">
        {scope && <DraftSheet key={deal} {...scope} {...{ closed, currency, typed }} onClosed={close} />}
        {chosen.length === 0 && <p className="py-12 text-center text-ink-soft">{text.choice.first}</p>}
        {chosen.length > 0 && !scope && (
          <Callout tone="warn" title={isTooMany ? text.choice.tooMany(mostSettled) : text.choice.mixed} />
        )}
        {children}
      </div>
    </div>
  )
}

interface DraftProps extends Pick<SettlingProps, 'closed' | 'currency' | 'onClosed'> {
  eventIds: readonly string[]
  before: readonly Settlement[]
  typed: TypedTerms
}

/** Previews the settlement for these events using the terms entered, and shows the form for closing it. */
function DraftSheet({ closed, eventIds, before, currency, typed, onClosed }: DraftProps) {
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
