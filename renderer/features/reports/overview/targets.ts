import { type Targets, targetKey } from '#shared/reports/targets'
import { type Days, eachDay, lengthOf, monthOf } from '../rules/days'

/**
 * The cumulative target at the end of each day. A month's target is spread evenly over its days.
 * @returns `missingOn` if a month has no target, because a partial target would make sales look too good. It is the first
 * day without a target.
 */
export function runningTarget(
  targets: Targets,
  currency: string,
  days: Days,
): { byDay: number[]; missingOn?: string } {
  const byDay: number[] = []
  let sum = 0
  for (const day of eachDay(days)) {
    const ofMonth = targets[targetKey(currency, day)]
    if (ofMonth == null) return { byDay: [], missingOn: day }
    sum += ofMonth / lengthOf(monthOf(day))
    byDay.push(Math.round(sum))
  }
  return { byDay }
}
