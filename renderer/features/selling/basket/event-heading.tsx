import { useTimeZone } from '../../../stores/terminal'
import { dayAndTime } from '../../../ui/dates'
import { useNow } from '../../../ui/use-now'

const minuteMs = 60_000

/** The heading above an event's basket lines. It stays visible while the lines scroll. */
export function EventHeading({ name, start }: { name: string; start: string }) {
  const timeZone = useTimeZone()
  const now = useNow(minuteMs)
  return (
    <h3 className="sticky low:static top-0 z-1 flex justify-between gap-2 border-line border-y bg-sunken px-4 py-0.5 font-[550] text-ink-soft text-meta">
      <span className="truncate">{name}</span>
      <span className="shrink-0">{dayAndTime(start, now, timeZone)}</span>
    </h3>
  )
}
