import { useMemo } from 'react'
import { create } from 'zustand'
import type { ReportName } from '#shared/reports/reports'
import { columnOf, inUsualOrder, type ReportRow, type SortOrder, sortRows } from '../rules/table'
import type { ValueFormatContext } from '../rules/value-text'

const useOrders = create<Partial<Record<ReportName, SortOrder>>>(() => ({}))

export const useOrder = (name: ReportName) => useOrders(orders => orders[name])

/**
 * A report's rows in the user's chosen sort order, which applies to both the table and its exports.
 * @param isPartial the rows keep their usual order until they have all arrived
 */
export function useSorted(
  name: ReportName,
  rows: readonly ReportRow[],
  told: ValueFormatContext,
  isPartial: boolean,
) {
  const chosen = useOrder(name)
  const order = isPartial ? undefined : chosen
  const sorted = useMemo(
    () =>
      order ? sortRows(rows, columnOf(name, order.key), order.direction) : inUsualOrder(name, rows, told),
    [name, rows, order, told],
  )
  return { sorted, order, sortBy: (next: SortOrder) => useOrders.setState({ [name]: next }) }
}
