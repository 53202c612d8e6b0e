import type { Order } from '#shared/orders/order'
import type { ReportName } from '#shared/reports/reports'
import { fromTheNewest } from '../../cluster/etcd/from-the-newest'
import type { Connection } from '../../cluster/etcd/model'
import { keyspace, prefixEnd } from '../../data/keyspace'
import { keepOnly, type WarehouseSnapshot, withCopyAt } from '../../data/warehouse/read-now'
import { summarySheets } from '../../data/warehouse/summary/workbook'
import { venueDays } from '../../data/warehouse/venue-days'
import type { Log } from '../../platform/logging/log'
import { type Calendar, calendarOf } from './calendar'
import { type CashFigure, cashFigures } from './drawers'
import { eventsIn, expectedFigures } from './expected'
import type { Figure, FigureTable } from './figure-table'
import { startReader } from './reader-process'
import { checks, figuresIn, type ReportedRows, reported, type Scope, type WantedReports } from './reported'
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

interface FigureCheckOptions {
  onProgress?(done: number, total: number): void
  /** Called if the check starts again because its revision was compacted. */
  onAgain?(): void
  /** From this number of orders, it pays to start a second process for the reporting database. */
  manyOrders?: number
}

/** The reporting database that is being checked. */
interface CheckedDatabase extends Pick<WarehouseSnapshot, 'revision' | 'momentOf'> {
  read(wanted: WantedReports): Promise<ReportedRows[]>
  /** Provides a copy in this process, from which tracing a difference removes orders. */
  withCopy(work: (copy: WarehouseSnapshot) => Promise<void>): Promise<void>
}

/** The number of days whose summaries are checked. The most recent days with sales are used. */
const summaryDays = 7
/** How many differences are traced, and how many orders are listed for each. Tracing reads the reports many times. */
export const traced = { differences: 5, orders: 3 }

/** Recalculates the reports, drawers and accounts from the stored data, and compares them figure by figure. */
export const checkFigures = (
  connection: Connection,
  log: Log,
  { onProgress, onAgain, manyOrders = 5_000 }: FigureCheckOptions = {},
) =>
  fromTheNewest(async () => {
    const prefix = keyspace.order.prefix()
    const { revision, count } = await connection.range(prefix, prefixEnd(prefix), { countOnly: true })
    const withCopy = <T>(work: (copy: WarehouseSnapshot) => Promise<T>) =>
      withCopyAt(connection, revision, log, work)
    if (count < manyOrders) return withCopy(copy => checkCopy(connection, copy, onProgress))
    const { momentOf } = await venueDays(connection, revision)
    const { read, end } = startReader({ ...connection.access, revision }, log)
    return check(connection, { revision, momentOf, read, withCopy }, onProgress).finally(end)
  }, onAgain)

/** Like `checkFigures`, but uses an existing reporting database. Tracing a difference removes orders from that database. */
export const checkCopy = (
  connection: Connection,
  copy: WarehouseSnapshot,
  onProgress?: FigureCheckOptions['onProgress'],
) =>
  check(
    connection,
    { ...copy, read: wanted => reported(copy.store, wanted), withCopy: work => work(copy) },
    onProgress,
  )

async function check(
  connection: Connection,
  database: CheckedDatabase,
  onProgress: FigureCheckOptions['onProgress'],
): Promise<{ orders: number; figures: number; differences: Difference[] }> {
  const stored = await storedAt(connection, database.revision)
  const all = stored.orders
  const cash = cashFigures(stored)
  const when = calendarOf(database.momentOf)
  const days = [...new Set(all.map(order => when({ at: order.startedAt }).day))].sort().slice(-summaryDays)
  const currencies = [...new Set(all.map(order => order.currency))]
  const scopes = [{}, ...days.map(day => ({ day }))]
  let done = 0
  const read: CheckedDatabase['read'] = wanted =>
    database.read(wanted).finally(() => onProgress?.(++done, currencies.length * scopes.length))
  const compared: Comparison[] = []
  for (const currency of currencies)
    compared.push(...(await compare(stored, scopes, { currency, when, read })))

  const differences = compared
    .flatMap(({ wrong }) => wrong)
    .map(figure => ({ ...figure, orders: [] as string[] }))
  if (differences.length > 0)
    await database.withCopy(async copy => {
      for (const difference of differences.slice(0, traced.differences))
        difference.orders = await trace(difference, stored, copy)
    })
  const ofCash = cash
    .filter(({ says, right }) => says !== right)
    .map((figure): Difference => ({ ...figure, orders: [] }))
  return {
    orders: all.length,
    figures: compared.reduce((sum, { figures }) => sum + figures, cash.length),
    differences: [...differences, ...ofCash],
  }
}

/** Reads the reports of each scope while it calculates their figures. */
async function compare(
  venue: StoredVenue,
  scopes: readonly Pick<WantedReports, 'day' | 'report'>[],
  { currency, when, read }: { currency: string; when: Calendar; read: CheckedDatabase['read'] },
): Promise<Comparison[]> {
  const eventIds = eventsIn(venue.orders.filter(order => order.currency === currency))
  const reading = scopes.map(scope => read({ ...scope, currency, eventIds }))
  const calculating = expectedFigures(venue, { currency, when, days: scopes.flatMap(({ day }) => day ?? []) })
  // The database must not be closed under a running query.
  await Promise.allSettled([...reading, calculating])
  const [said, { allTime, days }] = [await Promise.all(reading), await calculating]
  return scopes.map(({ day }, n) =>
    compareScope(day ? { currency, day } : { currency }, said[n] ?? [], days.get(day ?? '') ?? allTime),
  )
}

/** @returns the numbers of the first few orders that cause the difference */
async function trace(
  difference: FigureComparison,
  stored: StoredVenue,
  copy: WarehouseSnapshot,
): Promise<string[]> {
  const { currency, report, row, column } = difference
  const isIt = (figure: FigureComparison) =>
    figure.report === report && figure.row === row && figure.column === column
  const when = calendarOf(copy.momentOf)
  const read: CheckedDatabase['read'] = wanted => reported(copy.store, wanted)
  const suspects = stored.orders.filter(order => order.currency === currency)
  const causes = await causesAmong(suspects, traced.orders, async orders => {
    await keepOnly(copy, stored.orders, orders)
    const compared = await compare({ ...stored, orders }, [difference], { currency, when, read })
    return compared.some(({ wrong }) => wrong.some(isIt))
  })
  return causes.map(order => order.number)
}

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
