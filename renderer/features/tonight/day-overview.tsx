import { useMemo } from 'react'
import { useLocation } from 'wouter'
import { businessDays, dayText } from '#shared/base/business-day'
import type { EventSummary } from '#shared/events/contract'
import type { EveningTopic } from '../../declared/feature'
import { inOrder, useEvents } from '../../stores/events'
import { useTerminal, useTimeZone } from '../../stores/terminal'
import { longDay } from '../../ui/dates'
import { Page } from '../../ui/page'
import { tonightPath } from '../../ui/paths'
import { Select } from '../../ui/select'
import { appText } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { useNow } from '../../ui/use-now'
import { usePageKeys } from '../../ui/use-page-keys'
import { byDay, shownDayOf, upcoming } from './days'
import { PerformanceCard } from './performance-card'

const text = laterText.tonightText
const minuteMs = 60_000
const dayInWords = (day: number) => longDay(dayText(day), 'UTC')

/** Today's performances, or those on the day of the chosen one. */
export function DayOverview({
  chosen,
  topics,
}: {
  chosen: EventSummary | undefined
  topics: readonly EveningTopic[]
}) {
  const [, navigate] = useLocation()
  const timeZone = useTimeZone()
  const startsAt = useTerminal(state => state.welcome?.businessDayStartsAt)
  const momentOf = useMemo(() => businessDays(timeZone, startsAt), [timeZone, startsAt])
  const dayOf = (at: number) => momentOf(at).day
  const now = useNow(minuteMs)
  const today = dayOf(now)
  const days = byDay(inOrder(useEvents()), today, dayOf)
  const day = chosen ? shownDayOf(chosen, today, dayOf) : today
  const events = days.get(day) ?? []
  const current = chosen ?? upcoming(events, now)

  const choose = (event: EventSummary | undefined) =>
    navigate(event ? tonightPath(event.eventId) : '/tonight', { replace: true })
  const showDay = (wanted = day) => choose(upcoming(days.get(wanted) ?? [], now))
  const beside = (step: number) => current && choose(events[events.indexOf(current) + step] ?? current)
  usePageKeys({
    ArrowLeft: () => beside(-1),
    ArrowRight: () => beside(1),
    'Alt+PageUp': () => showDay([...days.keys()].findLast(other => other < day)),
    'Alt+PageDown': () => showDay([...days.keys()].find(other => other > day)),
    ...(current &&
      Object.fromEntries(
        topics.map(({ path }, at) => [at + 1, () => navigate(tonightPath(current.eventId, path))]),
      )),
  })

  return (
    <Page
      title={day === today ? appText.screens.tonight : dayInWords(day)}
      intro={events.length > 1 ? text.choosing : undefined}
      actions={
        <Select
          label={text.day}
          labelShown={false}
          value={String(day)}
          options={[...days.keys()].map(own => ({ value: String(own), label: dayInWords(own) }))}
          onValue={value => showDay(Number(value))}
        />
      }
    >
      {events.length === 0 && <p className="m-auto text-ink-soft">{text.nothing}</p>}
      <div className="-m-1 grid min-h-0 grid-cols-[repeat(auto-fit,minmax(24rem,1fr))] items-start gap-3 overflow-y-auto p-1">
        {events.map(event => (
          <PerformanceCard key={event.eventId} event={event} topics={topics} hasKeys={event === current} />
        ))}
      </div>
    </Page>
  )
}
