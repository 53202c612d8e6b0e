import type { Order } from '#shared/domain/order'
import { columnsOf } from '#shared/domain/reports'
import type { Connection } from '../cluster/model'
import { keyspace } from '../keyspace'
import type { Log } from '../logging/log'
import { withCopyNow } from '../warehouse/read-now'
import { readReports } from '../warehouse/reports/read'
import type { Store } from '../warehouse/store'
import { checkedReports, type Figures, figuresOf } from './figures'

/** A figure in which a report and the orders disagree. */
export interface Difference {
  currency: string
  report: string
  row: string
  column: string
  says: number
  right: number
  /** The numbers of the orders that count towards it. */
  orders: string[]
}

/** Works the reports out again from the orders alone, and compares figure by figure. */
export function checkFigures(
  connection: Connection,
  log: Log,
): Promise<{ orders: number; figures: number; differences: Difference[] }> {
  return withCopyNow(connection, log, async ({ store, revision, momentOf }) => {
    const dayOf = (at: string) =>
      new Date(momentOf(Date.parse(at)).day * 86_400_000).toISOString().slice(0, 10)
    const all = await ordersAt(connection, revision)
    const checked = { orders: all.length, figures: 0, differences: [] as Difference[] }
    for (const currency of new Set(all.map(order => order.currency))) {
      const orders = all.filter(order => order.currency === currency)
      const [said, right] = [await reported(store, currency), figuresOf(orders, dayOf)]
      const columns = new Set([...right.keys()].map(withoutRow))
      const names = [...new Set([...right.keys(), ...said.keys()])].filter(name =>
        columns.has(withoutRow(name)),
      )
      checked.figures += names.length
      const wrong = names.filter(name => (said.get(name) ?? 0) !== (right.get(name) ?? 0))
      const each =
        wrong.length === 0 ? [] : orders.map(order => ({ order, figures: figuresOf([order], dayOf) }))
      for (const name of wrong) {
        const [report = '', row = '', column = ''] = name.split('\t')
        const numbers = each.flatMap(({ order, figures }) => (figures.has(name) ? order.number : []))
        checked.differences.push({
          currency,
          report,
          row,
          column,
          says: said.get(name) ?? 0,
          right: right.get(name) ?? 0,
          orders: numbers,
        })
      }
    }
    return checked
  })
}

const withoutRow = (name: string) => name.replace(/\t.*\t/, '\t')

async function ordersAt(connection: Connection, revision: number): Promise<Order[]> {
  const orders: Order[] = []
  for await (const { kvs } of connection.pages(keyspace.order.prefix(), { revision }))
    for (const { value } of kvs) {
      const decoded = keyspace.order.decode(value)
      if (decoded.ok && decoded.value.status !== 'abandoned') orders.push(decoded.value)
    }
  return orders
}

async function reported(store: Store, currency: string): Promise<Figures> {
  const filter = { from: '1970-01-01', until: '9999-12-31', currency }
  const [page] = await readReports(store, [{ names: [...checkedReports], filter }], Date.now())
  const figures: Figures = new Map()
  for (const { name, rows } of page?.reports ?? [])
    for (const row of rows)
      for (const { key, at } of columnsOf(name))
        figures.set([name, name === 'overview' ? '' : row[0], key].join('\t'), Number(row[at]))
  return figures
}
