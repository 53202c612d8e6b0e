import { memo } from 'react'
import { useEvents } from '../../../stores/events'
import { named } from '../../../ui/text'
import { PerformanceDate } from '../event/performance-date'

/** The heading above an event's basket lines. It stays visible while the lines scroll. */
export const EventHeading = memo(function EventHeading(props: {
  eventId: string
  eventName: string
  eventStart: string
}) {
  const end = useEvents(({ byId }) => byId.get(props.eventId)?.end)
  return (
    <h3 className="sticky low:static top-0 z-1 flex justify-between gap-2 border-line border-y bg-sunken px-4 py-0.5 font-[550] text-ink-soft text-meta">
      <span className="truncate">{named(props.eventName)}</span>
      <PerformanceDate start={props.eventStart} end={end} />
    </h3>
  )
})
