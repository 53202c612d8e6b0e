import { ArrowLeft } from 'lucide-react'
import { Suspense } from 'react'
import { Link, useLocation } from 'wouter'
import type { EventSummary } from '#shared/events/contract'
import type { EveningTopic } from '../../declared/feature'
import { useTimeZone } from '../../stores/terminal'
import { Callout } from '../../ui/banner'
import { IconButton } from '../../ui/button'
import { classes } from '../../ui/classes'
import { shortDay, timeOfDay } from '../../ui/dates'
import { useHelpTopic } from '../../ui/help-topic'
import { KeysWait } from '../../ui/next-screen'
import { useAsOrderOrigin } from '../../ui/order-origin'
import { Page } from '../../ui/page'
import { tonightPath } from '../../ui/paths'
import { named } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { usePageKeys } from '../../ui/use-page-keys'

const text = laterText.tonightText

/** The page for one of a performance's topics, with links to the other topics at the top. */
export function TopicPage(props: {
  event: EventSummary
  topic: EveningTopic
  topics: readonly EveningTopic[]
}) {
  const { event, topic, topics } = props
  const { eventId, name, start, location } = event
  const [, navigate] = useLocation()
  const timeZone = useTimeZone()
  // Paging past the first or last topic returns to the overview.
  const turn = (step: number) => navigate(tonightPath(eventId, topics[topics.indexOf(topic) + step]?.path))
  usePageKeys({ 'Alt+PageUp': () => turn(-1), 'Alt+PageDown': () => turn(1) })
  useHelpTopic(topic.help)
  useAsOrderOrigin(topic.name(laterText))
  return (
    <Page
      title={name}
      intro={`${shortDay(start, timeZone)} ${timeOfDay(start, timeZone)} · ${named(location)}`}
      before={
        <IconButton label={text.back} className="print:hidden" onClick={() => navigate(tonightPath(eventId))}>
          <ArrowLeft size={16} aria-hidden />
        </IconButton>
      }
    >
      <nav aria-label={text.topics} className="-mt-2 flex shrink-0 gap-1 border-line border-b print:hidden">
        {topics.map(candidate => (
          <Link
            key={candidate.path}
            href={tonightPath(eventId, candidate.path)}
            aria-current={candidate === topic ? 'page' : undefined}
            onClick={click => click.detail > 0 && click.currentTarget.blur()}
            className={classes(
              '-mb-px flex h-8 items-center whitespace-nowrap border-b-2 px-2 text-label',
              candidate === topic
                ? 'border-accent text-accent'
                : 'border-transparent text-ink-soft hover:text-ink',
            )}
          >
            {candidate.name(laterText)}
          </Link>
        ))}
      </nav>
      <Suspense key={`${eventId} ${topic.path}`} fallback={<KeysWait />}>
        {topic.endsWithCancellation && event.status === 'cancelled' ? (
          <Callout tone="warn" title={text.cancelled}>
            <Link href={tonightPath(eventId, 'cancel')} className="text-accent underline">
              {text.toGuests}
            </Link>
          </Callout>
        ) : (
          <topic.Component event={event} />
        )}
      </Suspense>
    </Page>
  )
}
