import { useMemo } from 'react'
import { create } from 'zustand'
import type { ReportName } from '#shared/reports/reports'
import { columnOf, inUsualOrder, type Order, type ReportRow, sortRows } from '../rules/table'
import type { Telling } from '../rules/value-text'

const useOrders = create<Partial<Record<ReportName, Order>>>(() => ({}))

/** A report's rows in the order that the reader chose. Its table and its exports share that order. */
export function useSorted(name: ReportName, rows: readonly ReportRow[], told: Telling) {
  const order = useOrders(orders => orders[name])
  const sorted = useMemo(
    () =>
      order ? sortRows(rows, columnOf(name, order.key), order.direction) : inUsualOrder(name, rows, told),
    [name, rows, order, told],
  )
  return { sorted, order, sortBy: (next: Order) => useOrders.setState({ [name]: next }) }
}
