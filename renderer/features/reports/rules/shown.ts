import { type ReportName, reports } from '#shared/reports/reports'
import { type PlainReport, pathOf, type ReportPageSpec, reportPages } from '../pages'
import { addressOf, type ReportSelection } from './asked'
import { columnOf, type ReportRow } from './table'

const ofProduction: Record<string, string> = { event: 'production', starts: 'first' }

/** Reports have a row for each production, or for each date once a production is selected. */
export const rowKindOf = ({ rows, productionId, eventId }: ReportSelection) =>
  rows ?? (productionId || eventId ? 'dates' : 'productions')

/**
 * Determines what a view shows: productions or their dates, the chart type, and the links for the rows and the chart.
 * @param asked the parameters, including the view's period
 */
export function shownIn(view: PlainReport, selection: ReportSelection) {
  const { rows: _rows, ...asked } = selection
  const { shows = view, byProduction, chart, leadsTo, period } = reportPages[view]
  const summed = rowKindOf(selection) === 'productions' && byProduction
  const name = summed || shows
  const ofDate = leadsTo && 'by' in leadsTo ? leadsTo.by : {}
  const by = summed
    ? { productionId: 'productionId', ...('priceKey' in reports[name] && { priceKey: 'priceKey' }) }
    : ofDate
  const ofOrders: ReportSelection = period === 'none' ? { ...asked, period: 'everything' } : asked
  const isToOrders = leadsTo && 'report' in leadsTo && leadsTo.report === 'orders'
  const rowLink = summed
    ? leadOf(name, { leadsTo: { report: view, by } }, { ...asked, rows: 'dates' })
    : leadOf(name, reportPages[view], isToOrders ? ofOrders : asked)
  return {
    name,
    plan: chart && summed ? { ...chart, by: chart.by.map(key => ofProduction[key] ?? key) } : chart,
    rowLink,
    // A row with its own kind of link is not based on orders.
    chartLink:
      typeof leadsTo === 'function' ? rowLink : leadOf(name, { leadsTo: { report: 'orders', by } }, ofOrders),
  }
}

/**
 * The link for a row. It opens either an order, or another report filtered to that row for the same period.
 *
 * @param asked the current report's parameters, including its period
 */
function leadOf(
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
