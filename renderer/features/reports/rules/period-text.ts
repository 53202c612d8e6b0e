import { dayAndYear, timeOfDay } from '../../../ui/dates'
import { reportPeriodText } from '../../../ui/text/later'
import type { ComparisonPeriod } from './compare'
import { type Days, daysOf, type ReportPeriod, wholeMonthsIn } from './days'
import { dayText, monthsText } from './value-text'

/** `Today`, `October 2026`, `Custom dates` */
function nameOfPeriod(period: ReportPeriod): string {
  if (typeof period !== 'object') return reportPeriodText.periods[period]
  return wholeMonthsIn(period) ? monthsText(period) : reportPeriodText.ownDays
}

const dateOf = (day: string) => dayAndYear(day, 'UTC')

/** Includes the dates, because printouts and files are kept: `Today, 20 Nov 2026`, `Everything, … – 20 Nov 2026`. */
export function periodText(period: ReportPeriod, today: string): string {
  const { from, until } = daysOf(period, today)
  const first = period === 'everything' ? '…' : dateOf(from)
  const dates = from === until ? first : `${first} – ${dateOf(until)}`
  return typeof period === 'object' ? dates : `${nameOfPeriod(period)}, ${dates}`
}

export function daysText({ from, until }: Days): string {
  return from === until ? dayText(from) : `${dayText(from)} – ${dayText(until)}`
}

/**
 * The days that a period is compared with: `Mon 17 Nov 2025 – Fri 21 Nov 2025, up to 12:59`.
 * @param at when the figures were read
 */
export function comparisonText({ days, isUpToNow }: ComparisonPeriod, at: string, timeZone: string): string {
  return isUpToNow ? reportPeriodText.upTo(daysText(days), timeOfDay(at, timeZone)) : daysText(days)
}
