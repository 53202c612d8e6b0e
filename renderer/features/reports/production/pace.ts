import { runsText } from '../../../ui/text/later'
import type { ChartPoint } from '../charts/chart-data'
import { firstDay, lengthOf, plusDays } from '../rules/days'
import { columnOf, type ReportRow } from '../rules/table'
import { shareText } from '../rules/value-text'
import { ordersOf, type ProductionRun } from './runs'

export const paceFigures = ['sales', 'sold', 'full'] as const
export type PaceFigure = (typeof paceFigures)[number]

/** A run with its rows from the `run-pace` report. */
export interface Paced {
  run: ProductionRun
  rows: readonly ReportRow[]
}

/** Refunds made more than this many days after the last night share one point, so that they do not squash the chart. */
const daysDrawnAfter = 30

const daysAt = columnOf('run-pace', 'days').at
const daysToGo = ({ firstNight }: ProductionRun, day: string) =>
  lengthOf({ from: day, until: firstNight }) - 1
const daysIn = (paced: Paced | undefined) => paced?.rows.map(row => Number(row[daysAt])) ?? []

/** A run's cumulative total as it stood `days` days before the first night. */
const totalBy = (rows: Paced['rows'], figure: PaceFigure, days: number): number =>
  Number(rows.findLast(row => Number(row[daysAt]) >= days)?.[columnOf('run-pace', figure).at] ?? 0)

/** A smaller gap, in percentage points, is within the usual variation between productions. */
export const notableGap = 5

/** The verdict on a gap in share sold, given in whole percentage points. */
export const standingOf = (gap: number) =>
  Math.abs(gap) < notableGap ? 'even' : gap > 0 ? 'ahead' : 'behind'

/** Compares two runs by share sold, because a longer run is nearly always ahead in money and tickets. */
export function paceStatusOn(days: number, current: Paced['rows'], other: Paced['rows']): string {
  const [now, then] = [totalBy(current, 'full', days), totalBy(other, 'full', days)]
  const status = standingOf(Math.round(now * 100) - Math.round(then * 100))
  return `${runsText.pace.point(days)}: ${runsText.pace.standing[status](shareText(now), shareText(then))}.`
}

/** A day without sales repeats the previous total. Future days have no value. */
function totalsOn(axis: readonly number[], paced: Paced, figure: PaceFigure, today: string) {
  const reached = Math.min(daysToGo(paced.run, today), ...daysIn(paced))
  return axis.map(days => (days < reached ? null : totalBy(paced.rows, figure, days)))
}

/**
 * Returns a point for each day, with both runs aligned on their first nights. The points start the day before the
 * earliest sale of either run, and end at the current run's last night or last refund.
 */
export function pacePoints(
  current: Paced,
  other: Paced | undefined,
  figure: PaceFigure,
  today: string,
): (ChartPoint & { days: number })[] {
  const { run } = current
  const from = Math.max(0, ...daysIn(current), ...daysIn(other)) + 1
  const lastNight = daysToGo(run, run.lastNight)
  const to = Math.min(lastNight, ...daysIn(current).filter(days => days >= lastNight - daysDrawnAfter))
  const axis = Array.from({ length: from - to + 1 }, (_, n) => from - n)
  const latest = Math.min(...daysIn(current))
  if (latest < to) axis.push(latest)
  const before = other && totalsOn(axis, other, figure, today)
  const values = totalsOn(axis, current, figure, today)
  return axis.map((days, n) => {
    const value = values[n] ?? null
    const period = { from: firstDay, until: plusDays(run.firstNight, -days) }
    return {
      days,
      label: runsText.pace.day(days),
      value,
      ...(before && { before: before[n] ?? null }),
      ...(value !== null && { href: ordersOf(run, { period }) }),
    }
  })
}
