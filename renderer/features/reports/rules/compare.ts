import type { ReportPage } from '#shared/reports/contract'
import {
  type BusinessDaySettings,
  type DayAndHour,
  type Days,
  daysBefore,
  daysOf,
  lengthOf,
  monthsUntil,
  placeInDay,
  plusDays,
  type ReportPeriod,
  wholeMonthsIn,
} from './days'
import { columnOf, sumOf } from './table'

/** The baseline period for a comparison. */
export interface ComparisonPeriod {
  days: Days
  /** The cut-off for comparing both periods, if the current period is still in progress. */
  upTo: DayAndHour | undefined
}

/** @returns undefined for the period `everything`, which has nothing before it */
export function comparisonOf(
  period: ReportPeriod,
  shown: Days,
  now: DayAndHour,
): ComparisonPeriod | undefined {
  if (period === 'everything') return undefined
  const isShort = shown.until === now.day && lengthOf(shown) <= 7
  const days =
    period === 'year' ? daysBefore(shown, 52) : (!isShort && monthsBefore(period, shown)) || daysBefore(shown)
  // A shorter month may have no day that corresponds to today.
  const isRunning = shown.until === now.day && lengthOf(days) === lengthOf(shown)
  return { days, upTo: isRunning ? now : undefined }
}

/**
 * For a period of whole months, returns the same number of months just before it. For the current month, returns the same
 * days of last month.
 */
function monthsBefore(period: ReportPeriod, shown: Days): Days | undefined {
  const months = period !== '28-days' && wholeMonthsIn(shown)
  if (months) return monthsUntil(shown.from, months, 1)
  const before = daysOf('last-month', shown.from)
  if (period !== 'month') return undefined
  return { ...before, until: plusDays(before.from, Math.min(lengthOf(shown), lengthOf(before)) - 1) }
}

/** The relative change from `before` to `now`. Undefined unless `before` is positive. */
export function changeOf(now: number, before: number): number | undefined {
  return before > 0 ? now / before - 1 : undefined
}

export interface SalesTotals {
  tickets: number
  grossMinor: number
  netMinor: number
}

/**
 * The sales on a period's last day from the given hour onwards. A day in progress is compared with the same hours of an
 * earlier day. Compared with a whole day, every morning would look like a disaster.
 */
export function soldFrom(
  byTime: ReportPage['reports'][number]['rows'],
  hour: number,
  venue: Pick<BusinessDaySettings, 'businessDayStartsAt'>,
): SalesTotals {
  const { at } = columnOf('by-time', 'hour')
  const since = byTime.filter(row => placeInDay(Number(row[at]), venue) >= placeInDay(hour, venue))
  const later = (key: string) => sumOf(since, columnOf('by-time', key))
  return { tickets: later('sold'), grossMinor: later('gross'), netMinor: later('net') }
}
