import type { ReportName } from '#shared/reports/reports'
import { pathOf, type ReportPageSpec } from '../pages'
import { addressOf, type ReportSelection } from './asked'
import { columnOf, type ReportRow } from './table'

/**
 * The link for a row. It opens either an order, or another report filtered to that row for the same period.
 *
 * @param asked the current report's parameters, including its period
 */
export function leadOf(
  name: ReportName,
  { leadsTo }: Pick<ReportPageSpec, 'leadsTo'>,
  asked: ReportSelection,
): ((row: ReportRow) => string | undefined) | undefined {
  if (!leadsTo) return undefined
  if (typeof leadsTo === 'function') return row => leadsTo(row, asked)
  const valueIn = (row: ReportRow, column: string) => row[columnOf(name, column).at] ?? undefined
  if ('order' in leadsTo)
    return row => {
      const orderId = valueIn(row, leadsTo.order)
      return orderId === undefined ? undefined : `/orders/${orderId}`
    }
  return row => {
    const own = Object.entries(leadsTo.by).map(([part, column]) => [part, valueIn(row, column)])
    const known = own.filter(([, value]) => value !== undefined)
    const { day, ...others } = Object.fromEntries(known) as ReportSelection & { day?: string }
    const period = day === undefined ? {} : { period: { from: day, until: day } }
    return addressOf(pathOf(leadsTo.report), { ...asked, ...others, ...period })
  }
}
