import { daysOf, plusDays, type ReportPeriod } from './days'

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
