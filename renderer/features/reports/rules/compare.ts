import type { ReportPage } from '#shared/reports/contract'
import {
  type Days,
  daysBefore,
  daysOf,
  lengthOf,
  monthsUntil,
  type ReportPeriod,
  placeInDay,
  plusDays,
  type BusinessDaySettings,
  type DayAndHour,
  wholeMonthsIn,
} from './days'
import { columnOf, sumOf } from './table'

/** The period that another is compared with. */
export interface ComparisonPeriod {
  days: Days
  /** Both periods are compared up to this moment, if the shown period is not over. */
  upTo: DayAndHour | undefined
}

/** @returns undefined for the period `everything`, which has nothing before it */
export function comparisonOf(period: ReportPeriod, shown: Days, now: DayAndHour): ComparisonPeriod | undefined {
  if (period === 'everything') return undefined
  const isShort = shown.until === now.day && lengthOf(shown) <= 7
  const days =
    period === 'year' ? daysBefore(shown, 52) : (!isShort && monthsBefore(period, shown)) || daysBefore(shown)
  // A shorter month has no day to set against today.
  const isRunning = shown.until === now.day && lengthOf(days) === lengthOf(shown)
  return { days, upTo: isRunning ? now : undefined }
}

/** For whole months, as many before them. For this month, as many days of the last one as it has had. */
function monthsBefore(period: ReportPeriod, shown: Days): Days | undefined {
  const months = period !== '28-days' && wholeMonthsIn(shown)
  if (months) return monthsUntil(shown.from, months, 1)
  const before = daysOf('last-month', shown.from)
  if (period !== 'month') return undefined
  return { ...before, until: plusDays(before.from, Math.min(lengthOf(shown), lengthOf(before)) - 1) }
}

/** How much more or less `now` is than `before`, as a share of it; undefined where there was nothing before. */
export function changeOf(now: number, before: number): number | undefined {
  return before > 0 ? now / before - 1 : undefined
}

export interface SalesTotals {
  tickets: number
  grossMinor: number
  netMinor: number
}

/**
 * What a period's last day sold from this hour on. An unfinished day is compared with the same hours of an earlier day:
 * against the whole day, every morning would look like a disaster.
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
