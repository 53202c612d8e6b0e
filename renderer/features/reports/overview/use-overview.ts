import { useMemo } from 'react'
import type { ReportName } from '#shared/reports/reports'
import type { Targets } from '#shared/reports/targets'
import { terminal } from '../../../transport'
import { overviewText } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'
import { filterOf, ofWholeVenue, type ReportSelection } from '../rules/asked'
import { type Baseline, comparisonOf } from '../rules/compare'
import { type Days, daysOf, lengthOf, monthOf, type ReportPeriod } from '../rules/days'
import { narrowedTo } from '../rules/narrowed'
import { comparisonText, daysText } from '../rules/period-text'
import { rowsOf, useReports } from '../use-reports'
import { useTelling, useVenueMoment } from '../use-venue'
import { runningTarget, runningTotal, stepsReportOf } from './running-total'

export const usual = 'week'
export type OverviewFigures = ReturnType<typeof useOverview>

/** For the current month, the axis runs to the last day to show the target. For `everything`, it starts at the first sale. */
function axisOf(period: ReportPeriod, today: string, firstSale = today): Days {
  if (period === 'month') return monthOf(today)
  return period === 'everything' ? { from: firstSale, until: today } : daysOf(period, today)
}

/** Loads the period's sales, the earlier sales that they are compared with, and the venue's balances. */
export function useOverview(asked: ReportSelection, baseline: Baseline) {
  const moment = useVenueMoment()
  const { day: today } = moment
  const { period = usual } = asked
  const filter = filterOf(asked, usual, today)
  const before = useMemo(() => comparisonOf(period, baseline, today), [period, baseline, today])
  const report = stepsReportOf(axisOf(period, today, filter.from))
  const names: ReportName[] = ['overview', report]
  const reading = useReports([
    { names, filter },
    { names: ['advance', 'receivables'], filter: filterOf(ofWholeVenue(asked), usual, today) },
    ...(before ? [{ names, filter: { ...filter, ...before.days, isUpToNow: before.isUpToNow } }] : []),
  ])
  const [now, balances, earlier] = reading.pages ?? []
  const told = useTelling(now?.currency)
  const { answer: targets, run: readTargets } = useRead(
    async () => (await terminal.reports.targets({})).months,
    now?.revision,
  )
  // Targets are venue-wide and cannot be split between productions.
  const isWholeVenue = !(asked.productionId || asked.eventId || asked.eventType || narrowedTo(asked).length)
  // The targets are read again with every answer. As text, they redraw the chart only if they have changed.
  const targetsText = JSON.stringify((isWholeVenue && targets) || {})
  const running = useMemo(() => {
    if (!now) return undefined
    const rows = rowsOf(now, report)
    const days = axisOf(period, moment.day, rows[0]?.[0]?.toString())
    const { byDay: target, missingOn } = runningTarget(
      JSON.parse(targetsText) as Targets,
      told.currency,
      days,
    )
    const then = before && { days: before.days, rows: rowsOf(earlier, report) }
    return {
      chart: runningTotal({ days, report, rows, earlier: then, target, now: moment, asked, told }),
      targetMinor: target[lengthOf({ ...days, until: filter.until }) - 1],
      missingOn,
    }
  }, [now, earlier, before, report, period, moment, asked, told, targetsText, filter.until])
  const legend = before &&
    now && {
      now: daysText(filter),
      before: comparisonText(before, now.at, told.timeZone),
      target: running?.targetMinor === undefined ? undefined : overviewText.target.name,
    }
  return {
    reading,
    now,
    earlier,
    balances,
    filter,
    told,
    running,
    legend,
    targets,
    readTargets,
    isWholeVenue,
  }
}
