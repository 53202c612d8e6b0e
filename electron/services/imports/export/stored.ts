import type { Order } from '#shared/orders/order'
import { allUnder } from '../../../cluster/etcd/all-under'
import type { Connection } from '../../../cluster/etcd/model'
import { type Decoded, keyspace } from '../../../data/keyspace'
import { venueOf } from '../../../data/replica'
import type { Log } from '../../../platform/logging/log'
import { entriesOf } from '../../events'
import { allOrders } from '../../orders'
import { listKeys } from '../file/shapes'
import { readVenueState } from '../venue/terms'

interface ExportDecoder<Value> {
  prefix(): string
  parts(key: string): string[] | undefined
  decode(text: string): Decoded<Value>
}

export type ExportSnapshot = Awaited<ReturnType<typeof storedNow>>

/** The source data for an export, at one revision. Unreadable values are skipped; the audit reports those. */
export async function storedNow(connection: Connection, log: Log) {
  const state = await readVenueState(connection, log)
  const { revision } = await connection.range('', '\0', { limit: 1 })
  const keyed = async <Value>(kind: ExportDecoder<Value>) =>
    (await allUnder(connection, kind.prefix(), { revision })).flatMap(({ key, value }) => {
      const decoded = kind.decode(value)
      return decoded.ok ? [{ parts: kind.parts(key) ?? [], value: decoded.value }] : []
    })
  const values = async <Value>(kind: ExportDecoder<Value>) => (await keyed(kind)).map(({ value }) => value)
  const timeZone = venueOf(state)?.timeZone ?? 'UTC'
  const orders: Order[] = []
  for await (const { order } of allOrders(connection, { revision }))
    if (order.status === 'sold') orders.push(order)
  return {
    timeZone,
    /** The time zones in which imported dates were parsed. */
    importZones: (await values(keyspace.importRun)).map(({ terms }) => terms.timeZone),
    users: await values(keyspace.user),
    events: await values(keyspace.event),
    areas: await values(keyspace.area),
    sections: await values(keyspace.section),
    ticketTypes: await values(keyspace.ticketType),
    orders,
    favourites: await keyed(keyspace.favourite),
    notifications: await keyed(keyspace.notification),
    lists: Object.entries(listKeys).map(([list, key]): [string, string[]] => [
      key,
      entriesOf(state, list as keyof typeof listKeys, Date.now()).map(({ name }) => name),
    ]),
  }
}
