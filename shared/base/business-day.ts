import { clockOffsetMs } from './local-time'

/** An instant with its business day and hour at the venue. */
export interface VenueMoment {
  at: number
  /** The business day, in days since 1970-01-01. */
  day: number
  /** 1 is Monday, 7 is Sunday. */
  weekday: number
  /** In the venue's local time, 0 to 23. */
  hour: number
}

const minuteMs = 60_000
const hourMs = 60 * minuteMs
const dayMs = 24 * hourMs
/** Clock changes always happen on a quarter hour. */
const quarterMs = 15 * minuteMs
/** No time zone sets its clocks back by more than this. */
const mostSetBackMs = 3 * hourMs
/** 1970-01-01 was a Thursday. */
const firstWeekday = 4
const mostRemembered = 100_000

/** The default start of a business day. No show is still running at 04:00. */
export const usualDayStart = '04:00'

/**
 * Returns a function that maps an instant to the venue's business day and hour.
 * @param timeZone IANA name, such as `Europe/Dublin`
 * @param startsAt when a business day begins, such as `04:00`, so that a late show's sales belong to the same evening
 */
export function businessDays(timeZone: string, startsAt = usualDayStart): (at: number) => VenueMoment {
  // Computing an offset takes 100 times as long as reading it from a cache. Most days have a single offset.
  const quarters = remembering(quarter => clockOffsetMs(quarter * quarterMs, timeZone))
  const days = remembering(day => {
    const first = clockOffsetMs(day * dayMs, timeZone)
    return first === clockOffsetMs((day + 1) * dayMs, timeZone) ? first : undefined
  })
  const offsetAt = (at: number): number =>
    days(Math.floor(at / dayMs)) ?? quarters(Math.floor(at / quarterMs))
  const [hours = 0, minutes = 0] = startsAt.split(':').map(Number)
  const beforeDayMs = hours * hourMs + minutes * minuteMs
  const dayAt = (at: number) => Math.floor((at + offsetAt(at) - beforeDayMs) / dayMs)
  return at => {
    const local = at + offsetAt(at)
    let day = dayAt(at)
    // Once a day has started, it continues even if the clocks go back to before its start time.
    if (offsetAt(at - mostSetBackMs) > offsetAt(at))
      for (let end = at - modulo(at, quarterMs); end > at - mostSetBackMs; end -= quarterMs)
        day = Math.max(day, dayAt(end - 1))
    return { at, day, weekday: weekdayOf(day), hour: Math.floor(modulo(local, dayMs) / hourMs) }
  }
}

/** Converts a date such as `2026-11-20` to days since 1970-01-01. */
export const dayNumber = (day: string): number => Date.parse(day) / dayMs

/** The inverse of `dayNumber`. */
export const dayText = (day: number): string => new Date(day * dayMs).toISOString().slice(0, 10)

/** The same instant and hour, assigned to another business day. */
export function onDay({ at, hour }: VenueMoment, businessDay: string): VenueMoment {
  const day = dayNumber(businessDay)
  return { at, day, weekday: weekdayOf(day), hour }
}

const weekdayOf = (day: number) => modulo(day + firstWeekday - 1, 7) + 1

/** Never negative, even for the negative day numbers before 1970. */
const modulo = (n: number, by: number) => ((n % by) + by) % by

/** Memoizes a function of one number, such as a day number. */
export function remembering<T>(ask: (n: number) => T): (n: number) => T {
  const known = new Map<number, T>()
  return n => {
    if (known.has(n)) return known.get(n) as T
    if (known.size >= mostRemembered) known.clear()
    const answer = ask(n)
    known.set(n, answer)
    return answer
  }
}
