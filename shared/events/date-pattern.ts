/* The dates of a production. Days (`2026-12-24`) and times (`19:30`) are as a clock in the venue shows them. */

/** A day as people name it. Without a month, it is that day of every month. */
export interface CalendarDay {
  day: number
  month?: number | undefined
  year?: number | undefined
}

/** The days from one to another, inclusive, and some times on them. */
export interface Dated {
  from: CalendarDay
  to: CalendarDay
  times: string[]
}

export interface DatePattern {
  /** The times of each weekday, Monday first. */
  week: string[][]
  /** Further performances. */
  also: Dated[]
  /** Performances that are left out. Without times, all of those days are. */
  not: Dated[]
}

const dayMs = 86_400_000
/** How far a pattern is followed to find a number of dates. */
const daysAtMost = 10 * 366

/** The number of a day's weekday, from 0 for Monday. */
export const weekdayOf = (day: string): number => (new Date(day.slice(0, 10)).getUTCDay() + 6) % 7

/** A local day, or day and time, so many days later. */
export const daysAfter = (local: string, days: number): string =>
  new Date(Date.parse(local.slice(0, 10)) + days * dayMs).toISOString().slice(0, 10) + local.slice(10)

/** The dates of a pattern (`2026-12-24T19:30`) in their order, from the day `first` on. */
export function* datesOf({ week, also, not }: DatePattern, first: string): Generator<string> {
  for (let n = 0; n < daysAtMost; n++) {
    const day = daysAfter(first, n)
    const further = also.flatMap(dated => (covers(dated, day) ? dated.times : []))
    const leftOut = not.filter(dated => covers(dated, day))
    for (const time of [...new Set([...(week[weekdayOf(day)] ?? []), ...further])].sort())
      if (!leftOut.some(({ times }) => times.length === 0 || times.includes(time))) yield `${day}T${time}`
  }
}

/** Whether a day is among the dated ones. Compares only what both ends name. Without a year, a span may run over New Year. */
export function covers({ from, to }: Dated, local: string): boolean {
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
