import type { Order } from '#shared/orders/order'
import type { ReportName } from '#shared/reports/reports'
import { fromTheNewest } from '../../cluster/etcd/from-the-newest'
import type { Connection } from '../../cluster/etcd/model'
import { keepOnly, type WarehouseSnapshot, withCopyNow } from '../../data/warehouse/read-now'
import { summarySheets } from '../../data/warehouse/summary/workbook'
import type { Log } from '../../platform/logging/log'
import { calendarOf } from './calendar'
import { type CashFigure, cashFigures } from './drawers'
import { eventsIn, expectedFigures } from './expected'
import type { Figure, FigureTable } from './figure-table'
import { checks, figuresIn, type ReportedRows, reported, type Scope } from './reported'
import { type StoredVenue, storedAt } from './stored'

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
  const when = calendarOf(copy.momentOf)
  const days = [...new Set(all.map(order => when({ at: order.startedAt }).day))].sort().slice(-summaryDays)
  const currencies = [...new Set(all.map(order => order.currency))]
  let done = 0

  /** Reads the reports while it calculates their figures. */
  async function compare(venue: StoredVenue, currency: string, scopes: Omit<WantedScope, 'currency'>[]) {
    const eventIds = eventsIn(venue.orders.filter(order => order.currency === currency))
    const readAll = async () => {
      const said: ReportedRows[][] = []
      for (const scope of scopes) {
        if (venue === stored) onProgress?.(done++, currencies.length * scopes.length)
        said.push(await reported(copy.store, { ...scope, currency }, eventIds))
      }
      return said
    }
    const reading = readAll()
    const calculating = expectedFigures(venue, {
      currency,
      when,
      days: scopes.flatMap(({ day }) => day ?? []),
    })
    // The database must not be closed under a running query.
    await Promise.allSettled([reading, calculating])
    const [said, { allTime, days }] = [await reading, await calculating]
    return scopes.map(({ day }, n) =>
      compareScope(day ? { currency, day } : { currency }, said[n] ?? [], days.get(day ?? '') ?? allTime),
    )
  }

  const compared: Comparison[] = []
  for (const currency of currencies)
    compared.push(...(await compare(stored, currency, [{}, ...days.map(day => ({ day }))])))

  const differences = compared
    .flatMap(({ wrong }) => wrong)
    .map(figure => ({ ...figure, orders: [] as string[] }))
  for (const difference of differences.slice(0, traced.differences)) {
    const { currency, report, row, column } = difference
    const isIt = (figure: FigureComparison) =>
      figure.report === report && figure.row === row && figure.column === column
    const suspects = all.filter(order => order.currency === currency)
    const causes = await causesAmong(suspects, traced.orders, async orders => {
      await keepOnly(copy, all, orders)
      return (await compare({ ...stored, orders }, currency, [difference])).some(({ wrong }) =>
        wrong.some(isIt),
      )
    })
    difference.orders = causes.map(order => order.number)
  }
  const ofCash = cash
    .filter(({ says, right }) => says !== right)
    .map((figure): Difference => ({ ...figure, orders: [] }))
  return {
    orders: all.length,
    figures: compared.reduce((sum, { figures }) => sum + figures, cash.length),
    differences: [...differences, ...ofCash],
  }
}

type WantedScope = Parameters<typeof reported>[1]

/** How many figures were compared, and those that differ. */
interface Comparison {
  figures: number
  wrong: FigureComparison[]
}

/** Compares each figure that either side has. A figure that one side lacks counts as zero, unless the report is partial. */
function compareScope(scope: Scope, reports: readonly ReportedRows[], expected: FigureTable): Comparison {
  const said = figuresIn(reports, expected)
  const comparison: Comparison = { figures: 0, wrong: [] }
  const compare = ({ report, row, column }: Figure, says: number | undefined, right: number | undefined) => {
    if (checks[report]?.isPartial && (says === undefined || right === undefined)) return
    if (scope.day && report !== 'owed' && !summarySheets.includes(report)) return
    comparison.figures++
    if ((says ?? 0) !== (right ?? 0))
      comparison.wrong.push({ ...scope, report, row, column, says: says ?? 0, right: right ?? 0 })
  }
  for (const figure of expected.all)
    compare(figure, said.get(figure.report, figure.row, figure.column), figure.amount)
  for (const figure of said.all)
    if (expected.get(figure.report, figure.row, figure.column) === undefined)
      compare(figure, figure.amount, undefined)
  return comparison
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
