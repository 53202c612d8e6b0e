import type { Order } from '#shared/orders/order'
import type { ReportName } from '#shared/reports/reports'
import { fromTheNewest } from '../../cluster/etcd/from-the-newest'
import type { Connection } from '../../cluster/etcd/model'
import { keepOnly, type WarehouseSnapshot, withCopyNow } from '../../data/warehouse/read-now'
import { summarySheets } from '../../data/warehouse/summary/workbook'
import type { Log } from '../../platform/logging/log'
import { accountFigures } from './accounts'
import { audienceFigures } from './audience'
import { type CashFigure, cashFigures } from './drawers'
import type { EntryTime } from './entries'
import { dayName, figuresOf } from './figures'
import { withImportsAsSteps } from './imported'
import { addTo, checks, type ReportedFigures, reported, type Scope } from './reported'
import { statementFigures } from './statements'
import { storedAt } from './stored'
import { taxFigures } from './tax'
import { yieldFigures } from './yield'

/** A figure as a report shows it (`says`), and as computed from the orders (`right`). */
interface FigureComparison extends Scope {
  report: ReportName
  row: string
  column: string
  says: number
  right: number
}

/** A figure on which the report and the orders disagree. */
export interface Difference extends Omit<FigureComparison, 'report'> {
  report: ReportName | CashFigure['report']
  /** The numbers of the first few orders that cause the difference. */
  orders: string[]
}

type OnProgress = (done: number, total: number) => void

/** The number of days whose summaries are checked. The most recent days with sales are used. */
const summaryDays = 7
/** How many differences are traced, and how many orders are listed for each. Tracing reads the reports many times. */
export const traced = { differences: 5, orders: 3 }

/** Recalculates the reports, drawers and accounts from the stored data, and compares them figure by figure. */
export const checkFigures = (
  connection: Connection,
  log: Log,
  onProgress?: OnProgress,
  onAgain?: () => void,
) =>
  fromTheNewest(() => withCopyNow(connection, log, copy => checkCopy(connection, copy, onProgress)), onAgain)

/** Like `checkFigures`, but uses an existing reporting database. Tracing a difference removes orders from that database. */
export async function checkCopy(
  connection: Connection,
  copy: WarehouseSnapshot,
  onProgress?: OnProgress,
): Promise<{ orders: number; figures: number; differences: Difference[] }> {
  const stored = await storedAt(connection, copy.revision)
  const all = stored.orders
  const cash = cashFigures(stored)
  const inScope = ({ currency }: Scope) => all.filter(order => order.currency === currency)
  const days = [...new Set(all.map(order => dayName(copy.momentOf(Date.parse(order.startedAt)))))]
    .sort()
    .slice(-summaryDays)
  const scopes = [...new Set(all.map(order => order.currency))].flatMap(currency => [
    { currency },
    ...days.map(day => ({ currency, day })),
  ])
  let compared: FigureComparison[] = []
  for (const [done, scope] of scopes.entries()) {
    onProgress?.(done, scopes.length)
    compared = compared.concat(await compare(copy, stored, scope, inScope(scope)))
  }

  const differences = compared.filter(isWrong).map((figure): Difference => ({ ...figure, orders: [] }))
  for (const wrong of differences.slice(0, traced.differences)) {
    const isIt = (figure: FigureComparison) =>
      figure.report === wrong.report && figure.row === wrong.row && figure.column === wrong.column
    const causes = await causesAmong(inScope(wrong), traced.orders, async some => {
      await keepOnly(copy, all, some)
      return (await compare(copy, { ...stored, orders: some }, wrong, some)).filter(isIt).some(isWrong)
    })
    wrong.orders = causes.map(order => order.number)
  }
  const ofCash = cash.filter(isWrong).map((figure): Difference => ({ ...figure, orders: [] }))
  return {
    orders: all.length,
    figures: compared.length + cash.length,
    differences: [...differences, ...ofCash],
  }
}

const isWrong = ({ says, right }: FigureComparison | CashFigure) => says !== right

async function compare(
  { store, momentOf }: WarehouseSnapshot,
  venue: Awaited<ReturnType<typeof storedAt>>,
  scope: Scope | FigureComparison,
  stored: readonly Order[],
): Promise<FigureComparison[]> {
  const orders = stored.flatMap(withImportsAsSteps)
  const lines = orders.flatMap(({ lines, exchanges = [] }) => [
    ...lines,
    ...exchanges.flatMap(exchange => exchange.from),
  ])
  const said = await reported(store, scope, [...new Set(lines.map(line => line.eventId))])
  const dayOf = ({ at, shift }: EntryTime) => shift?.day ?? dayName(momentOf(Date.parse(at)))
  const right = new Map([
    ...(scope.day ? [] : statementFigures(orders)),
    ...withRuns(figuresOf(orders, momentOf, scope.day), venue.productionIds),
    ...(scope.day ? [] : audienceFigures(venue.orders, venue, scope.currency)),
    ...(scope.day ? [] : taxFigures(orders)),
    ...(scope.day ? [] : yieldFigures(orders, venue.programme, { currency: scope.currency, dayOf })),
    ...accountFigures(orders, venue, { currency: scope.currency, dayOf, until: scope.day }),
  ])
  const withoutRow = (name: string) => name.replace(/\t.*\t/, '\t')
  const columns = new Set([...right.keys()].map(withoutRow))
  return [...new Set([...right.keys(), ...said.keys()])].flatMap(name => {
    const [report, row, column] = name.split('\t') as [ReportName, string, string]
    const isCompared = checks[report]?.isPartial
      ? said.has(name) && right.has(name)
      : columns.has(withoutRow(name))
    if (!isCompared || (scope.day && report !== 'owed' && !summarySheets.includes(report))) return []
    return { ...scope, report, row, column, says: said.get(name) ?? 0, right: right.get(name) ?? 0 }
  })
}

/** Bisects the orders to find individual orders that are enough to cause the difference. */
async function causesAmong(
  orders: Order[],
  most: number,
  showsIt: (some: Order[]) => Promise<boolean>,
): Promise<Order[]> {
  if (most === 0 || !(await showsIt(orders))) return []
  if (orders.length === 1) return orders
  const half = orders.length >> 1
  const first = await causesAmong(orders.slice(0, half), most, showsIt)
  return [...first, ...(await causesAmong(orders.slice(half), most - first.length, showsIt))]
}

/**
 * Returns the report check's figures, plus each production's totals across its dates.
 * @param productionIds keyed by event; an event without a production id counts as its own production
 */
function withRuns(
  figures: ReportedFigures,
  productionIds: ReadonlyMap<string, string | undefined>,
): ReportedFigures {
  const all = new Map(figures)
  for (const [name, amount] of figures) {
    const [report, row = '', column = ''] = name.split('\t')
    const [eventId = ''] = row.split(':')
    const production = productionIds.get(eventId) ?? eventId
    if (report === 'by-event') addTo(all, 'by-production', production, { [column]: amount })
    if (report === 'by-ticket-type')
      addTo(all, 'tickets-by-production', `${production} ${row.slice(eventId.length)}`, { [column]: amount })
  }
  return all
}
