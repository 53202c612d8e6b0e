import { Suspense } from 'react'
import { Link } from 'wouter'
import type { EventSummary } from '#shared/events/contract'
import type { EveningTopic } from '../../declared/feature'
import { useTimeZone } from '../../stores/terminal'
import { Card } from '../../ui/card'
import { classes } from '../../ui/classes'
import { shortDay, timeOfDay } from '../../ui/dates'
import { EveningFigure, EveningRow } from '../../ui/evening-figure'
import { Kbd } from '../../ui/kbd'
import { counterPath, tonightPath } from '../../ui/paths'
import { reveal } from '../../ui/reveal'
import { named } from '../../ui/text'
import { laterText } from '../../ui/text/later'

const text = laterText.tonightText
const rowLook =
  'grid min-h-11 grid-cols-[1.25rem_7rem_minmax(0,1fr)] items-center gap-2 border-line px-4 py-1 not-last:border-b last:rounded-b-card hover:bg-hover'

/** One performance: a row for each topic, with its figure and the next thing to do. */
export function PerformanceCard(props: {
  event: EventSummary
  topics: readonly EveningTopic[]
  hasKeys: boolean
  onChoose(): void
  /** Set when the card is shown on a postponed performance's original day, because customers may still turn up then. */
  onNewDay: (() => void) | undefined
}) {
  const { event, topics, hasKeys, onChoose, onNewDay } = props
  const timeZone = useTimeZone()
  const { eventId, name, start, location, status, sold, reserved = 0 } = event
  return (
    <div ref={hasKeys ? reveal : undefined} className="max-w-3xl scroll-m-1">
      <Card
        title={`${timeOfDay((onNewDay && event.postponedFrom) || start, timeZone)} ${name}`}
        onTitle={onChoose}
        aside={<span className="text-right text-ink-soft text-meta">{named(location)}</span>}
        className={classes(hasKeys && 'outline-2 outline-accent')}
      >
        {status === 'cancelled' && (
          <p className="border-danger-line border-b bg-danger-soft px-4 py-2 text-danger text-label">
            {text.cancelled}
          </p>
        )}
        {onNewDay && status !== 'cancelled' && (
          <button
            type="button"
            onClick={onNewDay}
            className="border-warn-line border-b bg-warn-soft px-4 py-2 text-left text-label text-warn hover:underline"
          >
            {text.postponedTo(`${shortDay(start, timeZone)} ${timeOfDay(start, timeZone)}`)}
          </button>
        )}
        <Link href={counterPath(eventId)} className={rowLook}>
          <span className="col-start-2 text-label">{text.sold}</span>
          <EveningFigure value={sold}>
            {status !== 'cancelled' && text.ofCapacity(event, reserved)}
          </EveningFigure>
        </Link>
        {topics.map((topic, at) => (
          <TopicRow key={topic.path} event={event} topic={topic} digit={hasKeys && at + 1} />
        ))}
      </Card>
    </div>
  )
}

function TopicRow({
  event,
  topic,
  digit,
}: {
  event: EventSummary
  topic: EveningTopic
  digit: number | false
}) {
  const path = tonightPath(event.eventId, topic.path)
  return (
    <Link href={path} className={rowLook}>
      {digit && <Kbd>{String(digit)}</Kbd>}
      <span className="col-start-2 text-label">{topic.name(laterText)}</span>
      <EveningRow value={path}>
        <Suspense>
          <topic.Summary event={event} />
        </Suspense>
      </EveningRow>
    </Link>
  )
}
