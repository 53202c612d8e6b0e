import { useEffect, useState } from 'react'
import { useLocation } from 'wouter'
import { useHalls } from '../../stores/shown-states'
import { useTimeZone } from '../../stores/terminal'
import { terminal } from '../../transport'
import { shortDay, timeOfDay } from '../../ui/dates'
import { FailureCallout } from '../../ui/failure-callout'
import { Select } from '../../ui/select'
import { named } from '../../ui/text'
import { moveText as text } from '../../ui/text/later'
import { useRead } from '../../ui/use-latest'
import { type LayoutId, movePath } from '../halls/paths'
import { Frame } from './frame'
import { MovedGuests } from './moved-guests'
import { Proposals } from './proposals'
import { guestsPath, isLayout, type MoveTargetOption, performancePath, planName, targetsIn } from './targets'
import { Unpriced } from './unpriced'

const againMs = 1_000

interface PerformancePageProps {
  eventId: string
  /** The layout to move to. Defaults to the performance's current layout. */
  asked?: LayoutId | undefined
  /** Shows the customers reseated by earlier moves, even if the performance's layout has a newer version. */
  stays?: boolean
}

/** Shows the proposals for moving a performance to a plan. If it is already on that plan, shows the customers who were reseated. */
export function PerformancePage({ eventId, asked, stays }: PerformancePageProps) {
  const halls = useHalls()
  const timeZone = useTimeZone()
  const [, navigate] = useLocation()
  const { answer: performance, state, run: reread } = useRead(() => terminal.moves.guests({ eventId }))
  /** The zones that have no ticket, in the plan that the performance was last moved to. */
  const [sent, setSent] = useState<{ to: MoveTargetOption['plan']; unsold: readonly string[] }>()
  useEffect(() => {
    const timer = performance?.isMoving ? setTimeout(reread, againMs) : undefined
    return () => clearTimeout(timer)
  }, [performance, reread])

  const back = asked ? movePath(asked) : `/manage/events/${eventId}`
  if (!halls || !performance)
    return (
      <Frame title={text.title} back={back}>
        <div className="p-4">
          <FailureCallout state={state} />
        </div>
      </Frame>
    )

  const { name, start, plan } = performance
  const targets = targetsIn(halls).filter(
    one => !isLayout(one.plan, plan) || one.plan.version !== plan?.version,
  )
  const target = stays ? undefined : targets.find(one => isLayout(one.plan, asked ?? plan))
  const unpriced = sent && isLayout(sent.to, plan) && sent.to.version === plan?.version ? sent.unsold : []
  const own = { value: '', label: text.staysOn(planName(halls, plan)) }
  const options = targets.map(one => ({
    value: performancePath(eventId, one.plan),
    label: text.moveTo(one.name),
  }))
  return (
    <Frame
      title={named(name)}
      about={`${shortDay(start, timeZone)}, ${timeOfDay(start, timeZone)}`}
      back={back}
      actions={
        <Select
          label={text.plan}
          labelShown={false}
          value={target ? performancePath(eventId, target.plan) : ''}
          options={[own, ...options]}
          onValue={path => navigate(path || guestsPath(eventId), { replace: true })}
        />
      }
    >
      {target ? (
        <Proposals
          key={target.name}
          eventId={eventId}
          target={target}
          onChanged={unsold => {
            setSent({ to: target.plan, unsold })
            return reread()
          }}
        />
      ) : (
        <MovedGuests {...performance} planName={planName(halls, plan)} onChanged={reread}>
          {unpriced.length > 0 && <Unpriced {...{ eventId, name }} unsold={unpriced} />}
        </MovedGuests>
      )}
    </Frame>
  )
}
