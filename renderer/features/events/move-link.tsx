import { Link } from 'wouter'
import type { Event } from '#shared/events/event'
import type { EventChoices } from '#shared/events/make-events'
import { Callout } from '../../ui/banner'
import { eventsText, moveText } from '../../ui/text/later'
import { planIn, publishedIn } from './on-plan'

const text = eventsText.plan

interface MoveProps {
  event: Event
  choices: EventChoices
}

const linkOf = ({ eventId }: Event, words: string, page = 'event') => (
  <Link href={`/manage/halls/move/${page}/${eventId}`} className="justify-self-start text-accent underline">
    {words}
  </Link>
)

/** The published version of the event's layout, if the event is on an older version. */
function newerPlan({ event: { plan }, choices }: MoveProps) {
  const published = publishedIn(choices, plan)
  return plan && published && published.version > plan.version ? published : undefined
}

/** Shown when a performance's layout has a newer version. Links to the page for moving the performance to that version. */
export function NewerPlanCallout(props: MoveProps) {
  const newer = newerPlan(props)
  return (
    newer && (
      <Callout tone="warn" title={text.newer(newer.version)}>
        {linkOf(props.event, text.moveToNewer)}
      </Callout>
    )
  )
}

/** Links to the move page (unless `NewerPlanCallout` already does) and to the customers reseated by a move. */
export function MoveLink(props: MoveProps) {
  const { event, choices } = props
  const own = planIn(choices, event.plan)
  const hasOther = choices.plans.some(other => other.isPublished && other !== own)
  return (
    <>
      {event.plan && hasOther && !newerPlan(props) && linkOf(event, text.move)}
      {event.move?.hasGuests && linkOf(event, moveText.guests.title, 'guests')}
    </>
  )
}
