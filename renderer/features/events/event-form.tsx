import type { ReactNode } from 'react'
import type { EventChoices } from '#shared/events/make-events'
import { useTimeZone } from '../../stores/terminal'
import { venueNow } from '../../ui/dates'
import { eventsText } from '../../ui/text/later'
import { useChecked } from '../../ui/use-form'
import { AreaFields } from './area-fields'
import { DetailsFields, type SeveralDates } from './details-fields'
import type { EventDraft } from './draft'
import { HallField } from './hall-field'
import { licenceFor, planIn } from './on-plan'
import { PassDays } from './pass-days'
import { draftProblems, type EventProblems, type SavedEventStatus, startProblem } from './problems'
import { TicketFields } from './ticket-fields'

export interface EventFormProps {
  draft: EventDraft
  choices: EventChoices
  standing: SavedEventStatus
  /** Ticket types that are already saved. */
  made: ReadonlySet<string>
  /** The whole form is read-only. */
  locked?: boolean
  /** Shown beside the details. */
  aside?: ReactNode
  /** A new event can have several dates, in which case the form's times refer to the first date. */
  dates?: SeveralDates & { problems: EventProblems; card(problems: EventProblems): ReactNode }
  /** Shown above the details. */
  notice?: ReactNode
  /** Shown under the name of the hall's plan. */
  aboutPlan?: ReactNode
  /** The form's buttons, always visible below it. */
  bar: ReactNode
  onDraft(draft: EventDraft): void
  /** Called when a valid form is submitted. `how` is the value of the button that submitted it. */
  onSend(how: string): void
}

/** The complete event form: details, places and tickets. */
export function EventForm(props: EventFormProps) {
  const { draft, choices, standing, made, dates, locked = false, aside, bar, onDraft, onSend } = props
  const timeZone = useTimeZone()
  const isNew = standing.start === undefined
  const findProblems = (): EventProblems => {
    const { isPublished } = planIn(choices, draft.plan) ?? {}
    const licence = licenceFor(choices, draft)
    const { start, ...others } = draftProblems(draft, { nowMs: venueNow(), timeZone, standing, licence })
    const isRetired = isNew && draft.plan && !isPublished
    return {
      ...others,
      ...(start && !dates?.isSeveral && { start }),
      ...(isRetired && { plan: eventsText.problems.plan }),
      ...dates?.problems,
    }
  }
  const { problems: found, submit } = useChecked(findProblems, onSend)
  // Show this error without waiting for Save, because no other date would be valid either.
  const { longOver } = eventsText.problems
  const isLongOver = startProblem(draft.details.start, standing, venueNow(), timeZone) === longOver
  const problems: EventProblems = isLongOver ? { ...found, start: longOver } : found
  const hasHalls = draft.plan !== undefined || choices.plans.some(plan => plan.isPublished)
  // With a seating plan the places are already defined, so the prices are shown first.
  const places = (
    <AreaFields
      {...{ choices, problems }}
      areas={draft.areas}
      plan={draft.plan}
      aboutPlan={props.aboutPlan}
      claimed={standing.claimed}
      onAreas={areas => onDraft({ ...draft, areas })}
    />
  )

  return (
    <form onSubmit={submit} noValidate autoComplete="off" className="-m-4 mt-0 flex min-h-0 grow flex-col">
      <div ref={keepFocusInView} className="grid min-h-0 grow content-start gap-3 overflow-y-auto px-4 pb-4">
        <div
          className={
            aside
              ? 'grid grid-cols-[minmax(0,1fr)_--spacing(70)] items-start gap-3'
              : 'grid max-w-190 grid-cols-1 gap-3'
          }
        >
          <fieldset disabled={locked} className="grid min-w-0 grid-cols-1 gap-3">
            {props.notice}
            <DetailsFields
              {...{ choices, problems }}
              details={draft.details}
              dates={dates}
              hasPlan={draft.plan !== undefined}
              currencyFixed={standing.hasBuyers === true}
              hall={
                isNew && hasHalls && <HallField {...{ draft, choices, onDraft }} problem={problems.plan} />
              }
              onDetails={details => onDraft({ ...draft, details })}
            />
            {dates?.card(problems)}
            {!draft.plan && places}
            <TicketFields {...{ draft, choices, problems, made, onDraft }} />
            {draft.plan && places}
            {!dates?.isSeveral && <PassDays {...{ draft, problems, onDraft }} />}
          </fieldset>
          {aside}
        </div>
      </div>
      {bar}
    </form>
  )
}

/** The bar grows when it shows a prompt, and must not cover the focused field. */
function keepFocusInView(fields: HTMLDivElement) {
  const observer = new ResizeObserver(() =>
    fields.querySelector(':focus')?.scrollIntoView({ block: 'nearest' }),
  )
  observer.observe(fields)
  return () => observer.disconnect()
}
