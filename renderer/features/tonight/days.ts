import type { EventSummary } from '#shared/events/contract'
import { salesEndMs } from '#shared/events/event'

type EventSchedule = Pick<EventSummary, 'start' | 'end' | 'salesUntil' | 'status' | 'postponedFrom'>
type BusinessDayResolver = (at: number) => number

/** The day under which an event is opened: today while a festival lasts, and otherwise its first day. */
export function shownDayOf({ start, end = start }: EventSchedule, today: number, dayOf: BusinessDayResolver): number {
  return Math.max(dayOf(Date.parse(start)), Math.min(today, dayOf(Date.parse(end))))
}

/** The performances by business day, in the order of the days. Today is there even if nothing is on. */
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

/** After midnight, the evening before goes on only if it has a performance. */
export const todayOf = (events: readonly EventSchedule[], businessDay: number, calendarDay: number, dayOf: BusinessDayResolver) =>
  byDay(events, businessDay, dayOf).get(businessDay)?.length ? businessDay : calendarDay

/** Whether the performance was to be on this day, and was moved to another. Its guests may come even if that one is cancelled. */
export const wasPostponedFrom = (
  day: number,
  { postponedFrom, start, status }: EventSchedule,
  dayOf: BusinessDayResolver,
): boolean =>
  postponedFrom !== undefined &&
  status !== 'archived' &&
  dayOf(Date.parse(postponedFrom)) === day &&
  dayOf(Date.parse(start)) !== day

/** The performance that the staff are working for: the first that still sells, or else the day's last. */
export function upcoming<Row extends EventSchedule>(events: readonly Row[], nowMs: number): Row | undefined {
  const ahead = events.filter(event => event.status === 'on-sale' && salesEndMs(event) > nowMs)
  return ahead.find(({ end }) => !end) ?? ahead[0] ?? events.at(-1)
}
