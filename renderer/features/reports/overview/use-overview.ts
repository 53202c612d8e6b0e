import { useMemo } from 'react'
import type { ReportName } from '#shared/reports/reports'
import { terminal } from '../../../transport'
import { overviewText } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'
import { filterOf, type ReportSelection } from '../rules/asked'
import { comparisonOf } from '../rules/compare'
import { type Days, daysOf, lengthOf, monthOf, type ReportPeriod } from '../rules/days'
import { narrowedTo } from '../rules/narrowed'
import { nameOfComparison, nameOfPeriod } from '../rules/period-text'
import { shownIn } from '../rules/shown'
import { rowsOf, useReports } from '../use-reports'
import { useTelling, useVenueMoment } from '../use-venue'
import { runningTotal, stepsReportOf } from './running-total'
import { runningTarget } from './targets'

export const usual = '28-days'
export type OverviewFigures = ReturnType<typeof useOverview>

/** For the current month, the axis runs to the last day to show the target. For `everything`, it starts at the first sale. */
function axisOf(period: ReportPeriod, today: string, firstSale = today): Days {
  if (period === 'month') return monthOf(today)
  return period === 'everything' ? { from: firstSale, until: today } : daysOf(period, today)
}

/** Loads all the data for the overview. */
export function useOverview(asked: ReportSelection) {
  const moment = useVenueMoment()
  const { period = usual } = asked
  const filter = filterOf(asked, usual, moment.day)
  const before = useMemo(() => comparisonOf(period, daysOf(period, moment.day), moment), [period, moment])
  const table = shownIn('by-event', asked)
  const report = stepsReportOf(axisOf(period, moment.day, filter.from))
  const compared: ReportName[] = [...new Set(['overview', 'by-event-type', report, 'by-time'] as const)]
  const lastDayOf = ({ until }: Days) => ({
    names: ['by-time' as const],
    filter: { ...filter, from: until, until },
  })
  const reading = useReports([
    { names: [...compared, table.name, 'received'], filter },
    { names: ['by-hour'], filter: { ...filter, ...daysOf('28-days', moment.day) } },
    ...(before ? [{ names: compared, filter: { ...filter, ...before.days } }] : []),
    ...(before?.upTo ? [lastDayOf(filter), lastDayOf(before.days)] : []),
  ])
  const [now, lately, earlier, lastDay, earlierLastDay] = reading.pages ?? []
  const told = useTelling(now?.currency)
  const { answer: targets, run: readTargets } = useRead(
    async () => (await terminal.reports.targets({})).months,
    now?.revision,
  )
  // Targets and payments are venue-wide and cannot be split between productions.
  const isWholeVenue = !(asked.productionId || asked.eventId || asked.eventType || narrowedTo(asked).length)
  const running = useMemo(() => {
    if (!now) return undefined
    const rows = rowsOf(now, report)
    const days = axisOf(period, moment.day, rows[0]?.[0]?.toString())
    const { byDay: target, missingOn } = runningTarget((isWholeVenue && targets) || {}, told.currency, days)
    const then = before && { days: before.days, rows: rowsOf(earlier, report) }
    return {
      chart: runningTotal({ days, report, rows, earlier: then, target, now: moment, asked, told }),
      targetMinor: target[lengthOf({ ...days, until: filter.until }) - 1],
      missingOn,
    }
  }, [now, earlier, before, report, period, moment, asked, told, targets, isWholeVenue, filter.until])
  const target = running?.targetMinor === undefined ? undefined : overviewText.target.name
  const legend = before && { now: nameOfPeriod(period), before: nameOfComparison(before), target }
  return {
    reading,
    now,
    lately,
    earlier,
    lastDays: { now: lastDay, earlier: earlierLastDay },
    before,
    filter,
    table,
    told,
    running,
    legend,
    targets,
    readTargets,
    isWholeVenue,
  }
}
