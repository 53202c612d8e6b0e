import type { KioskEvent } from '#shared/audience/contract'
import { salesEndMs } from '#shared/events/event'
import { dayKey } from '../../../ui/dates'

/** What a guest looks for. An empty text allows all; `day` is such as `2026-11-20`. */
export type Filter = Record<'words' | 'type' | 'place' | 'day', string>

export const noFilter: Filter = { words: '', type: '', place: '', day: '' }

/** An event that has not stopped selling. `at` is its start, or now if it runs already. */
export interface ProgrammeItem {
  event: KioskEvent
  at: number
  day: string
  lastDay: string
}

/** The programme as it stands at `nowMs`, the earliest first. */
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

/** Whether an event is of the filter's type, at its place and on its day. The till matches the words. */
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
