import type { KioskEvent } from '#shared/audience/contract'
import { salesEndMs } from '#shared/events/event'
import { dayKey } from '../../../ui/dates'

/** A customer's search filter. An empty string matches everything, and `day` has the form `2026-11-20`. */
export type Filter = Record<'words' | 'type' | 'place' | 'day', string>

export const noFilter: Filter = { words: '', type: '', place: '', day: '' }

/** An event whose sales have not ended. `at` is its start time, or now if it has already started. */
export interface ProgrammeItem {
  event: KioskEvent
  at: number
  day: string
  lastDay: string
}

/** The programme as of `nowMs`, earliest first. */
export function listedAt(events: Iterable<KioskEvent>, nowMs: number, timeZone: string): ProgrammeItem[] {
  return [...events]
    .filter(event => Math.max(salesEndMs(event), Date.parse(event.end ?? event.start)) > nowMs)
    .sort((a, b) => Date.parse(a.start) - Date.parse(b.start) || a.name.localeCompare(b.name))
    .map(event => {
      const at = Math.max(nowMs, Date.parse(event.start))
      const day = dayKey(at, timeZone)
      return {
        event,
        at,
        day,
        lastDay: event.end ? dayKey(Math.max(at, Date.parse(event.end)), timeZone) : day,
      }
    })
}

/** Whether an event matches the filter's type, location and day. The till does the text search. */
export const passes = ({ type, place, day }: Filter, listed: ProgrammeItem): boolean =>
  [listed.event.type, ''].includes(type) &&
  [listed.event.location, ''].includes(place) &&
  (day === '' || (listed.day <= day && day <= listed.lastDay))

/** Groups a sorted list by day. */
export function byDay(listed: readonly ProgrammeItem[]): { day: string; at: number; events: KioskEvent[] }[] {
  const days: ReturnType<typeof byDay> = []
  for (const { day, at, event } of listed) {
    if (days.at(-1)?.day !== day) days.push({ day, at, events: [] })
    days.at(-1)?.events.push(event)
  }
  return days
}
