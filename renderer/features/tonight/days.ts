import type { EventSummary } from '#shared/events/contract'
import { salesEndMs } from '#shared/events/event'

type EventSchedule = Pick<EventSummary, 'start' | 'end' | 'salesUntil' | 'status' | 'postponedFrom'>
type BusinessDayResolver = (at: number) => number

/** The day under which an event opens: today for a festival that is in progress, otherwise the event's first day. */
export function shownDayOf(
  { start, end = start }: EventSchedule,
  today: number,
  dayOf: BusinessDayResolver,
): number {
  return Math.max(dayOf(Date.parse(start)), Math.min(today, dayOf(Date.parse(end))))
}

/** Groups performances by business day, in date order. Today is included even if it has no performances. */
export function byDay<Row extends EventSchedule>(
  events: readonly Row[],
  today: number,
  dayOf: BusinessDayResolver,
): Map<number, Row[]> {
  const days = new Map<number, Row[]>([[today, []]])
  for (const event of events) {
    if (event.status === 'archived') continue
    const day = shownDayOf(event, today, dayOf)
    days.set(day, [...(days.get(day) ?? []), event])
  }
  return new Map([...days].sort(([one], [other]) => one - other))
}

/** After midnight, the previous evening counts as today only if there was a performance that evening. */
export const todayOf = (
  events: readonly EventSchedule[],
  businessDay: number,
  calendarDay: number,
  dayOf: BusinessDayResolver,
) => (byDay(events, businessDay, dayOf).get(businessDay)?.length ? businessDay : calendarDay)

/** Whether the performance was moved from this day to another. Customers may turn up even if the new date is cancelled. */
export const wasPostponedFrom = (
  day: number,
  { postponedFrom, start, status }: EventSchedule,
  dayOf: BusinessDayResolver,
): boolean =>
  postponedFrom !== undefined &&
  status !== 'archived' &&
  dayOf(Date.parse(postponedFrom)) === day &&
  dayOf(Date.parse(start)) !== day

/** The performance that staff are working on: the first one that is still on sale or, failing that, the last of the day. */
export function upcoming<Row extends EventSchedule>(events: readonly Row[], nowMs: number): Row | undefined {
  const ahead = events.filter(event => event.status === 'on-sale' && salesEndMs(event) > nowMs)
  return ahead.find(({ end }) => !end) ?? ahead[0] ?? events.at(-1)
}
