import { useLocation, useSearch } from 'wouter'
import type { CustomerFilter } from '#shared/reports/audience'
import { personPath } from '../../../ui/paths'
import { conditionsIn, filterOf, listAddress, type ReportSelection } from '../rules/asked'
import type { ReportRow } from '../rules/table'
import { useTable } from '../table/use-table'
import { useAsked } from '../use-asked'
import { rowsOf } from '../use-reports'
import { useTelling, useVenueMoment } from '../use-venue'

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
  const period = (hasPeriod && asked.period) || 'everything'
  const filter = { ...filterOf({ ...asked, period }, 'everything', today), ...who }
  const reading = useTable('customers', [{ names: ['customers', 'audience'], filter }])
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
    sums: { total, once, returned, spent, saidYes },
    told: useTelling(answer?.currency),
    onAsk: (next: ReportSelection) => navigate(listAddress(path, next, given)),
    onWho: (next: CustomerFilter) => navigate(listAddress(path, asked, next)),
  }
}
export type List = ReturnType<typeof useList>
