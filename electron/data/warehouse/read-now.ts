import type { Order } from '#shared/orders/order'
import type { ReportPage, ReportQuestion } from '#shared/reports/contract'
import { fromTheNewest } from '../../cluster/etcd/from-the-newest'
import type { Connection } from '../../cluster/etcd/model'
import type { Log } from '../../platform/logging/log'
import type { WarehouseRow } from './append'
import { factsOf, orderTables, rowsByTable } from './facts/order-facts'
import { loadOnce } from './loader'
import { readReports } from './reports/read'
import { openStore, type Store } from './store'
import { type VenueCalendar, venueDays } from './venue-days'

export interface WarehouseSnapshot extends Omit<VenueCalendar, 'name'> {
  store: Store
  revision: number
}

/** Runs `work` on a temporary in-memory copy of the cluster's state at `revision`. */
export async function withCopyAt<T>(
  connection: Connection,
  revision: number,
  log: Log,
  work: (copy: WarehouseSnapshot) => Promise<T>,
): Promise<T> {
  const { name, ...venue } = await venueDays(connection, revision)
  const store = await openStore(':memory:', name)
  try {
    await loadOnce({ connection, store, momentOf: venue.momentOf, log }, revision)
    return await work({ ...venue, store, revision })
  } finally {
    store.close()
  }
}

/** Like `withCopyAt`, at the latest revision. */
export const withCopyNow = <T>(
  connection: Connection,
  log: Log,
  work: (copy: WarehouseSnapshot) => Promise<T>,
) =>
  fromTheNewest(async () =>
    withCopyAt(connection, (await connection.range('', '\0', { limit: 1 })).revision, log, work),
  )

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
