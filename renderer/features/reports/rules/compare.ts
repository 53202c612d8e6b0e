import type { ReportValue } from '#shared/reports/value'
import {
  type Days,
  daysBefore,
  daysOf,
  type HouseDays,
  type HouseMoment,
  lengthOf,
  monthOf,
  type Period,
  placeInDay,
  plusDays,
  weekdayOf,
} from './days'

/** The period that another is compared with. */
export interface Comparison {
  days: Days
  /** Both periods are compared up to this moment, if the shown period is not over. */
  upTo: HouseMoment | undefined
}

/** @returns undefined for the period `everything`, which has nothing before it */
export function comparisonOf(period: Period, shown: Days, now: HouseMoment): Comparison | undefined {
  if (period === 'everything') return undefined
  if (period === 'year') return { days: daysBefore(shown, 52), upTo: undefined }
  // The hourly report cannot tell two Fridays apart, so a period longer than a week is compared as a whole.
  const isRunning = shown.until === now.day && lengthOf(shown) <= 7
  if (isRunning) return { days: daysBefore(shown), upTo: now }
  return { days: monthBefore(period, shown) ?? daysBefore(shown), upTo: undefined }
}

/** For a month, the one before it: all of it, or as many days as this month has had. */
function monthBefore(period: Period, shown: Days): Days | undefined {
  const month = monthOf(shown.from)
  const before = daysOf('last-month', shown.from)
  if (period !== '28-days' && shown.from === month.from && shown.until === month.until) return before
  if (period !== 'month') return undefined
  return { ...before, until: plusDays(before.from, Math.min(lengthOf(shown), lengthOf(before)) - 1) }
}

/** How much more or less `now` is than `before`, as a share of it; undefined where there was nothing before. */
export function changeOf(now: number, before: number): number | undefined {
  return before > 0 ? now / before - 1 : undefined
}

export interface Sold {
  tickets: number
  grossMinor: number
}

/**
 * The sales of the completed hours, from rows of the report `by-hour`. An unfinished day is compared with the same
 * hours of an earlier day: against the whole day, every morning would look like a disaster.
 */
export function soldByNow(
  rows: readonly ReportValue[][],
  { day, hour }: HouseMoment,
  house: Pick<HouseDays, 'businessDayStartsAt'>,
): Sold {
  const today = weekdayOf(day)
  const isOver = (row: readonly ReportValue[]) =>
    row[0] !== today || placeInDay(Number(row[1]), house) < placeInDay(hour, house)
  return rows.filter(isOver).reduce<Sold>(
    (sum, [, , tickets, gross]) => ({
      tickets: sum.tickets + Number(tickets),
      grossMinor: sum.grossMinor + Number(gross),
    }),
    { tickets: 0, grossMinor: 0 },
  )
}
