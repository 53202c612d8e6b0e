import { reports } from '#shared/reports/reports'
import { type PlainReport, reportPages } from '../pages'
import type { ReportSelection } from './asked'
import { leadOf } from './leads'

const ofProduction: Record<string, string> = { event: 'production', starts: 'first' }

/**
 * Determines what a view shows: productions or their dates, the chart type, and the links for the rows and the chart.
 * @param asked the parameters, including the view's period
 */
export function shownIn(view: PlainReport, { rows: wanted, ...asked }: ReportSelection) {
  const { shows = view, byProduction, chart, leadsTo, period, hasNoOrders } = reportPages[view]
  const rows = wanted ?? (asked.productionId || asked.eventId ? 'dates' : 'productions')
  const summed = rows === 'productions' && byProduction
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
    rows,
    plan: chart && summed ? { ...chart, by: chart.by.map(key => ofProduction[key] ?? key) } : chart,
    rowLink,
    chartLink: hasNoOrders ? rowLink : leadOf(name, { leadsTo: { report: 'orders', by } }, ofOrders),
  }
}
