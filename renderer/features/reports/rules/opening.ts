import { daysOf, type ReportPeriod, plusDays } from './days'

/** The last day with sales up to the `usual` one, by its name if it has one. Without any, today if it has sales. */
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
