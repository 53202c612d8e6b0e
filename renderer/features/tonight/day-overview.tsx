import { useLayoutEffect, useMemo } from 'react'
import { Redirect, useLocation } from 'wouter'
import { businessDays, dayText } from '#shared/base/business-day'
import type { EventSummary } from '#shared/events/contract'
import type { EveningTopic } from '../../declared/feature'
import { inOrder, useEvents } from '../../stores/events'
import { useTerminal, useTimeZone } from '../../stores/terminal'
import { Button } from '../../ui/button'
import { longDay } from '../../ui/dates'
import { isRowDue } from '../../ui/evening-figure'
import { Page } from '../../ui/page'
import { tonightPath } from '../../ui/paths'
import { Select } from '../../ui/select'
import { appText } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { useNow } from '../../ui/use-now'
import { usePageKeys } from '../../ui/use-page-keys'
import { byDay, shownDayOf, todayOf, upcoming, wasPostponedFrom } from './days'
import { useLastShown } from './last-shown'
import { PerformanceCard } from './performance-card'

const text = laterText.tonightText
const minuteMs = 60_000
const dayInWords = (day: number) => longDay(dayText(day), 'UTC')

/** One day's performances. Shows the selected performance's day, falling back to the day last shown and then to today. */
export function DayOverview({
  chosen,
  wanted,
  topics,
}: {
  chosen: EventSummary | undefined
  /** The topic to open immediately. */
  wanted: EveningTopic | undefined
  topics: readonly EveningTopic[]
}) {
  const [, navigate] = useLocation()
  const timeZone = useTimeZone()
  const startsAt = useTerminal(state => state.welcome?.businessDayStartsAt)
  const momentOf = useMemo(() => businessDays(timeZone, startsAt), [timeZone, startsAt])
  const dayOf = (at: number) => momentOf(at).day
  const now = useNow(minuteMs)
  const all = inOrder(useEvents())
  const today = todayOf(all, dayOf(now), businessDays(timeZone, '00:00')(now).day, dayOf)
  const days = byDay(all, today, dayOf)
  const lastShown = useLastShown(last => (last.on === today && days.has(last.day) ? last.day : today))
  const day =
    chosen && !wasPostponedFrom(lastShown, chosen, dayOf) ? shownDayOf(chosen, today, dayOf) : lastShown
  useLayoutEffect(() => useLastShown.setState({ day, on: today }), [day, today])
  const nextDay = [...days.keys()].find(other => other > day)
  const events = days.get(day) ?? []
  const startMs = (event: EventSummary) =>
    Date.parse((!events.includes(event) && event.postponedFrom) || event.start)
  const cards = [...events, ...all.filter(event => wasPostponedFrom(day, event, dayOf))].sort(
    (one, other) => startMs(one) - startMs(other),
  )
  const lastId = useLastShown(last => last.eventId)
  const current =
    chosen ?? cards.find(({ eventId }) => eventId === lastId) ?? upcoming(events, now) ?? cards[0]

  const choose = (event: EventSummary | undefined) =>
    navigate(event ? tonightPath(event.eventId) : '/tonight', { replace: true })
  function showDay(other = day) {
    useLastShown.setState({ day: other })
    choose(upcoming(days.get(other) ?? [], now))
  }
  function showNewDay(event: EventSummary) {
    useLastShown.setState({ day: shownDayOf(event, today, dayOf) })
    choose(event)
  }
  const beside = (step: number) => current && choose(cards[cards.indexOf(current) + step] ?? current)
  usePageKeys({
    ArrowLeft: () => beside(-1),
    ArrowRight: () => beside(1),
    'Alt+PageUp': () => showDay([...days.keys()].findLast(other => other < day)),
    'Alt+PageDown': () => showDay(nextDay),
    ...(current &&
      Object.fromEntries(
        topics.flatMap(({ path, keys }, at) => {
          const own = tonightPath(current.eventId, path)
          const due = () => [own, ...events.map(({ eventId }) => tonightPath(eventId, path))].find(isRowDue)
          return [[at + 1, () => navigate(own)], ...(keys ? [[keys, () => navigate(due() ?? own)]] : [])]
        }),
      )),
  })

  if (wanted)
    return <Redirect to={current ? tonightPath(current.eventId, wanted.path) : '/tonight'} replace />
  return (
    <Page
      title={day === today ? appText.screens.tonight : dayInWords(day)}
      intro={cards.length > 1 ? text.choosing : undefined}
      actions={
        <Select
          label={text.day}
          labelShown={false}
          value={String(day)}
          options={[...days.keys()].map(day => ({ value: String(day), label: dayInWords(day) }))}
          onValue={value => showDay(Number(value))}
        />
      }
    >
      <div className="-m-1 grid min-h-0 grid-cols-[repeat(auto-fit,minmax(24rem,1fr))] items-start gap-3 overflow-y-auto p-1">
        {cards.map(event => (
          <PerformanceCard
            key={event.eventId}
            event={event}
            topics={topics}
            hasKeys={event === current}
            onChoose={() => choose(event)}
            onNewDay={events.includes(event) ? undefined : () => showNewDay(event)}
          />
        ))}
      </div>
      {cards.length === 0 && (
        <div className="m-auto grid justify-items-center gap-3">
          <p className="text-ink-soft">{text.nothing}</p>
          {nextDay !== undefined && (
            <Button kind="primary" size="touch" keys="Alt+PageDown" onClick={() => showDay(nextDay)}>
              {text.next(dayInWords(nextDay))}
            </Button>
          )}
        </div>
      )}
    </Page>
  )
}
