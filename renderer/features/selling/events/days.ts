import { dayKey } from '../../../ui/dates'

/** A row in the event list: a day heading or an event. `start` is a timestamp within that day. */
export type ListRow =
  | { kind: 'day'; day: string; start: string }
  | { kind: 'event'; day: string; eventId: string }

/** Groups `events`, which are sorted by start, under a heading for each day in the venue's time zone. */
export function rowsByDay(
  events: readonly { eventId: string; start: string }[],
  timeZone: string,
): ListRow[] {
  const rows: ListRow[] = []
  let current = ''
  for (const { eventId, start } of events) {
    const day = dayKey(start, timeZone)
    if (day !== current) rows.push({ kind: 'day', day, start })
    current = day
    rows.push({ kind: 'event', day, eventId })
  }
  return rows
}
