import { lastDayOf } from '#shared/reports/months'
import { type Days, daysBefore, daysOf, monthsIn, type ReportPeriod, wholeMonthsIn } from './days'

/** What a period can be compared with. */
export const baselines = ['last-year', 'previous'] as const
export type Baseline = (typeof baselines)[number]

/** The earlier days that a period is compared with. */
export interface ComparisonPeriod {
  days: Days
  /** The last day corresponds to today, so it counts only up to the current time of day. */
  isUpToNow: boolean
}

/**
 * Days are compared with the same weekdays, because a Saturday sells more than a Monday. There are two exceptions.
 * Complete months are compared with complete months, so that the earlier amount matches that month's own report. The
 * period before the current month, quarter, season or year is the same part of the previous one.
 * @returns undefined if there is nothing to compare: for `everything`, and for days that are still to come
 */
export function comparisonOf(
  period: ReportPeriod,
  baseline: Baseline,
  today: string,
): ComparisonPeriod | undefined {
  const { from, until } = daysOf(period, today)
  if (period === 'everything' || from > today) return undefined
  const isRunning = until >= today
  const shown = { from, until: isRunning ? today : until }
  const wholeMonths = period === '28-days' ? undefined : wholeMonthsIn(shown)
  const months = baseline === 'last-year' ? wholeMonths && 12 : (monthsIn(period) ?? wholeMonths)
  if (!months)
    return { days: daysBefore(shown, baseline === 'last-year' ? 52 : undefined), isUpToNow: isRunning }
  const end = lastDayOf(shown.until, -months)
  const sameDate = `${end.slice(0, 8)}${today.slice(8)}`
  // A shorter month may have no date that corresponds to today, and then counts in full.
  const isUpToNow = isRunning && sameDate <= end
  return {
    days: { from: `${lastDayOf(from, -months).slice(0, 8)}01`, until: isUpToNow ? sameDate : end },
    isUpToNow,
  }
}

/** The relative change from `before` to `now`. Undefined unless `before` is positive. */
export function changeOf(now: number, before: number): number | undefined {
  return before > 0 ? now / before - 1 : undefined
}
