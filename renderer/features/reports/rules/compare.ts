import { sum } from '#shared/orders/worth'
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
  const isShort = shown.until === now.day && lengthOf(shown) <= 7
  const days =
    period === 'year' ? daysBefore(shown, 52) : (!isShort && monthBefore(period, shown)) || daysBefore(shown)
  // A shorter month has no day to set against today.
  const isRunning = shown.until === now.day && lengthOf(days) === lengthOf(shown)
  return { days, upTo: isRunning ? now : undefined }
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
 * What a period's last day sold from this hour on, from its rows of the report `by-hour`. An unfinished day is compared
 * with the same hours of an earlier day: against the whole day, every morning would look like a disaster.
 */
export function soldFrom(
  rows: readonly ReportValue[][],
  hour: number,
  house: Pick<HouseDays, 'businessDayStartsAt'>,
): Sold {
  const later = rows.filter(row => placeInDay(Number(row[1]), house) >= placeInDay(hour, house))
  return { tickets: sum(later.map(row => Number(row[2]))), grossMinor: sum(later.map(row => Number(row[3]))) }
}
