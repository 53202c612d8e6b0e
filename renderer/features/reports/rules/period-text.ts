import { dayAndYear } from '../../../ui/dates'
import { overviewText, reportPeriodText } from '../../../ui/text/later'
import type { ComparisonPeriod } from './compare'
import { type Days, daysOf, lengthOf, type ReportPeriod, wholeMonthsIn } from './days'
import { dayText, monthsText } from './value-text'

/** `Today`, `October 2026`, `Custom dates` */
export function nameOfPeriod(period: ReportPeriod): string {
  if (typeof period !== 'object') return reportPeriodText.periods[period]
  return wholeMonthsIn(period) ? monthsText(period) : reportPeriodText.ownDays
}

const dateOf = (day: string) => dayAndYear(`${day}T12:00Z`, 'UTC')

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

/** `Fri 13 Nov`, or `All Fri 13 Nov` if the current day is still in progress, or a range of days. */
export function nameOfComparison({ days, upTo }: ComparisonPeriod): string {
  if (lengthOf(days) > 1) return daysText(days)
  return upTo ? overviewText.cards.allOf(daysText(days)) : daysText(days)
}
