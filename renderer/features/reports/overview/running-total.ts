import { type Targets, targetKey } from '#shared/reports/targets'
import { overviewText } from '../../../ui/text/later'
import type { Points } from '../charts/chart-data'
import { pathOf } from '../pages'
import { addressOf, type ReportSelection } from '../rules/asked'
import { type DayAndHour, type Days, eachDay, lengthOf, monthOf, placeInDay } from '../rules/days'
import { columnOf, type ReportRow } from '../rules/table'
import { dayText, moneyText, type ValueFormatContext, valueText, wholeMoneyText } from '../rules/value-text'

/** The running total is by hour for a single day, and by day for a longer period. */
export const stepsReportOf = (days: Days) => (lengthOf(days) === 1 ? 'by-time' : 'by-day')

interface RunningTotalSource {
  /** The days on the axis, which may extend beyond today. */
  days: Days
  report: 'by-time' | 'by-day'
  rows: readonly ReportRow[]
  earlier: { days: Days; rows: readonly ReportRow[] } | undefined
  /** The cumulative target for each day. Empty if there is no target. */
  target: readonly number[]
  now: DayAndHour
  asked: ReportSelection
  told: ValueFormatContext
}

/**
 * Cumulative net sales, alongside the earlier period and the target. Both sales lines stop at the present. Each point links
 * to the orders for its day or hour.
 */
export function runningTotal(source: RunningTotalSource): Points {
  const { report, rows, earlier, told } = source
  const { against: _against, ...asked } = source.asked
  const { at } = columnOf(report, 'net')
  const netOf = (rows: readonly ReportRow[] = []) => new Map(rows.map(row => [row[0], Number(row[at])]))
  const [sold, soldBefore] = [netOf(rows), netOf(earlier?.rows)]
  const exact = (minor: number) => moneyText(minor, told.currency)
  let [sum, sumBefore] = [0, 0]
  const points = (report === 'by-day' ? daySteps : hourSteps)(source).map(step => {
    const added = sold.get(step.key)
    sum += added ?? 0
    for (const key of step.keysBefore) sumBefore += soldBefore.get(key) ?? 0
    const isToCome = step.isToCome && added === undefined
    return {
      label: step.label,
      value: isToCome ? null : sum,
      ...(earlier && !isToCome && { before: sumBefore }),
      ...(step.target !== undefined && { target: step.target }),
      ...(added !== undefined && {
        note: overviewText.running.added(exact(added)),
        href: addressOf(pathOf('orders'), { ...asked, ...step.narrowed }),
      }),
    }
  })
  const figure = overviewText.running.title
  const text = (minor: number) => wholeMoneyText(minor, told.currency)
  return { as: 'line', figure, points, exact, text, description: `${figure}: ${exact(sum)}` }
}

interface RunningTotalStep {
  /** The step's day or hour, and the earlier days or hours that it is compared with. */
  key: string | number
  keysBefore: (string | number)[]
  label: string
  isToCome: boolean
  target: number | undefined
  narrowed: ReportSelection
}

function daySteps({ days, earlier, target, now }: RunningTotalSource): RunningTotalStep[] {
  const before = earlier ? eachDay(earlier.days) : []
  return eachDay(days).map((day, n) => ({
    key: day,
    // The last day absorbs the extra days of a longer month, so that both lines end at their totals.
    keysBefore: before.slice(n, day === days.until || day === now.day ? undefined : n + 1),
    label: dayText(day),
    isToCome: day > now.day,
    target: target[n],
    narrowed: { period: { from: day, until: day } },
  }))
}

const hourSteps = ({ days, target, now, told }: RunningTotalSource): RunningTotalStep[] =>
  Array.from({ length: 24 }, (_, hour) => hour)
    .sort((one, other) => placeInDay(one, told) - placeInDay(other, told))
    .map((hour, place) => ({
      key: hour,
      keysBefore: [hour],
      label: valueText(hour, 'hour', told),
      isToCome: days.until === now.day && place > placeInDay(now.hour, told),
      target: target[0],
      narrowed: { period: { from: days.from, until: days.until }, hour },
    }))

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
