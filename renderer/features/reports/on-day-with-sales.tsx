import { type ReactNode, useMemo } from 'react'
import { CopyState } from './copy-state'
import { daysOf, plusDays, type ReportPeriod } from './rules/days'
import { useAsked } from './use-asked'
import { rowsOf, useReports } from './use-reports'
import { useVenueMoment } from './use-venue'

/**
 * Picks the initial day for a single-day page: the `usual` day or, if it has no sales, the latest day with sales in the
 * past four weeks. This lookup is skipped if the URL specifies a period.
 */
export function OnDayWithSales(props: {
  usual: 'today' | 'yesterday'
  children(opening: ReportPeriod): ReactNode
}) {
  const { usual, children } = props
  const [{ period, currency }] = useAsked()
  const { day: today } = useVenueMoment()
  const filter = { ...daysOf('28-days', today), ...(currency && { currency }) }
  const { pages, state } = useReports([{ names: ['by-day'], filter }])
  const opening = useMemo(() => {
    const days = rowsOf(pages?.[0], 'by-day').map(([day]) => String(day))
    return openingPeriod(usual, days, today)
  }, [pages, usual, today])
  return pages || period || state.status === 'failed' ? (
    children(opening)
  ) : (
    <CopyState state={{ phase: 'opening' }} />
  )
}

/**
 * The last day with sales on or before the `usual` day, as a named period if possible. Falls back to today if there have
 * been sales today.
 */
export function openingPeriod(
  usual: 'today' | 'yesterday',
  daysWithSales: readonly string[],
  today: string,
): ReportPeriod {
  const { until } = daysOf(usual, today)
  const last = daysWithSales
    .filter(day => day <= until)
    .sort()
    .at(-1)
  if (last === undefined) return daysWithSales.includes(today) ? 'today' : usual
  if (last === until) return usual
  return last === plusDays(today, -1) ? 'yesterday' : { from: last, until: last }
}
