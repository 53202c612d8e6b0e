import { CalendarDays } from 'lucide-react'
import { useTimeZone } from '../../../stores/terminal'
import { dayAndTime, daysBetween } from '../../../ui/dates'
import { useNow } from '../../../ui/use-now'

const minuteMs = 60_000

/** When a performance starts. It is highlighted unless it is on today, so that nobody sells the wrong date by mistake. */
export function PerformanceDate({ start, end }: { start: string; end?: string | undefined }) {
  const timeZone = useTimeZone()
  const now = useNow(minuteMs)
  const days = daysBetween(now, start, timeZone)
  const isToday = days === 0 || (days < 0 && end !== undefined && Date.parse(end) > now)
  const date = dayAndTime(start, now, timeZone)
  if (isToday) return <span className="shrink-0 font-[550] text-ink-soft">{date}</span>
  return (
    <mark className="flex shrink-0 items-center gap-1 rounded-key bg-warn px-1.5 font-[650] text-surface">
      <CalendarDays size={13} aria-hidden />
      {date}
    </mark>
  )
}
