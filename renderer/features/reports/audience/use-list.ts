import { useState } from 'react'
import { useLocation, useSearch } from 'wouter'
import type { CustomerFilter } from '#shared/reports/audience'
import { personPath } from '../../../ui/paths'
import { conditionsIn, filterOf, listAddress, type ReportSelection } from '../rules/asked'
import type { ReportRow } from '../rules/table'
import { useAsked } from '../use-asked'
import { rowsOf, useReports } from '../use-reports'
import { useTelling, useVenueMoment } from '../use-venue'

/** Limit the initial rows: a large venue has tens of thousands of customers, which would make every filter change slow. */
const shownAtFirst = 1_000

export const customerOf = ([username]: ReportRow) => personPath(String(username))

/**
 * The customers selected by the URL, with their totals.
 * @param usual the view's default conditions, which the URL can override
 * @param hasPeriod whether the view filters by period
 */
export function useList(usual: CustomerFilter, hasPeriod = true) {
  const [path, navigate] = useLocation()
  const [asked] = useAsked()
  const given = conditionsIn(useSearch())
  const who = { ...usual, ...given }
  const { day: today } = useVenueMoment()
  const [showsAll, setShowsAll] = useState(false)
  const period = (hasPeriod && asked.period) || 'everything'
  const filter = { ...filterOf({ ...asked, period }, 'everything', today), ...who }
  const reading = useReports([
    {
      names: ['customers', 'audience'],
      filter: { ...filter, ...(!showsAll && { mostCustomers: shownAtFirst }) },
    },
  ])
  const [answer] = reading.pages ?? []
  const [total = 0, once = 0, returned = 0, spent = 0, saidYes = 0] =
    rowsOf(answer, 'audience')[0]?.map(Number) ?? []
  return {
    ...reading,
    asked,
    who,
    today,
    period,
    filter,
    answer,
    rows: rowsOf(answer, 'customers'),
    sums: { total, once, returned, spent, saidYes },
    told: useTelling(answer?.currency),
    onAsk: (next: ReportSelection) => navigate(listAddress(path, next, given)),
    onWho: (next: CustomerFilter) => navigate(listAddress(path, asked, next)),
    showAll: () => setShowsAll(true),
  }
}
export type List = ReturnType<typeof useList>
