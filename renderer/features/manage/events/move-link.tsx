import { Link } from 'wouter'
import type { EventChoices } from '#shared/contract/make-events'
import type { Event } from '#shared/domain/event'
import { Callout } from '../../../ui/banner'
import { eventsText } from '../../../ui/text'
import { planIn, publishedIn } from './on-plan'

const text = eventsText.plan

/** Leads to the page that moves a performance to another plan, and says when its layout has a newer version. */
export function MoveLink({ event: { eventId, plan }, choices }: { event: Event; choices: EventChoices }) {
  if (!plan) return null
  const link = (words: string) => (
    <Link href={`/manage/halls/move/event/${eventId}`} className="justify-self-start text-accent underline">
      {words}
    </Link>
  )
  const published = publishedIn(choices, plan)
  if (published && published.version > plan.version)
    return (
      <Callout tone="warn" title={text.newer(published.version)}>
        {link(text.moveToNewer)}
      </Callout>
    )
  const own = planIn(choices, plan)
  return choices.plans.some(other => other.isPublished && other !== own) ? link(text.move) : null
}
