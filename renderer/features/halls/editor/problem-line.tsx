import { CircleAlert, CircleCheck, TriangleAlert } from 'lucide-react'
import { type ReactNode, useDeferredValue, useMemo } from 'react'
import { type HallPlan, placesOf } from '#shared/halls/plan'
import { type PlanProblem, problemsOf, stopsPublishing } from '#shared/halls/problems'
import { classes } from '../../../ui/classes'
import { planText } from '../../../ui/text'
import { editorText, planProblemsText } from '../../../ui/text/later'
import { nameOf } from './map/seat-words'

export interface PlanCheck {
  problems: PlanProblem[]
  places: number
}

/** Validates a plan after rendering, so that edits to a large plan appear without delay. */
export function usePlanCheck(plan: HallPlan, licensedCapacity: number | undefined): PlanCheck {
  const checked = useDeferredValue(plan)
  return useMemo(
    () => ({ problems: problemsOf(checked, licensedCapacity), places: placesOf(checked) }),
    [checked, licensedCapacity],
  )
}

function sentenceOf({ kind, count, limit = 0, name = '', seats: [first] }: PlanProblem): string {
  return planProblemsText.problems[kind]({ count, limit, where: first ? nameOf(first) : name })
}

const looks = {
  fine: { Icon: CircleCheck, look: 'bg-surface text-ok' },
  warning: { Icon: TriangleAlert, look: 'bg-warn-soft text-warn' },
  error: { Icon: CircleAlert, look: 'bg-danger-soft text-danger' },
  empty: { Icon: CircleAlert, look: 'bg-surface text-ink-soft' },
}

function lookOf(worst: PlanProblem | undefined) {
  if (!worst) return looks.fine
  if (worst.kind === 'empty') return looks.empty
  return stopsPublishing[worst.kind] ? looks.error : looks.warning
}

interface ProblemLineProps extends PlanCheck {
  /**
   * A warning about parts of the typed lines or file that were left out of the plan, or about anything that applying them
   * would remove.
   */
  unread?: string | undefined
  children?: ReactNode
}

/** A single line showing the most serious problem and the number of other problems. */
export function ProblemLine({ problems, places, unread, children }: ProblemLineProps) {
  const [worst, ...others] = problems
  const { Icon, look } = unread && !worst ? looks.warning : lookOf(worst)
  const withoutProblem = unread ? `${planText.places(places)}.` : planProblemsText.isFine(places)
  return (
    <div className={classes('flex min-h-9 shrink-0 items-center gap-2 border-line border-t px-3 py-1', look)}>
      <Icon size={16} aria-hidden className="shrink-0" />
      <p role="status" aria-label={planProblemsText.check} className="min-w-0 grow text-label">
        {worst ? sentenceOf(worst) : withoutProblem}
        {others.length > 0 && (
          <span title={others.map(sentenceOf).join('\n')} className="font-normal">
            {' '}
            {editorText.moreProblems(others.length)}
          </span>
        )}
        {unread && ` ${unread}`}
      </p>
      {children}
    </div>
  )
}
