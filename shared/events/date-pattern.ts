/* The dates of a production. Days (`2026-12-24`) and times (`19:30`) are as a clock in the venue shows them. */

/** A day as people name it. Without a month, it is that day of every month. */
export interface CalendarDay {
  day: number
  month?: number | undefined
  year?: number | undefined
  /** The weekday that was typed with it, from 0 for Monday. */
  weekday?: number | undefined
}

/** The days from one to another, inclusive. */
export type DateSpan = Record<'from' | 'to', CalendarDay>

/** A weekday in some weeks only: the nth or the last of each month, or every other one. */
export interface WeekdayRecurrence {
  weekday: number
  nth: number | 'last' | 'other'
}

/** Some days, and times on them. */
export type DateRule = (DateSpan | WeekdayRecurrence) & { times: string[] }

export interface DatePattern {
  /** The times of each weekday, Monday first. */
  week: string[][]
  /** Further performances. */
  also: DateRule[]
  /** Performances that are left out. Without times, all of those days are. */
  not: DateRule[]
  /** The pattern holds only from this day, and until that. */
  from?: CalendarDay
  until?: CalendarDay
}

const dayMs = 86_400_000
/** How far a pattern is followed to find a number of dates. */
const daysAtMost = 10 * 366

/** The number of a day's weekday, from 0 for Monday. */
export const weekdayOf = (day: string): number => (new Date(day.slice(0, 10)).getUTCDay() + 6) % 7

/** A local day, or day and time, so many days later. */
export const daysAfter = (local: string, days: number): string =>
  new Date(Date.parse(local.slice(0, 10)) + days * dayMs).toISOString().slice(0, 10) + local.slice(10)

/** A day without a year that lies so shortly before the first day is not taken for next year's. */
const lookBackDays = 60

/** The day (`2026-12-24`) that a named day means in a run that begins on `first`. */
export function dayNamed(named: CalendarDay, first: string): string {
  let day = named.year ? `${named.year}-01-01` : daysAfter(first, named.month ? -lookBackDays : 0)
  for (let n = 0; n < daysAtMost && !isInSpan({ from: named, to: named }, day); n++) day = daysAfter(day, 1)
  return day
}

/** The pattern's first day: `first`, unless it names a later one. */
export function beginningOf({ from }: DatePattern, first: string): string {
  const named = from ? dayNamed(from, first) : first
  return named > first ? named : first
}

/** The dates of a pattern (`2026-12-24T19:30`) in their order, from the day `first` on. */
export function* datesOf(pattern: DatePattern, first: string): Generator<string> {
  const { week, also, not, until } = pattern
  const beginning = beginningOf(pattern, first)
  const last = until && dayNamed(until, beginning)
  for (let n = 0; n < daysAtMost; n++) {
    const day = daysAfter(beginning, n)
    if (last && day > last) return
    const further = also.flatMap(dated => (covers(dated, day, beginning) ? dated.times : []))
    const leftOut = not.filter(dated => covers(dated, day, beginning))
    for (const time of [...new Set([...(week[weekdayOf(day)] ?? []), ...further])].sort())
      if (!leftOut.some(({ times }) => times.length === 0 || times.includes(time))) yield `${day}T${time}`
  }
}

/** Whether a day is among the dated ones. Every other week counts from `beginning`. */
export function covers(dated: DateRule, day: string, beginning: string): boolean {
  if ('from' in dated) return isInSpan(dated, day)
  if (weekdayOf(day) !== dated.weekday) return false
  if (dated.nth === 'other') return ((Date.parse(day) - Date.parse(beginning)) / dayMs) % 14 < 7
  if (dated.nth === 'last') return daysAfter(day, 7).slice(5, 7) !== day.slice(5, 7)
  return Math.ceil(Number(day.slice(8)) / 7) === dated.nth
}

/** Compares only what both ends name. Without a year, a span may run over New Year. */
function isInSpan({ from, to }: DateSpan, local: string): boolean {
  const [year = 0, month = 0, day = 0] = local.split('-').map(Number)
  const rank = (of: CalendarDay) =>
    of.day +
    (from.month && to.month ? (of.month ?? 0) * 100 : 0) +
    (from.year && to.year ? (of.year ?? 0) * 10_000 : 0)
  return isWithin(rank({ year, month, day }), rank(from), rank(to))
}

/** Whether `n` is in a span that begins again at its lowest number where `to` is below `from`. */
export const isWithin = (n: number, from: number, to: number): boolean =>
  from <= to ? from <= n && n <= to : from <= n || n <= to
