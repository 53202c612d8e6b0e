import { reportsText } from '../../../ui/text/later'
import type { Comparison } from './compare'
import { type Days, daysOf, lengthOf, type Period } from './days'
import { dayText } from './value-text'

/** `Today`, `Own dates` */
export function nameOfPeriod(period: Period): string {
  return typeof period === 'object' ? reportsText.filter.ownDays : reportsText.filter.periods[period]
}

/** `Today, Fri 20 Nov`, `Last 28 days, Sat 24 Oct – Fri 20 Nov`, `Everything`. */
export function periodText(period: Period, today: string): string {
  if (typeof period === 'object') return daysText(period)
  const name = nameOfPeriod(period)
  return period === 'everything' ? name : `${name}, ${daysText(daysOf(period, today))}`
}

export function daysText({ from, until }: Days): string {
  return from === until ? dayText(from) : `${dayText(from)} – ${dayText(until)}`
}

/** `Fri 13 Nov`, `All Fri 13 Nov` beside a day that is not over, `Before` */
export function nameOfComparison({ days, upTo }: Comparison): string {
  if (lengthOf(days) > 1) return reportsText.cards.before
  return upTo ? reportsText.cards.allOf(daysText(days)) : daysText(days)
}
