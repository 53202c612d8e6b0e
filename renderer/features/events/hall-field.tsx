import type { EventChoices, PlanChoice } from '#shared/events/make-events'
import { Select } from '../../ui/select'
import { eventsText } from '../../ui/text/later'
import type { EventDraft } from './draft'
import { type EventLayoutId, onPlan, planIn } from './on-plan'

const text = eventsText.plan

interface HallFieldProps {
  draft: EventDraft
  choices: EventChoices
  problem: string | undefined
  onDraft(draft: EventDraft): void
}

const keyOf = (layout: EventLayoutId | undefined) => (layout ? `${layout.hallId}/${layout.layoutId}` : '')

/** Selects the hall and layout of a new event, which determine its location, places and tickets. */
export function HallField({ draft, choices, problem, onDraft }: HallFieldProps) {
  const chosen = planIn(choices, draft.plan)
  const plans = choices.plans.filter(plan => plan.isPublished || plan === chosen)
  const labelOf = ({ hallId, hallName, layoutName }: PlanChoice) =>
    plans.filter(plan => plan.hallId === hallId).length > 1 ? `${hallName} · ${layoutName}` : hallName
  const gone = draft.plan && !chosen ? [{ value: keyOf(draft.plan), label: '' }] : []
  return (
    <div className="grid content-start gap-1">
      <Select
        label={text.hall}
        name="plan"
        value={keyOf(draft.plan)}
        options={[
          ...gone,
          ...plans.map(plan => ({ value: keyOf(plan), label: labelOf(plan) })),
          { value: '', label: text.none },
        ]}
        onValue={key =>
          onDraft(
            onPlan(
              draft,
              plans.find(plan => keyOf(plan) === key),
              choices,
            ),
          )
        }
      />
      {problem && (
        <p role="alert" className="text-danger text-meta">
          {problem}
        </p>
      )}
    </div>
  )
}
