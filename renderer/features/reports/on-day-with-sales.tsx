import { type ReactNode, useMemo } from 'react'
import { CopyState } from './copy-state'
import { daysOf, type ReportPeriod } from './rules/days'
import { openingPeriod } from './rules/opening'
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
