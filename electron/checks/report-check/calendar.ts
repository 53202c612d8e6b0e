import { remembering, type VenueMoment } from '#shared/base/business-day'
import type { EntryTime } from './entries'

/** The business day, such as `2026-11-20`, its weekday and the local hour at which something is booked. */
export type Calendar = (dated: EntryTime) => { day: string; weekday: number; hour: number }

const nameOfDay = remembering(day => new Date(day * 86_400_000).toISOString().slice(0, 10))

export function calendarOf(momentOf: (at: number) => VenueMoment): Calendar {
  // The entries of one order follow each other, and mostly share their time.
  let last: { at: string; shift: EntryTime['shift']; found: ReturnType<Calendar> } | undefined
  return ({ at, shift }) => {
    if (last?.at === at && last.shift === shift) return last.found
    const { day, weekday, hour } = momentOf(Date.parse(at))
    const found = shift
      ? { day: shift.day, weekday: new Date(shift.day).getUTCDay() || 7, hour }
      : { day: nameOfDay(day), weekday, hour }
    last = { at, shift, found }
    return found
  }
}
