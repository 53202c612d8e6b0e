import { useMemo } from 'react'
import { useLocation, useSearch } from 'wouter'
import { addressOf, type ReportSelection, readAsked } from './rules/asked'
import type { ReportPeriod } from './rules/days'

/**
 * The URL parameters, and a setter that navigates to a new URL.
 * @param opening the default period, used if the URL has none
 */
export function useAsked(
  opening?: ReportPeriod,
): [asked: ReportSelection, ask: (asked: ReportSelection) => void] {
  const search = useSearch()
  const [path, navigate] = useLocation()
  const asked = useMemo(
    () => ({ ...(opening && { period: opening }), ...readAsked(search) }),
    [search, opening],
  )
  return [asked, next => navigate(addressOf(path, next))]
}
