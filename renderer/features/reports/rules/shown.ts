import { reports } from '#shared/reports/reports'
import { type PlainReport, reportPages } from '../pages'
import type { ReportSelection } from './asked'
import { leadOf } from './leads'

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
