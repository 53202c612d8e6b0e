import type { Order } from '#shared/domain/order'
import type { ReportName } from '#shared/domain/reports'
import type { Connection } from '../cluster/model'
import { type Decoded, keyspace } from '../keyspace'
import type { Log } from '../logging/log'
import { type Copy, keepOnly, withCopyNow } from '../warehouse/read-now'
import { summarySheets } from '../warehouse/summary/workbook'
import { type CashFigure, cashFigures } from './drawers'
import { dayName, figuresOf } from './figures'
import { checks, reported, type Scope } from './reported'

/** A figure as a report shows it (`says`), and as computed from the orders (`right`). */
interface Compared extends Scope {
  report: ReportName
  row: string
  column: string
  says: number
  right: number
}

/** A figure on which the report and the orders disagree. */
export interface Difference extends Omit<Compared, 'report'> {
  report: ReportName | CashFigure['report']
  /** The numbers of the first orders that cause it. */
  orders: string[]
}

/** Summaries are checked for this many of the latest days with a sale. */
const summaryDays = 7
/** Limits how many differences are traced, and to how many orders each: tracing reads the reports many times. */
export const traced = { differences: 5, orders: 3 }

/** Works the reports out again from the orders alone, and the drawers from the orders and movements. Compares figure by figure. */
export function checkFigures(
  connection: Connection,
  log: Log,
): Promise<{ orders: number; figures: number; differences: Difference[] }> {
  return withCopyNow(connection, log, async copy => {
    const read = <Value>(kind: Kind<Value>) => valuesAt(connection, kind, copy.revision)
    const all = (await read(keyspace.order)).filter(order => order.status !== 'abandoned')
    const cash = cashFigures({
      orders: all,
      movements: await read(keyspace.movement),
      closings: await read(keyspace.closing),
      drawers: await read(keyspace.drawer),
    })
    const inScope = ({ currency }: Scope) => all.filter(order => order.currency === currency)
    const days = [...new Set(all.map(order => dayName(copy.momentOf(Date.parse(order.startedAt)))))]
      .sort()
      .slice(-summaryDays)
    const scopes = [...new Set(all.map(order => order.currency))].flatMap(currency => [
      { currency },
      ...days.map(day => ({ currency, day })),
    ])
    let compared: Compared[] = []
    for (const scope of scopes) compared = compared.concat(await compare(copy, scope, inScope(scope)))

    const differences = compared.filter(isWrong).map((own): Difference => ({ ...own, orders: [] }))
    for (const wrong of differences.slice(0, traced.differences)) {
      const isIt = (own: Compared) =>
        own.report === wrong.report && own.row === wrong.row && own.column === wrong.column
      const causes = await causesAmong(inScope(wrong), traced.orders, async some => {
        await keepOnly(copy, all, some)
        return (await compare(copy, wrong, some)).filter(isIt).some(isWrong)
      })
      wrong.orders = causes.map(order => order.number)
    }
    const ofCash = cash.filter(isWrong).map((own): Difference => ({ ...own, orders: [] }))
    return {
      orders: all.length,
      figures: compared.length + cash.length,
      differences: [...differences, ...ofCash],
    }
  })
}

const isWrong = ({ says, right }: Compared | CashFigure) => says !== right

async function compare(
  { store, momentOf }: Copy,
  scope: Scope,
  orders: readonly Order[],
): Promise<Compared[]> {
  const lines = orders.flatMap(({ lines, exchanges = [] }) => [
    ...lines,
    ...exchanges.flatMap(own => own.from),
  ])
  const said = await reported(store, scope, [...new Set(lines.map(line => line.eventId))])
  const right = figuresOf(orders, momentOf, scope.day)
  const withoutRow = (name: string) => name.replace(/\t.*\t/, '\t')
  const columns = new Set([...right.keys()].map(withoutRow))
  return [...new Set([...right.keys(), ...said.keys()])].flatMap(name => {
    const [report, row, column] = name.split('\t') as [ReportName, string, string]
    const isCompared = checks[report]?.isPartial
      ? said.has(name) && right.has(name)
      : columns.has(withoutRow(name))
    if (!isCompared || (scope.day && !summarySheets.includes(report))) return []
    return { ...scope, report, row, column, says: said.get(name) ?? 0, right: right.get(name) ?? 0 }
  })
}

/** Bisects the orders to find single orders that show the difference on their own. */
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

interface Kind<Value> {
  prefix(): string
  decode(text: string): Decoded<Value>
}

/** Leaves out what cannot be read: the audit reports that. */
async function valuesAt<Value>(
  connection: Connection,
  kind: Kind<Value>,
  revision: number,
): Promise<Value[]> {
  const values: Value[] = []
  for await (const { kvs } of connection.pages(kind.prefix(), { revision }))
    for (const { value } of kvs) {
      const decoded = kind.decode(value)
      if (decoded.ok) values.push(decoded.value)
    }
  return values
}
