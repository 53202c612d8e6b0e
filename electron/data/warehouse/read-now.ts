import type { Order } from '#shared/orders/order'
import type { ReportPage, ReportQuestion } from '#shared/reports/contract'
import type { Connection } from '../../cluster/etcd/model'
import type { Log } from '../../platform/logging/log'
import type { WarehouseRow } from './append'
import { factsOf, orderTables, rowsByTable } from './facts/order-facts'
import { startLoader } from './loader'
import { readReports } from './reports/read'
import { openStore, type Store } from './store'
import { type VenueCalendar, venueDays } from './venue-days'

export interface WarehouseSnapshot extends Omit<VenueCalendar, 'name'> {
  store: Store
  revision: number
}

/** Runs `work` on a temporary in-memory copy of the cluster's current state. The copy does not change while `work` runs. */
export async function withCopyNow<T>(
  connection: Connection,
  log: Log,
  work: (copy: WarehouseSnapshot) => Promise<T>,
): Promise<T> {
  const { revision: now } = await connection.range('', '\0', { limit: 1 })
  const { name, ...venue } = await venueDays(connection)
  const store = await openStore(':memory:', name)
  try {
    const loader = await startLoader({ connection, store, momentOf: venue.momentOf, log, onState: () => {} })
    await loader.reached(now).finally(loader.close)
    const loaded = await store.read(reader => reader.runAndReadAll('SELECT revision FROM loaded'))
    return await work({ ...venue, store, revision: Number(loaded.getRows()[0]?.[0] ?? now) })
  } finally {
    store.close()
  }
}

/** Reads reports from a temporary copy of the current state. */
export async function readNow(
  connection: Connection,
  question: ReportQuestion,
  log: Log,
): Promise<ReportPage> {
  const [page] = await withCopyNow(connection, log, copy =>
    readReports(copy.store, [question], Date.now(), copy),
  )
  if (!page) throw new Error('A question has an answer')
  return page
}

/** Removes every order in `all` from a temporary copy, except for those in `kept`. */
export function keepOnly(
  { store, momentOf }: WarehouseSnapshot,
  all: readonly Order[],
  kept: readonly Order[],
): Promise<void> {
  const gone = all.map(order => order.orderId)
  const rows = kept.flatMap(order => rowsByTable(factsOf(order, momentOf)))
  return store.write(
    Object.values(orderTables).map(table => ({
      table,
      gone,
      rows: rows.flatMap<WarehouseRow>(([own, some]) => (own === table ? some : [])),
    })),
  )
}
